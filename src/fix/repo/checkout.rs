//! The YAML files of a checkout, as they were read and as they will be written.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::ops::Range;
use std::path::{Path, PathBuf};

use anyhow::{Context, ensure};
use similar::TextDiff;

use crate::preflight::files::{AT_MOST, within};

pub(crate) struct Checkout {
    read: BTreeMap<PathBuf, String>,
    edited: BTreeMap<PathBuf, String>,
    is_one_file: bool,
    /// The files that were not read for their size.
    pub(super) too_large: Vec<String>,
}

impl Checkout {
    /// A directory or one file. Links in a directory are not followed: they may lead out of the checkout.
    pub fn read(root: &Path) -> anyhow::Result<Self> {
        let paths = if root.is_file() { vec![root.to_owned()] } else { within(root)? };
        let (mut read, mut too_large) = (BTreeMap::new(), Vec::new());
        for path in paths.into_iter().filter(|it| !it.is_symlink() && it.extension().is_none_or(|it| it != "json")) {
            let context = || format!("cannot read {}", path.display());
            if path.metadata().with_context(context)?.len() > AT_MOST {
                too_large.push(path.display().to_string());
            } else if let Ok(text) = String::from_utf8(fs::read(&path).with_context(context)?) {
                read.insert(path, text);
            }
        }
        Ok(Self { read, edited: BTreeMap::new(), is_one_file: root.is_file(), too_large })
    }

    /// Whether the user has named the file to change.
    pub(super) fn is_one_file(&self) -> bool {
        self.is_one_file
    }

    pub(super) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.read.keys().map(PathBuf::as_path)
    }

    pub(super) fn text(&self, path: &Path) -> &str {
        self.edited.get(path).unwrap_or(&self.read[path])
    }

    pub(super) fn replace(&mut self, path: &Path, range: Range<usize>, with: &str) {
        let mut text = self.text(path).to_owned();
        text.replace_range(range, with);
        if text != self.read[path] {
            self.edited.insert(path.to_owned(), text);
        }
    }

    /// The name and the unified diff of each edited file.
    pub fn diffs(&self) -> impl Iterator<Item = (String, String)> {
        self.edited.iter().map(|(path, text)| {
            let name = path.display().to_string();
            let diff = TextDiff::from_lines(&self.read[path], text).unified_diff().header(&name, &name).to_string();
            (name, diff)
        })
    }

    /// Replaces each edited file atomically, and none if one has changed since it was read.
    pub fn write(&self) -> anyhow::Result<()> {
        let mut staged = Vec::new();
        for (path, text) in &self.edited {
            let stage = || {
                ensure!(fs::read_to_string(path)? == self.read[path], "it has changed since it was read");
                let directory = path.parent().filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
                let mut file = tempfile::NamedTempFile::new_in(directory)?;
                file.as_file().set_permissions(path.metadata()?.permissions())?;
                file.write_all(text.as_bytes())?;
                Ok(file)
            };
            staged.push((path, stage().with_context(|| format!("cannot write {}", path.display()))?));
        }
        for (path, file) in staged {
            file.persist(path).with_context(|| format!("cannot write {}", path.display()))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_that_changed_meanwhile_is_not_overwritten() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("values.yaml");
        fs::write(&path, "a: 1").unwrap();
        let mut checkout = Checkout::read(directory.path()).unwrap();
        checkout.replace(&path, 3..4, "2");
        fs::write(&path, "a: 3").unwrap();
        assert!(checkout.write().is_err());
        assert_eq!(fs::read_to_string(path).unwrap(), "a: 3");
    }
}
