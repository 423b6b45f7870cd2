//! Tables that `kubectl get` prints for people.
//!
//! Each column present is a known field; a missing column is unknown, which is not the same as empty.

use serde_json::Value;

use super::NotReady;
use super::bare_rows::{is_name, is_ready_count};
use super::events::{self, EventLine};
use crate::facts::{Kind, kinds, printed};

/// A table, cut into cells.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Table {
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// Someone left rows out: `...`.
    pub is_cut: bool,
}

/// A row of a kind of which tables are read.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// Empty if the table does not say.
    pub ns: String,
    pub name: String,
    /// As a server's table has them; null where the column was not printed.
    pub cells: Vec<Value>,
}

impl Table {
    /// The table that begins here, and how many lines it has.
    pub fn read(lines: &[&str]) -> Option<(Self, usize)> {
        let header = lines.first()?;
        let starts = columns(header)?;
        let names = cells(header, &starts)?;
        let mut table = Self { columns: names, ..Self::default() };
        let is_of_events = table.has(&["REASON", "MESSAGE"]);
        let mut end = 1;
        for (at, line) in lines.iter().enumerate().skip(1) {
            let text = line.trim();
            if columns(line).is_some() || (text.is_empty() && is_of_events) {
                break;
            }
            if text.is_empty() {
                continue;
            }
            let is_left_out = text.chars().all(|c| c == '.' || c == '…') || text == "[...]";
            table.is_cut |= is_left_out;
            let row = if is_left_out {
                None
            } else {
                let rows = cells(line, &starts).into_iter().chain(split(line, starts.len()));
                rows.into_iter().find(|row| is_of_events || table.is_row(row))
            };
            match row {
                // A message of several lines is printed as it is.
                Some(row) if is_of_events && events::age(&row[usize::from(table.has(&["NAMESPACE"]))]).is_none() => {
                    table.rows.last_mut()?.last_mut()?.push_str(&format!(" {text}"));
                }
                Some(row) if row.iter().any(|cell| !cell.is_empty()) => table.rows.push(row),
                _ if is_left_out => {}
                _ => {
                    // A row that has lost its alignment is read alone, so that this is not the whole list.
                    table.is_cut |= super::bare_rows::read(&[line]).is_some();
                    break;
                }
            }
            end = at + 1;
        }
        (!table.rows.is_empty()).then_some((table, end))
    }

    /// The kind whose columns these are.
    pub fn kind(&self) -> Option<Kind> {
        let marks: [(Kind, &[&str]); 9] = [
            (kinds::POD, &["READY", "STATUS", "RESTARTS"]),
            (kinds::NODE, &["STATUS", "ROLES", "VERSION"]),
            (kinds::DEPLOYMENT, &["READY", "UP-TO-DATE", "AVAILABLE", "AGE"]),
            (kinds::JOB, &["COMPLETIONS", "DURATION"]),
            (kinds::PERSISTENT_VOLUME, &["CAPACITY", "RECLAIM POLICY", "CLAIM"]),
            (kinds::CLAIM, &["STATUS", "VOLUME", "CAPACITY"]),
            (kinds::VOLUME_ATTACHMENT, &["ATTACHER", "PV", "ATTACHED"]),
            (kinds::EVENT, &["TYPE", "REASON", "OBJECT", "MESSAGE"]),
            (kinds::CEPH_CLUSTER, &["MONCOUNT", "PHASE"]),
        ];
        // A DaemonSet also has columns of a Deployment.
        let marks = marks.into_iter().filter(|_| !self.has(&["DESIRED"]));
        marks.into_iter().find(|(_, columns)| self.has(columns)).map(|(kind, _)| kind)
    }

    /// Whether these cells are a row, and not a ruler or a sentence that happens to fit the columns.
    fn is_row(&self, row: &[String]) -> bool {
        let has_ready_count = self.kind() != Some(kinds::POD) || self.cell(row, "READY").is_some_and(is_ready_count);
        self.cell(row, "NAME").is_none_or(is_name) && row.iter().skip(1).any(|cell| !cell.is_empty()) && has_ready_count
    }

