//! Version numbers, as image tags, Ceph and the kernel print them.

/// Major, minor and patch.
pub type Version = (u32, u32, u32);

/// Major and minor.
pub type Minor = (u32, u32);

/// Parses `v20.2.4`, `20.2.4-0`, `v20.2.4-20260818` or `ceph version 20.2.4 (…)`. A moving tag such as `v20.2` gives `None`.
pub fn parse_version(text: &str) -> Option<Version> {
    let mut numbers = numbers(text);
    Some((numbers.next()?, numbers.next()?, numbers.next()?))
}

/// `20.2.4`
pub fn dotted((major, minor, patch): Version) -> String {
    format!("{major}.{minor}.{patch}")
}

/// The first two numbers of `v1.13.9`, `18.2.2-0` or `6.11-rc3`.
pub fn minor(text: &str) -> Option<Minor> {
    let mut numbers = numbers(text);
    Some((numbers.next()?, numbers.next()?))
}

/// The version in an image's tag.
pub fn image_version(image: &str) -> Option<Version> {
    let tag = image.split('@').next()?.rsplit_once(':')?.1;
    parse_version(tag.strip_prefix('v')?)
}

fn numbers(text: &str) -> impl Iterator<Item = u32> {
    let text = text.strip_prefix("ceph version ").unwrap_or(text).trim_start_matches('v');
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    text[..end].split('.').map_while(|number| number.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_parsed_without_their_suffix() {
        assert_eq!(parse_version("v20.2.4-20260818"), Some((20, 2, 4)));
        assert_eq!(parse_version("ceph version 19.2.3 (c92aebb) squid (stable)"), Some((19, 2, 3)));
        assert_eq!(parse_version("v20.2"), None);
        assert_eq!(minor("5.4.0-150-generic"), Some((5, 4)));
        assert_eq!(minor("6.11-rc3"), Some((6, 11)));
        assert_eq!(image_version("registry:5000/rook/ceph:v1.16.3@sha256:ab"), Some((1, 16, 3)));
        assert_eq!(image_version("rook/ceph:master"), None);
    }

    #[test]
    fn the_tag_tells_the_version() {
        for (image, expected) in [
            ("docker.io/rook/ceph:v1.16.3", Some((1, 16, 3))),
            ("rook/ceph:v1.17.0-beta.1", Some((1, 17, 0))),
            ("registry:5000/rook/ceph@sha256:00", None),
            ("rook/ceph:v1.18.2@sha256:00", Some((1, 18, 2))),
            ("rook/ceph:master", None),
        ] {
            assert_eq!(image_version(image), expected, "{image}");
        }
    }
}
