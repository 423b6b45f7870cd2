//! Tables, lists, objects and logs.

use http::StatusCode;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::Live;
use super::api::{Failure, Get, PLAIN};
use super::discovery::Resource;
use super::paths::{encode, non_empty, query};
use crate::facts::archive::LOG_BYTES;
use crate::facts::bundle::{LOG_LINES, end_of_log};
use crate::facts::{Answer, Kind, Reading, Select, Table, Why, kinds};

pub(super) const TABLE: &str = "application/json;as=Table;v=v1;g=meta.k8s.io";
/// A row is some 250 bytes, an object with its managed fields some 45 kB.
const ROWS_PER_PAGE: &str = "5000";
pub(super) const OBJECTS_PER_PAGE: &str = "500";
const PAGE_AT_MOST: usize = 256 << 20;
/// Of a list that is parsed, which takes ten times as much.
const LIST_AT_MOST: usize = 512 << 20;
/// How often a list whose continue token expired is read again.
const RESTARTS: u32 = 2;

const LOG_AT_MOST: usize = 32 << 20;

/// Questions for events that are always of type Warning.
const WARNINGS: [&str; 11] = [
    "reason=Rebooted",
    "reason=EvictionThresholdMet",
    "reason=FailedCreatePodSandBox",
    "reason=FailedCreate",
    "reason=ProvisioningFailed",
    "reason=VolumeFailedDelete",
    "reason=VolumeResizeFailed",
    "reason=FailedMount",
    "reason=FailedAttachVolume",
    "reason=Failed",
    "reason=Unhealthy",
];

