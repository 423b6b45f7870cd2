//! Objects and lists: selectors, pages, and the forms of an answer.

use axum::body::Body;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use futures::stream;
use serde::Serialize;
use serde_json::{Value, json};

use super::answer::{Answer, JSON};
use super::resources::{Resource, Target};
use super::state::Part;
use super::tables::Printer;
use super::{Asked, Server};
use crate::facts::secret_names::SecretName;
use crate::facts::{self, Fact, NOT_WHOLE, Select, Source, Why};

/// Larger lists are streamed, so that no client causes another copy of a large list.
const AT_ONCE: usize = 500;

impl Server {
    /// The object that the path names, or a page of the list; for a pod's log, the log.
    pub(super) async fn object_or_list(&self, target: &Target<'_>, asked: &Asked) -> Response {
        let state = self.state();
        if target.resource.is("", "secrets") && asked.accept.contains("as=Table") {
            return self.secret_names(target, asked).await.into_response();
        }
        let part = match state.listing(target.resource, target.ns.as_deref()).await {
            Ok(part) => part,
            Err(why) => return Answer::unknown(&why, target).into_response(),
        };
        if target.name.is_empty() {
            let select = selection(asked);
            let may_be_whole = target.ns.is_none() && select != Select::all() && !part.flaws.is_empty();
            let flaws = match target.resource.known.filter(|_| may_be_whole) {
                Some(kind) => state.flaws_of(kind, select).await.unwrap_or_else(|why| vec![why]),
                None => part.flaws.clone(),
            };
            let list = self.list(target, asked, &part, state.version);
            return list.map_or_else(IntoResponse::into_response, |list| warned(list, &flaws));
        }
        let object = part.named(&target.name);
        let answer = match (&object, target.part) {
            // Where something was skipped, not finding it is not to know.
            (None, _) => match part.flaws.first() {
                Some(why) => Answer::unknown(why, target),
                None => Answer::not_found(target),
            },
            (Some(pod), "log") => self.log(target, pod, asked),
            (Some(object), _) => Answer::json(&self.form(target.resource, object, asked)),
        };
        answer.into_response()
    }

    /// The names that a diagnosis has asked for.
    async fn secret_names(&self, target: &Target<'_>, asked: &Asked) -> Answer {
        let fact = Fact::SecretNames { ns: target.ns.clone().unwrap_or_default(), select: selection(asked) };
        let names = self.state().bundle.fetch(&fact).await.and_then(|it| match it.answer {
            facts::Answer::Text(text) => {
                serde_json::from_slice::<Vec<SecretName>>(&text).map_err(|error| Why::Malformed(error.to_string()))
            }
            _ => Err(Why::NotCaptured),
        });
        let table = |names: Vec<SecretName>| {
            let columns = ["Name", "Age"].map(|it| json!({"name": it, "type": "string"}));
            let rows = Vec::from_iter(names.iter().map(|it| json!({"cells": [it.name, it.age]})));
            json!({"kind": "Table", "apiVersion": "meta.k8s.io/v1", "columnDefinitions": columns, "rows": rows})
        };
        names.map_or_else(|why| Answer::unknown(&why, target), |names| Answer::json(&table(names)))
    }

    /// An object as the client wants to see it.
    pub(super) fn form(&self, resource: &Resource, object: &Value, asked: &Asked) -> Value {
        match &asked.accept {
            accept if accept.contains("as=Table") => {
                let printer = Printer::of(resource);
                let row = Row::new(&printer, object, self.state().now, asked.get("includeObject"));
                let version = &object["metadata"]["resourceVersion"];
                let mut table = table(&printer, json!({"resourceVersion": version}));
                table["rows"] = json!([row]);
                table
            }
            accept if accept.contains("as=PartialObjectMetadata") => json!(Metadata::new(object)),
            _ => object.clone(),
        }
    }

    fn list(&self, target: &Target<'_>, asked: &Asked, part: &Part, version: u64) -> Result<Response, Answer> {
        let resource = target.resource;
        let select = selection(asked);
        if let Some(field) = unsupported_field(resource, &select.field) {
            return Err(Answer::bad_request(&format!("field label not supported: {field}")));
        }
        let (all, parts) = (part.objects().iter().enumerate(), select.parts());
        let chosen: Vec<usize> = all.filter(|(_, object)| object.matches(&parts)).map(|(at, _)| at).collect();
        let from = match asked.get("continue") {
            "" => 0,
            token => match token.strip_prefix("from-").and_then(|from| from.parse::<usize>().ok()) {
                Some(from) if from <= chosen.len() => from,
                _ => return Err(Answer::bad_request("invalid continue token: continue key is not valid")),
            },
        };
        let to = match asked.get("limit").parse().unwrap_or(0usize) {
            0 => chosen.len(),
            limit => chosen.len().min(from.saturating_add(limit.min(self.page))),
        };
        let mut metadata = json!({"resourceVersion": version.to_string()});
        if to < chosen.len() {
            metadata["continue"] = format!("from-{to}").into();
            // A server that filters does not know how many are left.
            if select == Select::all() {
                metadata["remainingItemCount"] = (chosen.len() - to).into();
            }
        }
        let page = chosen[from..to].to_vec();
        let part = part.clone();
        if asked.accept.contains("as=Table") {
            let (printer, now, include) =
                (Printer::of(resource), self.state().now, asked.get("includeObject").to_owned());
            let head = table(&printer, metadata);
            return Ok(whole(&head, "rows", page, move |at| {
                json(&Row::new(&printer, &part.objects()[at].object(), now, &include))
            }));
        }
        if asked.accept.contains("as=PartialObjectMetadataList") {
            let head =
                json!({"kind": "PartialObjectMetadataList", "apiVersion": "meta.k8s.io/v1", "metadata": metadata});
            return Ok(whole(&head, "items", page, move |at| json(&Metadata::new(&part.objects()[at].object()))));
        }
        let head = json!({"kind": format!("{}List", resource.kind), "apiVersion": resource.api_version(),
            "metadata": metadata});
        Ok(whole(&head, "items", page, move |at| json(&part.objects()[at].object())))
    }
}

