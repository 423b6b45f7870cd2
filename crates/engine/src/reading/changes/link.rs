//! How closely a changed field is connected to a finding.

use serde_json::Value;

use super::has_word;
use crate::changes::{Change, Field, Subject, default_ratio};
use crate::check::{Finding, Place};
use crate::cluster::kube::quantity::bytes;
use crate::facts::query::SettingKind;
use crate::facts::{Facts, kinds};
use crate::hop::{follow, next, path, set_by};
use crate::reads::Reads;
use crate::state::State;
use crate::subject;
use crate::subject::of_finding::subjects;

/// From loose to close.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Link {
    /// On the dependency path, and nothing more: a lead.
    Remote,
    /// The finding depends on what was changed, as on much else.
    Upstream,
    /// It is shared with others: an option, or the settings of a daemon that serves the subject.
    Component,
    /// The finding is about the object, daemon or pool that was changed, or that is one of its own settings.
    Subject,
    /// The finding names the field.
    Field,
    /// The finding quotes the changed option, or its new value.
    Value,
}

/// The keys of a CephCluster that stand for one kind of pod, and a part of the names of those pods.
const DAEMON_KEYS: [(&str, &str); 12] = [
    ("mon", "mon"),
    ("mgr", "mgr"),
    ("mgr-sidecar", "mgr"),
    ("dashboard", "mgr"),
    ("osd", "osd"),
    ("storage", "osd"),
    ("prepareosd", "osd-prepare"),
    ("mds", "mds"),
    ("crashcollector", "crashcollector"),
    ("crashCollector", "crashcollector"),
    ("exporter", "exporter"),
    ("cleanup", "cleanup"),
];

/// What a finding says, and what it needs, in three rings.
pub(super) struct Nearby {
    text: String,
    /// The same in lower case, without separators, so that "node affinity" has `nodeAffinity`.
    letters: String,
    /// Names that it has anyway: of its objects, their namespaces and its nodes.
    names: Vec<String>,
    /// Its subjects and their settings.
    own: Vec<subject::Subject>,
    /// Also what serves them directly, with its settings.
    direct: Vec<subject::Subject>,
    all: Vec<subject::Subject>,
    is_health_warning: bool,
    is_about_cluster: bool,
}

impl Nearby {
    pub fn new(facts: &Facts<'_>, state: State, finding: &Finding) -> Self {
        let (from, reads) = (subjects(state, finding), &mut Reads::default());
        let direct: Vec<_> = from.iter().flat_map(|it| next(&facts.fresh(), it, reads)).collect();
        let quoted = finding.evidence.iter().flat_map(|it| [it.field.as_str(), &it.excerpt]);
        let text = format!("{} {}", finding.summary.english(), quoted.collect::<Vec<_>>().join(" "));
        let mut all = path(facts, &from, reads);
        all.extend(facts.cluster().map(|it| subject::Subject::object(kinds::CEPH_CLUSTER, &it.ns, &it.name)));
        let objects = finding.objects.iter().filter(|it| it.kind.starts_with("Ceph")).map(|it| it.name.as_str());
        let namespaces =
            finding.objects.iter().map(|it| it.namespace.as_str()).chain(facts.cluster().map(|it| it.ns.as_str()));
        let nodes = finding.at.iter().filter_map(Place::as_node);
        Self {
            names: objects.chain(namespaces).chain(nodes).map(str::to_owned).collect(),
            letters: letters(&text),
            text,
            own: follow(facts, &from, set_by, reads),
            direct: follow(facts, &direct, set_by, reads),
            all,
            is_about_cluster: from.iter().any(|it| it.is(kinds::CEPH_CLUSTER)),
            is_health_warning: finding.evidence.iter().all(|it| it.source().is_ceph()),
        }
    }

