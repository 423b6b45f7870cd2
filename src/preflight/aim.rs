//! The releases that an upgrade is to reach, as `--to` names them.

use std::str::FromStr;

use crate::cluster::rook::images::tag;
use crate::products::version::{Version, dotted, image_version, parse_version};
use crate::products::{ceph, charts, rook};

/// A release to go to, as `--to` names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum To {
    /// `v1.20.6`
    Rook(String),
    /// An image, or only its tag.
    Ceph(String),
}

impl FromStr for To {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let is_plain = |text: &str| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-:/@".contains(&byte));
        let parsed = match text.split_once('=').filter(|(_, value)| is_plain(value)) {
            Some(("rook", version)) => full_version(version, |it| match *it {
                [major, minor] => rook::newest_patch((major, minor)),
                _ => None,
            })
            .map(Self::Rook),
            Some(("ceph", image)) if tag(image).is_some() => {
                tag(image).and_then(parse_version).map(|_| Self::Ceph(image.to_owned()))
            }
            Some(("ceph", version)) => full_version(version, |it| match *it {
                [major] | [major, 2] => ceph::newest_patch(major),
                _ => None,
            })
            .map(Self::Ceph),
            _ => None,
        };
        parsed.ok_or_else(|| {
            "expected rook=1.21, ceph=20.2.5 or ceph=IMAGE; an image, or a version that this tool does not know, needs its patch number".into()
        })
    }
}

/// `v1.21.3`. Without a patch number, it is the newest that is known.
fn full_version(text: &str, newest: impl Fn(&[u32]) -> Option<Version>) -> Option<String> {
    let text = text.trim_start_matches('v');
    if parse_version(text).is_some() {
        return Some(format!("v{text}"));
    }
    let numbers: Vec<u32> = text.split('.').map(|it| it.parse().ok()).collect::<Option<_>>()?;
    newest(&numbers).map(|it| format!("v{}", dotted(it)))
}

/// Where to.
#[derive(Clone, Debug, Default)]
pub struct Aim {
    pub rook: Option<String>,
    pub ceph: Option<String>,
}

impl Aim {
    pub fn of(all: &[To]) -> Self {
        let rook = all.iter().find_map(|to| if let To::Rook(rook) = to { Some(rook.clone()) } else { None });
        let ceph = all.iter().find_map(|to| if let To::Ceph(ceph) = to { Some(ceph.clone()) } else { None });
        Self { rook, ceph }
    }

    /// The release of the image.
    pub(super) fn ceph_release(&self) -> Option<Version> {
        parse_version(tag(self.ceph.as_deref()?)?)
    }

    /// Completes a mere tag with the repository of the image that runs, unless that has tags of another form.
    pub(super) fn in_repository_of(&self, running: &str) -> Self {
        let own = charts::split_image(running).filter(|_| image_version(running).is_some());
        let repository = own.map_or("quay.io/ceph/ceph", |[repository, _]| repository);
        let image = |it: &String| if tag(it).is_some() { it.clone() } else { format!("{repository}:{it}") };
        Self { rook: self.rook.clone(), ceph: self.ceph.as_ref().map(image) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_is_completed_only_if_it_is_known() {
        assert_eq!("rook=1.20.6".parse(), Ok(To::Rook("v1.20.6".into())));
        assert_eq!("ceph=quay.io/ceph/ceph:v19.2.3".parse(), Ok(To::Ceph("quay.io/ceph/ceph:v19.2.3".into())));
        assert_eq!("rook=1.18".parse(), Ok(To::Rook("v1.18.11".into())));
        assert_eq!("ceph=20.2.1".parse(), Ok(To::Ceph("v20.2.1".into())));
        assert_eq!("ceph=v20".parse(), Ok(To::Ceph(format!("v{}", dotted(ceph::NEWEST)))));
        for wrong in [
            "rook",
            "rook=1",
            "rook=1.99",
            "ceph=99",
            "ceph=19.1",
            "ceph=a/b",
            "ceph=a/b:v19",
            "ceph=a/b:v19.2.3'; x",
            "kubernetes=1.31.0",
        ] {
            assert!(wrong.parse::<To>().is_err(), "{wrong}");
        }
    }
}
