//! Cluster mutation. Every change creates a new state; a reader keeps the one it started with.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use jiff::{SignedDuration, Timestamp};
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::bundle::Bundle;
use rookdoctor_kube::serve::resources::Resource;
use rookdoctor_kube::serve::state::State;
use serde_json::Value;

/// A cluster that is being changed. All that is done to it becomes visible at once.
pub struct Changed<'s> {
    resources: &'s [Resource],
    tree: Tree,
    /// The objects of the files that were opened: parsing a list for each of its pods would be most of a test's time.
    parsed: RefCell<BTreeMap<String, Rc<Vec<Value>>>>,
    /// The files whose `parsed` objects are newer than `tree`.
    edited: BTreeSet<String>,
    pub(super) version: u64,
    now: Timestamp,
    /// Owners of changed pods: namespace, plural and name. Their status needs updating.
    pub(super) owners: BTreeSet<(String, String, String)>,
}

/// The versions of what is written are above those of whatever was recorded.
const WRITTEN: u64 = 1_000_000_000;

/// Where an object is: its namespace is empty if it has none.
#[derive(Clone)]
pub(super) struct Spot<'s> {
    pub resource: &'s Resource,
    pub ns: String,
    pub name: String,
}

impl<'s> Changed<'s> {
    pub(super) fn new(state: &State, resources: &'s [Resource]) -> Self {
        Self {
            resources,
            tree: state.bundle.tree().clone(),
            parsed: RefCell::default(),
            edited: BTreeSet::new(),
            version: state.version,
            now: state.now,
            owners: BTreeSet::new(),
        }
    }

    pub(super) fn into_state(self) -> State {
        let version = self.version.max(WRITTEN) + 1;
        State::new(Bundle::from_tree(self.tree()).unwrap(), version).at(self.now)
    }

    /// The files as they are now.
    pub fn tree(&self) -> Tree {
        let mut tree = self.tree.clone();
        for path in &self.edited {
            tree.write(path, serialized(path, &self.objects(path)));
        }
        tree
    }

    /// The text of a file that holds no objects.
    pub(super) fn text(&self, path: &str) -> Option<String> {
        Some(String::from_utf8_lossy(&self.tree.file(path)?.bytes().ok()?).into_owned())
    }

    /// The time on the server's clock, as objects write it.
    pub fn now(&self) -> String {
        self.ago(0)
    }

    /// So many seconds before that.
    pub fn ago(&self, seconds: i64) -> String {
        (self.now - SignedDuration::from_secs(seconds)).strftime("%Y-%m-%dT%H:%M:%SZ").to_string()
    }

    /// Puts a file of the bundle in, in place of any at this path.
    pub fn write(&mut self, path: &str, bytes: impl Into<Vec<u8>>) {
        self.forget(|opened| opened == path);
        self.tree.write(path, bytes.into());
    }

    /// Removes this path and everything below it.
    pub fn erase(&mut self, path: &str) {
        // Fails only if the path does not exist.
        if let Ok(tree) = self.tree.overlay(&Tree::default(), &[path.to_owned()]) {
            self.forget(|path| tree.file(path).is_none());
            self.tree = tree;
        }
    }

    /// Restores everything below a path from another tree, such as a healthy one.
    pub fn restore(&mut self, from: &Tree, below: &str) {
        self.forget(|path| path.starts_with(below));
        let paths: Vec<String> = self.tree.below(below).map(|(path, _)| path.to_owned()).collect();
        self.tree = self.tree.overlay(&Tree::default(), &paths).unwrap();
        for (path, file) in from.below(below) {
            self.tree.write(path, file.bytes().unwrap().into_owned());
        }
    }

    /// The object of this name. The plural may be followed by its group: `deployments.apps`.
    pub fn object(&self, ns: &str, plural: &str, name: &str) -> Option<Value> {
        self.get(&self.spot(ns, plural, name))
    }

    /// Changes an object; there must be one.
    pub fn edit(&mut self, ns: &str, plural: &str, name: &str, edit: impl FnOnce(&mut Value)) {
        let spot = self.spot(ns, plural, name);
        let mut object = self.get(&spot).unwrap_or_else(|| panic!("there is no {plural} {ns}/{name}"));
        edit(&mut object);
        self.put(&spot, object);
    }