    /// The link of a whole object or setting. `None` if it is not on the path.
    pub fn of_subject(&self, facts: &Facts<'_>, change: &Change) -> Option<Link> {
        let changed = changed(facts, change)?;
        let rings = [(&self.own, Link::Subject), (&self.direct, Link::Component), (&self.all, Link::Upstream)];
        let link = rings.into_iter().find(|(ring, _)| ring.contains(&changed)).map(|(_, link)| link);
        match &change.subject {
            // Everything depends on it.
            Subject::Setting(SettingKind::Map, _) => link.min(Some(Link::Upstream)),
            Subject::Setting(SettingKind::Config, _) if !change.is_drastic => link.min(Some(Link::Remote)),
            // Ceph's health warnings compare with options.
            Subject::Setting(SettingKind::Config, _) if !self.is_health_warning => link.min(Some(Link::Component)),
            _ => link,
        }
    }

    pub fn of_field(&self, facts: &Facts<'_>, change: &Change, field: &Field) -> Option<Link> {
        let (link, keys) = (self.of_subject(facts, change), &field.values.path.keys);
        let [quotes_old, quotes_new] = self.quotes(field);
        if self.is_lifted_limit(field) {
            return None;
        }
        let Some(object) = change.object() else {
            let is_named = field.path.len() >= DISTINCT && has_word(&self.text, &field.path);
            return if is_named || quotes_new { Some(Link::Value) } else { link };
        };
        // The edit has cut the edge: a denial quotes the ServiceAccount that the binding had.
        if object.kind.ends_with("RoleBinding") {
            return (quotes_old && field.path.ends_with(".name")).then_some(Link::Subject);
        }
        let (link, is_cluster) = (link?, object.kind == kinds::CEPH_CLUSTER.kind);
        let component = keys.iter().find_map(|key| DAEMON_KEYS.iter().find(|(it, _)| it == key)).filter(|_| is_cluster);
        let is_its_component = component.map(|(_, name)| self.is_about(name));
        let is_resource = changed(facts, change)?.is_resource() || is_cluster;
        let is_below = |key: &str| is_resource && keys.iter().any(|it| it == key);
        Some(match () {
            // The edit was the fix, or a step towards it.
            () if is_resource
                && ((quotes_old && !quotes_new && !field.values.new.is_null()) || self.is_relief(field)) =>
            {
                return None;
            }
            () if has_word(&self.text, &field.path) => Link::Value,
            // Of the other daemons, only mons and OSDs serve everything.
            () if component.is_some_and(|(_, it)| !["mon", "osd"].contains(it) && !self.is_about(it)) => return None,
            () if is_below("tolerations") && self.text.contains("taint") && !field.is_added() => Link::Field,
            // These break something only if the API server refuses them.
            () if ["annotations", "labels", "tolerations"].into_iter().any(is_below)
                && !self.text.contains("Invalid value") =>
            {
                Link::Remote
            }
            () if quotes_new => Link::Value,
            () if is_its_component == Some(false) => Link::Remote,
            () if (is_cluster || link > Link::Upstream) && self.names(keys) => Link::Field,
            () if is_cluster && (self.is_about_cluster || is_its_component.is_none()) => Link::Remote,
            () => link,
        })
    }

    /// Whether a quota of a pool, a namespace or a bucket was raised or removed, or a threshold of a health warning raised.
    fn is_lifted_limit(&self, Field { values, old, .. }: &Field) -> bool {
        const THRESHOLDS: [&str; 4] = ["full_ratio", "backfillfull_ratio", "nearfull_ratio", "mon_max_pg_per_osd"];
        // A default is recorded as `250 (default)`.
        let number = |it: &Value| it.as_f64().or_else(|| bytes(it.as_str()?.split(' ').next()?));
        let quota = |it: &Value| if it.is_null() { Some(f64::INFINITY) } else { number(it) };
        let of_pool = |it: &Value| quota(it).map(|it| if it > 0.0 { it } else { f64::INFINITY });
        let limit: &dyn Fn(&Value) -> Option<f64> = match Vec::from_iter(values.path.keys.iter().map(String::as_str))[..]
        {
            ["quota_max_bytes" | "quota_max_objects"] => &of_pool,
            ["spec", "hard", _] => &quota,
            ["spec", "additionalConfig", key] if key.ends_with("axObjects") || key.ends_with("axSize") => &quota,
            [key] if THRESHOLDS.contains(&key) && self.is_health_warning && !self.letters.contains("outoforder") => {
                &number
            }
            _ => return false,
        };
        old.is_some() && limit(&values.old).zip(limit(&values.new)).is_some_and(|(before, after)| after > before)
    }