pub(super) fn selection(asked: &Asked) -> Select {
    Select { label: asked.get("labelSelector").to_owned(), field: asked.get("fieldSelector").to_owned() }
}

fn table(printer: &Printer, metadata: Value) -> Value {
    json!({"kind": "Table", "apiVersion": "meta.k8s.io/v1", "metadata": metadata,
        "columnDefinitions": printer.definitions()})
}

/// A row of a table, which does not copy its object.
#[derive(Serialize)]
struct Row<'o> {
    cells: Vec<Value>,
    object: Beside<'o>,
}

/// Object data sent with a row's cells.
#[derive(Serialize)]
#[serde(untagged)]
enum Beside<'o> {
    Nothing,
    Metadata(Metadata<'o>),
    Object(&'o Value),
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Metadata<'o> {
    kind: &'static str,
    api_version: &'static str,
    metadata: &'o Value,
}

impl<'o> Row<'o> {
    fn new(printer: &Printer, object: &'o Value, now: jiff::Timestamp, include: &str) -> Self {
        let beside = match include {
            "None" => Beside::Nothing,
            "Object" => Beside::Object(object),
            _ => Beside::Metadata(Metadata::new(object)),
        };
        Self { cells: printer.cells(object, now), object: beside }
    }
}

impl<'o> Metadata<'o> {
    fn new(object: &'o Value) -> Self {
        Self { kind: "PartialObjectMetadata", api_version: "meta.k8s.io/v1", metadata: &object["metadata"] }
    }
}

fn json(value: &impl Serialize) -> Vec<u8> {
    // Parsed JSON can always be serialized.
    serde_json::to_vec(value).unwrap_or_else(|_| b"null".to_vec())
}

/// A JSON object with one extra field: a list whose items are built lazily.
fn whole(head: &Value, field: &str, page: Vec<usize>, item: impl Fn(usize) -> Vec<u8> + Send + 'static) -> Response {
    let mut head = json(head);
    head.pop();
    head.extend(format!(",\"{field}\":[").bytes());
    let is_small = page.len() <= AT_ONCE;
    let items = page.into_iter().enumerate().map(move |(count, at)| {
        let item = item(at);
        if count == 0 { item } else { [b",", item.as_slice()].concat() }
    });
    let parts = std::iter::once(head).chain(items).chain(std::iter::once(b"]}".to_vec()));
    let body = match is_small {
        true => Body::from(parts.collect::<Vec<_>>().concat()),
        false => Body::from_stream(stream::iter(parts.map(Ok::<_, std::convert::Infallible>))),
    };
    ([(header::CONTENT_TYPE, JSON), (header::CACHE_CONTROL, "no-cache, private")], body).into_response()
}

/// Tells what had to be skipped, in a header that kubectl shows as a warning.
fn warned(mut response: Response, flaws: &[Why]) -> Response {
    const AT_MOST: usize = 10;
    for flaw in flaws.iter().take(AT_MOST) {
        let text: String = flaw.to_string().chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
        let text = text.replace('\\', "/").replace('"', "'");
        let text: String = text.chars().filter(char::is_ascii).take(200).collect();
        if let Ok(value) = format!("{NOT_WHOLE}{text}\"").parse() {
            response.headers_mut().append(header::WARNING, value);
        }
    }
    response
}

/// A field that the server does not select this resource by.
fn unsupported_field<'f>(resource: &Resource, selector: &'f str) -> Option<&'f str> {
    let more: &[&str] = match resource.name().as_str() {
        "pods" => &[
            "spec.nodeName",
            "spec.restartPolicy",
            "spec.schedulerName",
            "spec.serviceAccountName",
            "spec.hostNetwork",
            "status.phase",
            "status.podIP",
            "status.podIPs",
            "status.nominatedNodeName",
        ],
        "events" => &[
            "involvedObject.kind",
            "involvedObject.namespace",
            "involvedObject.name",
            "involvedObject.uid",
            "involvedObject.apiVersion",
            "involvedObject.resourceVersion",
            "involvedObject.fieldPath",
            "reason",
            "reportingComponent",
            "source",
            "type",
        ],
        "nodes" => &["spec.unschedulable"],
        "namespaces" => &["status.phase"],
        "replicasets.apps" => &["status.replicas"],
        "jobs.batch" => &["status.successful"],
        _ => &[],
    };
    let fields = selector.split(',').filter(|part| !part.is_empty());
    let mut fields = fields.map(|part| part.split(['!', '=']).next().unwrap_or_default());
    fields.find(|field| !["metadata.name", "metadata.namespace"].contains(field) && !more.contains(field))
}