    /// The CephClusters, other Rook resources and PVCs whose phase is not a healthy one.
    pub fn not_ready(&self, kind: Kind) -> Vec<NotReady> {
        let column = if kind == kinds::CLAIM { "STATUS" } else { "PHASE" };
        let of_row = |row: &Vec<String>| {
            let text = |column| self.cell(row, column).unwrap_or_default();
            let name = text("NAME").rsplit('/').next().unwrap_or_default();
            NotReady::of(kind, (text("NAMESPACE"), name), text(column), text("MESSAGE"))
        };
        self.rows.iter().filter_map(of_row).collect()
    }

    /// The messages of the rows that are not Ready, as Flux and other operators print them.
    pub fn messages(&self) -> impl Iterator<Item = &str> {
        let unready =
            self.rows.iter().filter(|row| self.cell(row, "READY").is_none_or(|it| !it.eq_ignore_ascii_case("true")));
        unready.flat_map(|row| ["MESSAGE", "STATUS", "REASON", "ERROR"].map(|it| self.cell(row, it))).flatten()
    }

    /// The HEALTH of its CephClusters.
    pub fn health(&self) -> impl Iterator<Item = &str> {
        self.rows.iter().filter_map(|row| self.cell(row, "HEALTH"))
    }

    fn has(&self, columns: &[&str]) -> bool {
        columns.iter().all(|column| self.columns.iter().any(|name| name == column))
    }

    fn cell<'t>(&self, row: &'t [String], column: &str) -> Option<&'t str> {
        let at = self.columns.iter().position(|name| name.eq_ignore_ascii_case(column))?;
        row.get(at).map(String::as_str)
    }

    /// The rows as a server would answer them; none for kinds of which only whole objects are read.
    pub fn rows_of(&self, kind: Kind) -> Option<Vec<Row>> {
        let (columns, _) = printed::printer(kind).ok().filter(|_| kind != kinds::EVENT)?;
        let row = |row: &Vec<String>| {
            let told = |column: &String| self.cell(row, column).map_or(Value::Null, Value::from);
            let name = self.cell(row, "NAME")?;
            // `kubectl get all` puts the kind in front.
            let name = name.rsplit('/').next().unwrap_or(name).to_owned();
            let mut cells: Vec<Value> = columns.iter().map(told).collect();
            *cells.first_mut()? = name.as_str().into();
            Some(Row { ns: self.cell(row, "NAMESPACE").unwrap_or_default().to_owned(), name, cells })
        };
        self.rows.iter().map(row).collect()
    }

    /// The names in it, each with its namespace.
    pub fn names(&self) -> impl Iterator<Item = (&str, &str)> {
        self.rows
            .iter()
            .filter_map(|row| Some((self.cell(row, "NAMESPACE").unwrap_or_default(), self.cell(row, "NAME")?)))
    }

    /// The rows of a table of events.
    pub fn events(&self) -> Vec<EventLine> {
        let event = |row: &Vec<String>| {
            let text = |column| self.cell(row, column).unwrap_or_default().to_owned();
            let object = text("OBJECT");
            let (kind, name) = object.split_once('/')?;
            Some(EventLine {
                ns: text("NAMESPACE"),
                kind: events::kind_of(kind),
                name: name.to_owned(),
                severity: text("TYPE"),
                reason: text("REASON"),
                message: text("MESSAGE"),
                last: events::age(&text("LAST SEEN")),
                count: text("COUNT").parse().ok(),
                from: text("SOURCE"),
            })
        };
        self.rows.iter().filter_map(event).collect()
    }
}