    /// Whether a limit, a ratio or a quota was raised, or a request lowered. A limit is also the default of its request.
    fn is_relief(&self, Field { values, old, .. }: &Field) -> bool {
        let [before, after] = [&values.old, &values.new].map(|it| it.as_f64().or_else(|| bytes(it.as_str()?)));
        if let Some(default) = values.path.keys.last().and_then(|it| default_ratio(it)) {
            // Ceph also objects to ratios that are out of order.
            return after.unwrap_or(default) >= before.unwrap_or(default) && !self.letters.contains("outoforder");
        }
        if values.path.keys.iter().any(|it| it == "quotas") {
            let [before, after] = [before, after].map(|it| it.filter(|it| *it > 0.0).unwrap_or(f64::INFINITY));
            return after >= before;
        }
        let is_below = |key: &str| old.is_some() && before.is_some() && values.path.keys.iter().any(|it| it == key);
        let is_limit = is_below("limits") && !self.text.contains("Insufficient");
        (is_limit && (after.is_none() || after > before)) || (is_below("requests") && after.is_some() && after < before)
    }

    /// Whether it quotes a text that only the old value has, and one that only the new value has.
    fn quotes(&self, field: &Field) -> [bool; 2] {
        let [old, new] = [&field.values.old, &field.values.new].map(texts);
        let is_quoted = |it: &str| {
            it.len() >= DISTINCT
                && !it.starts_with('<')
                && self.names.iter().all(|name| name != it)
                && has_word(&self.text, it)
        };
        [(&old, &new), (&new, &old)].map(|(own, other)| own.iter().any(|it| !other.contains(it) && is_quoted(it)))
    }

    /// Whether it has the last key of a field, or a key of several words.
    fn names(&self, keys: &[String]) -> bool {
        const COMMON: [&str; 5] = ["name", "value", "enabled", "disabled", "config"];
        // The section under `spec` only says whose field it is.
        let mut compound =
            keys.iter().skip(2).chain(keys.last()).filter(|it| it.contains(|c: char| c.is_uppercase() || c == '_'));
        compound.any(|it| it.len() >= DISTINCT && self.letters.contains(&letters(it)))
            || keys.last().is_some_and(|it| {
                !COMMON.contains(&it.as_str())
                    && DAEMON_KEYS.iter().all(|(key, _)| key != it)
                    && has_word(&self.text, it)
            })
    }

    fn is_about(&self, component: &str) -> bool {
        let prefix = format!("rook-ceph-{component}");
        (self.is_about_cluster && has_word(&self.text, component))
            || self.own.iter().any(|it| match it {
                subject::Subject::Daemon { kind, .. } | subject::Subject::Daemons(kind) => kind == component,
                subject::Subject::Object { name, .. } => name.starts_with(&prefix),
                _ => false,
            })
    }
}

/// Shorter words and numbers occur in any message.
const DISTINCT: usize = 6;

fn letters(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
}

fn texts(value: &Value) -> Vec<String> {
    match value {
        Value::Array(items) => items.iter().flat_map(texts).collect(),
        Value::Object(fields) => fields.values().flat_map(texts).collect(),
        Value::String(text) => vec![text.clone()],
        other => vec![other.to_string()],
    }
}

pub(super) fn changed(facts: &Facts<'_>, change: &Change) -> Option<subject::Subject> {
    match &change.subject {
        Subject::Object(object) | Subject::Template(object) => subject::Subject::of_object(object),
        Subject::Setting(kind, name) => Some(subject::Subject::of_setting(&facts.cluster().ok()?.ns, *kind, name)),
    }
}
