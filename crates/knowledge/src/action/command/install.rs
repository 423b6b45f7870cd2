//! The installs of Rook that a step is for.

/// What is `None` does not matter for a step, and is not known of a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Install {
    pub is_helm: Option<bool>,
    /// The oldest and the newest minor version.
    pub rook: Option<[(u32, u32); 2]>,
    /// Its condition refers to that of the step before it.
    pub(super) refers_back: bool,
}

impl Install {
    pub const HELM: Self = Self { is_helm: Some(true), rook: None, refers_back: false };
    pub const MANIFESTS: Self = Self { is_helm: Some(false), rook: None, refers_back: false };

    pub fn of_cluster(is_helm: Option<bool>, minor: Option<(u32, u32)>) -> Self {
        Self { is_helm, rook: minor.map(|it| [it, it]), refers_back: false }
    }

    /// From the `if` of a fact's command: `on Rook 1.18, without Helm`.
    pub(crate) fn of_clause(clause: &str) -> Self {
        let mut install = Self { refers_back: clause.starts_with("the same"), ..Self::default() };
        if clause.contains(", or ") {
            return install;
        }
        for part in clause.split(", ").map(|it| it.trim_start_matches("or ")) {
            let (is_helm, part) = match part.strip_prefix("with Helm") {
                Some(rest) => (Some(true), rest.trim_start()),
                None => ((part == "without Helm").then_some(false), part),
            };
            let minor = |prefix| {
                let (major, minor) = part.strip_prefix(prefix)?.split(" before ").next()?.split_once('.')?;
                Some((major.parse().ok()?, minor.parse().ok()?))
            };
            let from = minor("from Rook ").map(|it| [it, (u32::MAX, 0)]);
            install.is_helm = install.is_helm.or(is_helm);
            install.rook = install.rook.or(minor("on Rook ").map(|it| [it, it])).or(from);
        }
        install
    }

    pub(super) fn excludes(self, cluster: Self) -> bool {
        self.is_helm.zip(cluster.is_helm).is_some_and(|(wanted, found)| wanted != found)
            || self.rook.zip(cluster.rook).is_some_and(|([from, to], [found, _])| !(from..=to).contains(&found))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_known_of_a_cluster_excludes_a_step() {
        for (clause, is_helm, minor, is_excluded) in [
            ("on Rook 1.18, without Helm", Some(false), Some((1, 18)), false),
            ("on Rook 1.18, without Helm", Some(true), Some((1, 18)), true),
            ("on Rook 1.18, without Helm", Some(false), Some((1, 19)), true),
            ("on Rook 1.18, without Helm", None, None, false),
            ("instead, on Rook 1.20 before 1.20.4", None, Some((1, 19)), true),
            ("with Helm from Rook 1.20, if that chart is not installed", Some(true), Some((1, 21)), false),
            ("with Helm from Rook 1.20, if that chart is not installed", Some(true), Some((1, 19)), true),
            ("from Rook 1.20, or with the CSI operator alone", None, Some((1, 19)), false),
            ("with Helm", Some(false), None, true),
            ("on Rook 1.18 or later", None, Some((1, 19)), false),
            ("on Rook 1.18.1 or later", None, Some((1, 19)), false),
            ("if it was installed without Helm or with it", Some(true), None, false),
        ] {
            assert_eq!(
                Install::of_clause(clause).excludes(Install::of_cluster(is_helm, minor)),
                is_excluded,
                "{clause}"
            );
        }
    }
}