    /// Takes an object away, if it is there.
    pub fn remove(&mut self, ns: &str, plural: &str, name: &str) {
        self.take(&self.spot(ns, plural, name));
    }

    pub(super) fn spot(&self, ns: &str, plural: &str, name: &str) -> Spot<'s> {
        let is_it = |resource: &&Resource| resource.plural == plural || resource.name() == plural;
        let resource = self.resources.iter().find(is_it).unwrap_or_else(|| panic!("{plural} are not served"));
        Spot { resource, ns: ns.to_owned(), name: name.to_owned() }
    }

    /// Every object of a kind in one namespace.
    pub(super) fn all(&self, ns: &str, plural: &str) -> Vec<Value> {
        self.all_where(ns, plural, |_| true)
    }

    pub(super) fn all_where(&self, ns: &str, plural: &str, holds: impl Fn(&Value) -> bool) -> Vec<Value> {
        let spot = self.spot(ns, plural, "");
        let mut found = BTreeMap::new();
        let files: Vec<_> = spot.files(&self.tree).iter().map(|path| self.objects(path)).collect();
        for object in files.iter().flat_map(|objects| objects.iter()) {
            found.entry(name_of(object)).or_insert(object);
        }
        found.into_values().filter(|object| holds(object)).map(|object| spot.whole(object.clone())).collect()
    }

    pub(super) fn get(&self, spot: &Spot<'_>) -> Option<Value> {
        let named = |path: &String| self.objects(path).iter().find(|object| name_of(object) == spot.name).cloned();
        spot.files(&self.tree).iter().find_map(named).map(|object| spot.whole(object))
    }

    /// Writes an object with a new version wherever it is stored, or else with others of its kind.
    pub(super) fn put(&mut self, spot: &Spot<'_>, mut object: Value) -> Value {
        self.version = self.version.max(WRITTEN) + 1;
        object["metadata"]["resourceVersion"] = self.version.to_string().into();
        self.touch(spot, &object);
        let mut places = 0;
        for path in spot.files(&self.tree) {
            if let Some(at) = self.objects(&path).iter().position(|old| name_of(old) == spot.name) {
                self.objects_mut(&path)[at] = object.clone();
                places += 1;
            }
        }
        if places == 0 {
            let base = spot.base();
            let lists = ENDINGS.map(|ending| format!("{base}{ending}")).into_iter();
            let list = lists.into_iter().find(|path| self.tree.file(path).is_some_and(|file| file.objects().is_ok()));
            let alone = self.tree.below(&format!("{base}/")).next().is_some();
            match list {
                Some(list) => self.objects_mut(&list).push(object.clone()),
                None if alone => self.store(&format!("{base}/{}.yaml", spot.name), std::slice::from_ref(&object)),
                None => self.store(&format!("{base}.yaml"), std::slice::from_ref(&object)),
            }
        }
        object
    }

    /// Removes an object everywhere; for a pod, also all its recorded data.
    pub(super) fn take(&mut self, spot: &Spot<'_>) {
        if let Some(object) = self.get(spot) {
            self.touch(spot, &object);
        }
        for path in spot.files(&self.tree) {
            if self.objects(&path).iter().all(|object| name_of(object) != spot.name) {
                continue;
            }
            let there = self.objects_mut(&path);
            there.retain(|object| name_of(object) != spot.name);
            if there.is_empty() && !spot.is_list(&path) {
                self.erase(&path);
            }
        }
        if spot.resource.name() == "pods" {
            self.erase(&format!("namespaces/{}/pods/{}", spot.ns, spot.name));
        }
        // That there are none left is known, too.
        if spot.files(&self.tree).is_empty() {
            self.store(&format!("{}.yaml", spot.base()), &[]);
        }
    }

    fn touch(&mut self, spot: &Spot<'_>, object: &Value) {
        let owner = controller(object).filter(|_| spot.resource.name() == "pods");
        if let Some((kind, name)) = owner {
            self.owners.insert((spot.ns.clone(), format!("{}s.apps", kind.to_lowercase()), name.to_owned()));
        }
    }

    /// The objects of a file; one that cannot be read stays as it is.
    fn objects(&self, path: &str) -> Rc<Vec<Value>> {
        let parse = || Rc::new(self.tree.file(path).and_then(|file| file.objects().ok()).unwrap_or_default());
        Rc::clone(self.parsed.borrow_mut().entry(path.to_owned()).or_insert_with(parse))
    }

    fn objects_mut(&mut self, path: &str) -> &mut Vec<Value> {
        self.objects(path);
        self.edited.insert(path.to_owned());
        Rc::make_mut(self.parsed.get_mut().get_mut(path).unwrap())
    }

    /// Drops the parsed objects of files that are replaced or removed.
    fn forget(&mut self, is_gone: impl Fn(&str) -> bool) {
        self.parsed.get_mut().retain(|path, _| !is_gone(path));
        self.edited.retain(|path| !is_gone(path));
    }

    fn store(&mut self, path: &str, objects: &[Value]) {
        self.write(path, serialized(path, objects));
    }
}