/// Where the columns of a header begin; none if the line is no header.
fn columns(line: &str) -> Option<Vec<usize>> {
    let is_of_names = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || " -_().\t".contains(c);
    if line.starts_with(' ') || !line.contains("  ") && !line.contains('\t') || !line.chars().all(is_of_names) {
        return None;
    }
    let mut starts = vec![0];
    let bytes = line.trim_end().as_bytes();
    for at in 2..bytes.len() {
        let is_gap = (bytes[at - 1] == b' ' && bytes[at - 2] == b' ') || bytes[at - 1] == b'\t';
        if !bytes[at].is_ascii_whitespace() && is_gap {
            starts.push(at);
        }
    }
    let is_known = ["NAME", "NAMESPACE", "LAST SEEN"].iter().any(|first| line.starts_with(first));
    (starts.len() > 1 && is_known).then_some(starts)
}

/// Cuts a row where the columns begin; none if a cell reaches over such a place.
fn cells(line: &str, starts: &[usize]) -> Option<Vec<String>> {
    let ends = starts.iter().skip(1).copied().chain([usize::MAX]);
    let cell = |(start, end): (usize, usize)| {
        if start >= line.len() {
            return Some(String::new());
        }
        let is_apart = start == 0 || line.as_bytes().get(start - 1).is_some_and(u8::is_ascii_whitespace);
        let text = line.get(start..end.min(line.len()))?;
        is_apart.then(|| text.trim().to_owned())
    };
    starts.iter().copied().zip(ends).map(cell).collect()
}

/// Splits a row at runs of spaces, for a table that lost its alignment.
fn split(line: &str, columns: usize) -> Option<Vec<String>> {
    let parts = line.split("  ").flat_map(|part| part.split('\t')).map(str::trim).filter(|part| !part.is_empty());
    let parts: Vec<String> = parts.map(str::to_owned).collect();
    (parts.len() == columns).then_some(parts)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PODS: &str = "\
NAME                                    READY   STATUS             RESTARTS         AGE
rook-ceph-mon-a-5d4f-x2x9k              1/1     Running            0                12d
rook-ceph-osd-0-7c9-abcde               0/1     CrashLoopBackOff   1203 (4m50s ago)   12d
...
rook-ceph-osd-1-7c9-fghij               1/1     Running            0                12d

after it";

    #[test]
    fn a_column_that_is_not_there_is_unseen() {
        let lines: Vec<&str> = PODS.lines().collect();
        let (table, end) = Table::read(&lines).unwrap();
        assert_eq!((end, table.is_cut, table.kind()), (5, true, Some(kinds::POD)));
        let rows = table.rows_of(kinds::POD).unwrap();
        let told: Vec<Value> = ["rook-ceph-osd-0-7c9-abcde", "0/1", "CrashLoopBackOff", "1203 (4m50s ago)", "12d"]
            .map(Value::from)
            .to_vec();
        assert_eq!(rows[1].cells[..5], told);
        assert!(rows[1].cells[5..].iter().all(Value::is_null));
    }

    #[test]
    fn an_empty_cell_is_empty() {
        let text = "\
NAMESPACE   NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS      AGE
shop        data   Pending                                      rook-ceph-block   5m";
        let lines: Vec<&str> = text.lines().collect();
        let (table, _) = Table::read(&lines).unwrap();
        let rows = table.rows_of(kinds::CLAIM).unwrap();
        assert_eq!(
            (rows[0].ns.as_str(), &rows[0].cells[2], &rows[0].cells[5]),
            ("shop", &"".into(), &"rook-ceph-block".into())
        );
    }

    #[test]
    fn events_keep_messages_of_several_lines() {
        let text = "\
LAST SEEN   TYPE      REASON        OBJECT      MESSAGE
5m          Warning   FailedMount   pod/web-0   MountVolume failed: rpc error
second line of it
10m         Normal    Pulled        pod/web-1   pulled";
        let lines: Vec<&str> = text.lines().collect();
        let events = Table::read(&lines).unwrap().0.events();
        assert_eq!(events.len(), 2);
        assert_eq!((events[0].kind.as_str(), events[0].message.ends_with("second line of it")), ("Pod", true));
    }
}