/// One page of a list, as a table or as objects.
pub(super) trait Page: DeserializeOwned {
    /// How many bytes all pages may have.
    const AT_MOST: usize = LIST_AT_MOST;
    /// The response's kind, and whether it is the requested one.
    fn kind(&self) -> (&str, bool);
    /// Where the next page begins; empty on the last.
    fn next(&self) -> &str;
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Meta {
    pub r#continue: String,
    /// The watch resume point.
    pub resource_version: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct TablePage {
    #[serde(default)]
    kind: String,
    #[serde(default)]
    metadata: Meta,
    #[serde(default)]
    column_definitions: Vec<Column>,
    #[serde(default)]
    rows: Option<Vec<Cells>>,
}

#[derive(Deserialize)]
struct Column {
    name: String,
}

#[derive(Deserialize)]
struct Cells {
    cells: Vec<Value>,
}

impl Page for TablePage {
    fn kind(&self) -> (&str, bool) {
        (&self.kind, self.kind == "Table")
    }
    fn next(&self) -> &str {
        &self.metadata.r#continue
    }
}

#[derive(Deserialize)]
struct ListPage {
    #[serde(default)]
    kind: String,
    #[serde(default)]
    metadata: Meta,
    /// Some servers write null for none.
    items: Option<Vec<Value>>,
}

impl Page for ListPage {
    fn kind(&self) -> (&str, bool) {
        (&self.kind, self.kind.ends_with("List"))
    }
    fn next(&self) -> &str {
        &self.metadata.r#continue
    }
}

impl Live {
    /// The rows that the server prints. An empty `ns` means all namespaces.
    pub(super) async fn table(&self, kind: Kind, ns: &str, label: &str) -> Result<Table, Why> {
        self.table_and_version(kind, ns, label).await.map(|(table, _)| table)
    }

    /// The same, plus the version to resume a watch from.
    pub(super) async fn table_and_version(&self, kind: Kind, ns: &str, label: &str) -> Result<(Table, String), Why> {
        self.table_at(&self.path(kind, non_empty(ns)).await, &Select::label(label)).await
    }

    pub(super) async fn secrets(&self, ns: &str, select: &Select) -> Result<Table, Why> {
        self.table_at(&format!("/api/v1/namespaces/{}/secrets", encode(ns)), select).await.map(|(table, _)| table)
    }

    async fn table_at(&self, path: &str, Select { label, field }: &Select) -> Result<(Table, String), Why> {
        let selection =
            [("includeObject", "None"), ("labelSelector", label), ("fieldSelector", field), ("limit", ROWS_PER_PAGE)];
        let pages: Vec<TablePage> = self.pages(path, TABLE, &selection).await?;
        let (mut table, mut version) = (Table::default(), String::new());
        for page in pages {
            if table.columns.is_empty() {
                table.columns = page.column_definitions.into_iter().map(|column| column.name).collect();
                version = page.metadata.resource_version;
            }
            table.cells.extend(page.rows.unwrap_or_default().into_iter().map(|row| row.cells));
        }
        Ok((table, version))
    }

    /// Whole objects: all that the selector chooses, or none.
    pub(super) async fn list(&self, kind: Kind, ns: Option<&str>, select: &Select) -> Result<Vec<Value>, Why> {
        if kind == kinds::EVENT && ns.is_none() && WARNINGS.contains(&select.field.as_str()) {
            match self.warnings.get_or_init(|| self.few_warnings()).await {
                Ok(Some(all)) => return Ok(all.iter().filter(|event| select.matches(event)).cloned().collect()),
                Ok(None) => {}
                Err(why) => return Err(why.clone()),
            }
        }
        // Everything waits for the list of clusters, so request it immediately in the API version used so far. Retry with
        // the server's own version only if it does not know that one.
        if kind == kinds::CEPH_CLUSTER && !self.discovery.initialized() {
            match self.list_at(&path_of(&Resource::usual(kind), ns), select).await {
                Err(Why::Unreachable(why)) if why.starts_with("404") => {}
                answer => return answer,
            }
        }
        self.list_at(&self.path(kind, ns).await, select).await
    }

    /// The matches in those namespaces that a served bundle has, with the flaw that the bundle itself would report.
    pub(super) async fn captured_part(&self, kind: Kind, select: &Select) -> Result<Reading, Why> {
        let selection = query(&[("labelSelector", select.label.as_str()), ("fieldSelector", &select.field)]);
        let path = format!("{}{selection}", self.path(kind, None).await);
        let ask = Get { at_most: PAGE_AT_MOST, accepts_part: true, ..Get::new(&path, self.limits.list) };
        let page: ListPage = page_of(&self.api.get(&ask).await.map_err(Failure::why)?)?;
        Ok(Reading { answer: Answer::Objects(page.items.unwrap_or_default()), flaws: vec![Why::NotCaptured] })
    }

    /// All warnings, if they fit on one page. Checks query them by reason, and each query makes the server scan all events,
    /// so separate queries are used only if there are many.
    async fn few_warnings(&self) -> Result<Option<Vec<Value>>, Why> {
        let path = self.path(kinds::EVENT, None).await;
        let page = format!("{path}{}", query(&[("fieldSelector", "type=Warning"), ("limit", OBJECTS_PER_PAGE)]));
        let ask = Get { at_most: PAGE_AT_MOST, ..Get::new(&page, self.limits.list) };
        let body = self.api.get(&ask).await.map_err(Failure::why)?;
        let page: ListPage = page_of(&body)?;
        Ok(page.next().is_empty().then(|| page.items.unwrap_or_default()))
    }

    async fn list_at(&self, path: &str, select: &Select) -> Result<Vec<Value>, Why> {
        self.list_and_version(path, select).await.map(|(objects, _)| objects)
    }

    /// The same, plus the version to resume a watch from.
    pub(super) async fn list_and_version(&self, path: &str, select: &Select) -> Result<(Vec<Value>, String), Why> {
        let selection =
            [("labelSelector", select.label.as_str()), ("fieldSelector", &select.field), ("limit", OBJECTS_PER_PAGE)];
        let pages: Vec<ListPage> = self.pages(path, PLAIN, &selection).await?;
        let version = pages.first().map(|page| page.metadata.resource_version.clone()).unwrap_or_default();
        Ok((pages.into_iter().flat_map(|page| page.items.unwrap_or_default()).collect(), version))
    }

    /// One object, or none if the server knows that there is none of this name.
    pub(super) async fn object(&self, kind: Kind, ns: &str, name: &str) -> Result<Vec<Value>, Why> {
        let path = self.path_of(kind, ns, name).await;
        match self.api.get(&Get::new(&path, self.limits.small)).await {
            Ok(body) => Ok(vec![serde_json::from_slice(&body).map_err(|error| Why::Malformed(error.to_string()))?]),
            // Without a reason it is the path that was not found: the kind is not served.
            Err(Failure::Refused { status: StatusCode::NOT_FOUND, reason, .. }) if reason == "NotFound" => Ok(vec![]),
            Err(failure) => Err(failure.why()),
        }
    }

    /// The end of a log. A container that never ran has none, and that is an error, not an empty log.
    pub(super) async fn log(&self, ns: &str, pod: &str, container: &str, previous: bool) -> Result<Vec<u8>, Why> {
        // One byte more than is kept shows that there was more.
        let log = self.end_of(ns, pod, container, previous, (LOG_LINES, LOG_BYTES + 1)).await?;
        Ok(end_of_log(&log).to_vec())
    }

    /// So many lines and bytes of the end of a log.
    pub(super) async fn end_of(
        &self,
        ns: &str,
        pod: &str,
        container: &str,
        previous: bool,
        (lines, bytes): (usize, usize),
    ) -> Result<Vec<u8>, Why> {
        let path = format!("/api/v1/namespaces/{}/pods/{}/log", encode(ns), encode(pod));
        let previous = if previous { "true" } else { "" };
        let query = query(&[
            ("container", container),
            ("previous", previous),
            ("tailLines", &lines.to_string()),
            ("timestamps", "true"),
        ]);
        let path = path + &query;
        let ask = Get {
            accept: "*/*",
            at_most: LOG_AT_MOST,
            tail: Some(bytes),
            proxied: true,
            ..Get::new(&path, self.limits.small)
        };
        self.api.get(&ask).await.map_err(Failure::why)
    }

    /// Where a kind is served. Only kinds that come and go, and may be served in another version, wait for discovery.
    pub(super) async fn path(&self, kind: Kind, ns: Option<&str>) -> String {
        path_of(&self.resource(kind).await, ns)
    }

    pub(super) async fn path_of(&self, kind: Kind, ns: &str, name: &str) -> String {
        format!("{}/{}", self.path(kind, non_empty(ns)).await, encode(name))
    }

    /// All pages, or the reason why one of them is missing.
    pub(super) async fn pages<P: Page>(
        &self,
        path: &str,
        accept: &str,
        selection: &[(&str, &str)],
    ) -> Result<Vec<P>, Why> {
        let mut restarts = 0;
        loop {
            match self.pages_once(path, accept, selection).await {
                Err(Failed::Expired) if restarts < RESTARTS => restarts += 1,
                Err(Failed::Expired) => {
                    return Err(Why::Unreachable("410: the list changes faster than it can be read".into()));
                }
                Err(Failed::Other(why)) => return Err(why),
                Ok(pages) => return Ok(pages),
            }
        }
    }

    async fn pages_once<P: Page>(
        &self,
        path: &str,
        accept: &str,
        selection: &[(&str, &str)],
    ) -> Result<Vec<P>, Failed> {
        let (mut pages, mut next, mut bytes) = (Vec::new(), String::new(), 0);
        loop {
            let mut pairs = selection.to_vec();
            pairs.push(("continue", &next));
            let page = format!("{path}{}", query(&pairs));
            let ask = Get { accept, at_most: PAGE_AT_MOST, ..Get::new(&page, self.limits.list) };
            let body = self.api.get(&ask).await.map_err(|failure| match failure {
                Failure::Refused { status: StatusCode::GONE, .. } if !next.is_empty() => Failed::Expired,
                failure => Failed::Other(failure.why()),
            })?;
            bytes += body.len();
            if bytes > P::AT_MOST {
                return Err(Failed::Other(Why::OverBudget));
            }
            let page: P = page_of(&body).map_err(Failed::Other)?;
            let last = page.next().is_empty();
            if !last && page.next() == next {
                return Err(Failed::Other(Why::Malformed("the list never ends: its continue token repeats".into())));
            }
            page.next().clone_into(&mut next);
            pages.push(page);
            if last {
                return Ok(pages);
            }
        }
    }
}

/// Whether the server can answer this request only with cells: it has no other format to fall back on, and attaches no metadata.
pub(super) fn is_bare_table<B>(request: &http::Request<B>) -> bool {
    let pairs = request.uri().query().unwrap_or_default().split('&');
    request.method() == http::Method::GET
        && request.headers().get_all(http::header::ACCEPT).iter().eq([TABLE])
        && pairs.filter(|it| it.starts_with("includeObject=")).eq(["includeObject=None"])
}

/// The path of a kind, in one namespace or in all.
pub(super) fn path_of(resource: &Resource, ns: Option<&str>) -> String {
    let Resource { group, version, plural, namespaced } = resource;
    let root = if group.is_empty() { "/api".to_owned() } else { format!("/apis/{}", encode(group)) };
    let within = ns.filter(|_| *namespaced).map(|ns| format!("/namespaces/{}", encode(ns)));
    format!("{root}/{}{}/{}", encode(version), within.unwrap_or_default(), encode(plural))
}

enum Failed {
    /// The continue token is too old: the list must be read from its beginning.
    Expired,
    Other(Why),
}

fn page_of<P: Page>(body: &[u8]) -> Result<P, Why> {
    let page: P = serde_json::from_slice(body).map_err(|error| Why::Malformed(error.to_string()))?;
    match page.kind() {
        (_, true) => Ok(page),
        (kind, false) => Err(Why::Malformed(format!("the server answered with kind {kind:.60?}"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_table_without_objects_is_bare() {
        let is_bare = |query: &str, accept: &str| {
            let request = http::Request::get(format!("/api/v1/namespaces/a/secrets{query}"));
            is_bare_table(&request.header(http::header::ACCEPT, accept).body(()).unwrap())
        };
        assert!(is_bare("?includeObject=None&limit=5", TABLE));
        for query in ["", "?includeObject=Metadata", "?includeObject=Object&includeObject=None"] {
            assert!(!is_bare(query, TABLE), "{query}");
        }
        assert!(!is_bare("?includeObject=None", &format!("{TABLE},application/json")));
    }
}
