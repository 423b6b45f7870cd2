//! Reads a directory of YAML fact files. `build.rs` includes this file too, so it must not use the rest of the crate.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{error, fmt, fs};

use serde_json::{Map, Value};
use serde_saphyr::Spanned;

/// The top-level keys of a file.
const LISTS: [&str; 7] = ["messages", "failures", "faults", "objects", "settings", "options", "normal"];

/// One fact. A message with several patterns becomes one entry per pattern.
pub struct Entry {
    /// The top-level key that it is listed under.
    pub list: &'static str,
    /// Empty for a `normal` pattern.
    pub id: String,
    pub value: Value,
    pub location: Location,
}

#[derive(Clone, Debug)]
pub struct Location {
    file: PathBuf,
    line: Option<u64>,
}

/// A problem in a fact file, and where it is.
#[derive(Debug)]
pub struct FileError {
    location: Location,
    reason: String,
}

impl Entry {
    /// The anchor of a message's pattern; empty for other facts.
    pub fn anchor(&self) -> &str {
        self.value.get("says").and_then(Value::as_str).map(anchor).unwrap_or_default()
    }
}

/// The longest fixed word of a pattern. A line without it cannot match.
pub fn anchor(pattern: &str) -> &str {
    let fixed = pattern.split(['{', '}']).step_by(2);
    fixed.flat_map(str::split_whitespace).max_by_key(|word| word.len()).unwrap_or_default()
}

/// The facts of all `.yaml` and `.yml` files below a directory, ordered by path and then by line.
pub fn read(directory: &Path) -> Result<Vec<Entry>, FileError> {
    let mut entries = Vec::new();
    let mut ids: BTreeMap<String, Location> = BTreeMap::new();
    for file in yaml_files(directory)? {
        for (name, items) in parse(&file)? {
            let at = |item: &Spanned<Value>| Location { file: file.clone(), line: Some(item.referenced.line()) };
            let Some(list) = LISTS.into_iter().find(|list| *list == name) else {
                let location = items.first().map_or_else(|| Location::of_file(&file), at);
                return Err(location.error(format!("unknown list `{name}`, expected one of {}", LISTS.join(", "))));
            };
            for item in items {
                let location = at(&item);
                let (id, values) = expand(list, item.value).map_err(|reason| location.error(reason))?;
                if let Some(first) = ids.insert(id.clone(), location.clone()).filter(|_| !id.is_empty()) {
                    return Err(location.error(format!("the id `{id}` is already used at {first}")));
                }
                let entry = |value| Entry { list, id: id.clone(), value, location: location.clone() };
                entries.extend(values.into_iter().map(entry));
            }
        }
    }
    Ok(entries)
}

/// Skips hidden names: a mounted ConfigMap has a second copy of each file in `..data`.
fn yaml_files(directory: &Path) -> Result<Vec<PathBuf>, FileError> {
    let listed = fs::read_dir(directory).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = listed.map_err(|error| Location::of_file(directory).error(error))?;
    paths.retain(|path| !path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b".")));
    paths.sort();
    let mut files = Vec::new();
    for path in paths {
        if path.is_dir() {
            files.extend(yaml_files(&path)?);
        } else if path.is_file() && path.extension().is_some_and(|extension| extension == "yaml" || extension == "yml")
        {
            files.push(path);
        }
    }
    Ok(files)
}

type Lists = BTreeMap<String, Vec<Spanned<Value>>>;

fn parse(file: &Path) -> Result<Lists, FileError> {
    let text = fs::read_to_string(file).map_err(|error| Location::of_file(file).error(error))?;
    // Only `true` and `false` are booleans: `on` is a key of a command.
    let options = serde_saphyr::options! { strict_booleans: true, with_snippet: false };
    let lists = serde_saphyr::from_str_with_options::<Option<Lists>>(&text, options);
    lists.map(Option::unwrap_or_default).map_err(|error| {
        Location { file: file.to_owned(), line: error.location().map(|location| location.line()) }.error(error)
    })
}

/// The id of an item, and its values in the form that the program deserializes.
fn expand(list: &str, item: Value) -> Result<(String, Vec<Value>), String> {
    let mut fields = match item {
        pattern if list == "normal" => return Ok((String::new(), vec![pattern])),
        Value::Object(fields) => fields,
        _ => return Err("a fact must be a mapping with an `id`".to_owned()),
    };
    let id = fields.get("id").and_then(Value::as_str).ok_or("the fact has no `id`")?.to_owned();
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit());
    if !id.split('-').all(is_word) {
        return Err(format!("the id {id:?} must consist of lower-case letters and digits, joined by hyphens"));
    }
    if list == "faults" {
        fields.insert("fault".to_owned(), id.clone().into());
    }
    // The released types of the facts can get no field for it.
    if let Some(risky) = fields.remove("risky") {
        let cure = fields.remove("cure").ok_or("`risky` needs a `cure`")?;
        fields.insert("cure".to_owned(), serde_json::json!({"text": cure, "risky": risky}));
    }
    let values = if list == "messages" { per_pattern(fields)? } else { vec![Value::Object(fields)] };
    Ok((id, values))
}

/// One message for each item of `says`, with the corresponding item of `seen` and, if it is a list, of `source`.
fn per_pattern(fields: Map<String, Value>) -> Result<Vec<Value>, String> {
    let Some(Value::Array(patterns)) = fields.get("says") else { return Ok(vec![Value::Object(fields)]) };
    if patterns.is_empty() {
        return Err("`says` is an empty list".to_owned());
    }
    let mut messages = vec![fields.clone(); patterns.len()];
    for key in ["says", "seen", "source"] {
        match fields.get(key) {
            Some(Value::Array(items)) if items.len() == patterns.len() => {
                for (message, item) in messages.iter_mut().zip(items) {
                    message.insert(key.to_owned(), item.clone());
                }
            }
            Some(Value::String(_)) if key == "source" => {}
            _ => return Err(format!("`{key}` must be a list with one item for each pattern of `says`")),
        }
    }
    Ok(messages.into_iter().map(Value::Object).collect())
}

impl Location {
    pub fn of_file(file: &Path) -> Self {
        Self { file: file.to_owned(), line: None }
    }

    pub fn error(&self, reason: impl ToString) -> FileError {
        FileError { location: self.clone(), reason: reason.to_string() }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.file.display())?;
        self.line.map_or(Ok(()), |line| write!(f, ":{line}"))
    }
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.location, self.reason)
    }
}

impl error::Error for FileError {}