fn serialized(path: &str, objects: &[Value]) -> Vec<u8> {
    let file = path.rsplit('/').next().unwrap_or(path);
    let name = file.rsplit_once('.').map_or(file, |(name, _)| name);
    match objects {
        [alone] if name == name_of(alone) => serde_json::to_vec(alone).unwrap(),
        _ => [br#"{"apiVersion":"v1","kind":"List","items":"#, &*serde_json::to_vec(objects).unwrap(), b"}"].concat(),
    }
}

const ENDINGS: [&str; 3] = [".yaml", ".yml", ".json"];

impl Spot<'_> {
    /// The path of the kind's file or directory.
    fn base(&self) -> String {
        let Resource { group, plural, .. } = self.resource;
        let group = if group.is_empty() { "core" } else { group };
        match self.resource.namespaced {
            true => format!("namespaces/{}/{group}/{plural}", self.ns),
            false => format!("cluster-scoped-resources/{group}/{plural}"),
        }
    }

    fn is_list(&self, path: &str) -> bool {
        path.strip_prefix(&self.base()).is_some_and(|rest| ENDINGS.contains(&rest))
    }

    /// Every file that may hold the object, in the order in which a bundle reads them.
    fn files(&self, tree: &Tree) -> Vec<String> {
        let below = |prefix: &str| -> Vec<String> {
            let paths = tree.below(prefix).map(|(path, _)| path.to_owned());
            paths.filter(|path| ENDINGS.iter().any(|ending| path.ends_with(ending))).collect()
        };
        let base = self.base();
        let mut files: Vec<String> = ENDINGS.map(|ending| format!("{base}{ending}")).to_vec();
        files.retain(|path| tree.file(path).is_some());
        files.extend(below(&format!("{base}/")));
        match self.resource.name().as_str() {
            "pods" => files.extend(below(&format!("namespaces/{}/pods/", self.ns))),
            "namespaces" => files.extend(below(&format!("namespaces/{0}/{0}.", self.name))),
            _ => {}
        }
        files
    }

    /// An object with what its place says of it.
    fn whole(&self, mut object: Value) -> Value {
        let Some(fields) = object.as_object_mut() else { return object };
        fields.entry("kind").or_insert_with(|| self.resource.kind.as_str().into());
        fields.entry("apiVersion").or_insert_with(|| self.resource.api_version().into());
        if self.resource.namespaced {
            object["metadata"]["namespace"] = self.ns.as_str().into();
        }
        object
    }
}

pub(super) fn name_of(object: &Value) -> &str {
    object["metadata"]["name"].as_str().unwrap_or_default()
}

/// Kind and name of the controller that owns an object.
pub(super) fn controller(object: &Value) -> Option<(&str, &str)> {
    let owners = object["metadata"]["ownerReferences"].as_array()?;
    let owner = owners.iter().find(|owner| owner["controller"] == true)?;
    Some((owner["kind"].as_str()?, owner["name"].as_str()?))
}
