//! A request that the API server has denied to a service account.

pub(crate) mod granted;

/// `User "system:serviceaccount:<ns>:<account>" cannot <verb> resource "<resource>" in API group "<group>" in the namespace
/// "<place>"`, or `at the cluster scope`; usually after `… is forbidden: `, and in JSON with `\"`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Refusal<'t> {
    pub ns: &'t str,
    pub account: &'t str,
    pub verb: &'t str,
    pub resource: &'t str,
    pub group: &'t str,
    pub place: Option<&'t str>,
}

/// An admission that refuses an object also says `is forbidden`, but of no user.
pub(crate) fn refusal(text: &str) -> Option<Refusal<'_>> {
    let (before, rest) = text.split_once("system:serviceaccount:")?;
    if !before.trim_end_matches(['\\', '"']).ends_with("User ") {
        return None;
    }
    let (user, rest) = rest.split_once(" cannot ")?;
    let (ns, account) = user.trim_end_matches(['\\', '"']).split_once(':')?;
    let (verb, rest) = rest.split_once(" resource ")?;
    let (resource, rest) = in_quotes(rest)?;
    let quoted = |before: &str| Some(in_quotes(rest.split_once(before)?.1)?.0);
    let place = quoted("in the namespace ");
    let found = Refusal { ns, account, verb, resource, group: quoted("API group ").unwrap_or_default(), place };
    // They end up in commands, and no server writes others.
    let is_name = |text: &str| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-./*".contains(&byte));
    [ns, account, verb, resource, found.group, place.unwrap_or_default()].into_iter().all(is_name).then_some(found)
}

/// The quoted string at the start of a text, and the remainder.
fn in_quotes(text: &str) -> Option<(&str, &str)> {
    let (word, rest) = text.trim_start_matches('\\').strip_prefix('"')?.split_once('"')?;
    Some((word.trim_end_matches('\\'), rest))
}
