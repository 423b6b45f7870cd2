//! Reads a directory: wanted files stay on disk until requested.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::names::{is_log, is_passed_over};
use super::start::{self, Start};
use super::{ENTRIES, Located, Opener, TOO_LARGE, joined, put_link};
use crate::facts::body::{Body, Disk};
use crate::facts::layout;
use crate::facts::tree::{FILE_BYTES, LOG_KEPT, Tree};

const DIRECTORY_DEPTH: usize = 16;

impl Opener {
    /// The bundles that lie in a directory, as directories and as archives; and texts, if there is no more.
    pub(super) fn folder(&mut self, path: &Path) {
        let places = layout::places(path);
        let mut tree = Tree::default();
        for (folder, below) in places.folders {
            tree.walk(&folder, below, 0);
        }
        for (file, below) in places.beside {
            let size = fs::symlink_metadata(&file).map_or(0, |metadata| metadata.len());
            let body = on_disk(file, size, is_log(&below));
            tree.put(below, body);
        }
        self.contents.found.push(Located { name: String::new(), tree });
        let files = places.files.into_iter().filter(|(_, name)| !is_passed_over(name));
        let mut files: Vec<_> = files.filter_map(|(file, name)| Some((start_of(&file)?, name, file))).collect();
        files.sort_by(|(_, one, _), (_, other, _)| one.cmp(other));
        let (texts, archives): (Vec<_>, Vec<_>) = files.into_iter().partition(|(start, ..)| *start == Start::Text);
        for (start, name, file) in archives.into_iter().filter(|(start, ..)| start.is_archive()).chain(texts) {
            if start == Start::Text && !self.takes_texts(&Tree::default()) {
                break;
            }
            if let Err(why) = self.file(&name, &file, 1) {
                self.contents.refused.push(format!("{name}: {why}"));
            }
        }
    }
}

/// A file's type from its first bytes, if it is readable.
fn start_of(path: &Path) -> Option<Start> {
    let mut start = Vec::new();
    io::Read::read_to_end(&mut io::Read::take(fs::File::open(path).ok()?, start::BYTES as u64), &mut start).ok()?;
    Some(Start::of(&start))
}

impl Tree {
    /// Reads a directory that is itself the root, such as the few files a scenario differs in from its base.
    pub fn folder(root: &Path) -> io::Result<Self> {
        fs::read_dir(root)?;
        let mut tree = Self::default();
        for folder in layout::DIRECTORIES {
            tree.walk(&root.join(folder), folder.to_owned(), 0);
        }
        Ok(tree)
    }

    fn walk(&mut self, folder: &Path, below: String, depth: usize) {
        let entries = match fs::symlink_metadata(folder) {
            Ok(metadata) if metadata.is_dir() => fs::read_dir(folder),
            // Links are not followed, not even to a directory of the layout.
            Ok(_) => return put_link(self, below),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return,
            Err(error) => Err(error),
        };
        let entries = match entries.and_then(Iterator::collect::<io::Result<Vec<_>>>) {
            Ok(entries) if depth < DIRECTORY_DEPTH && self.count() + entries.len() < ENTRIES => entries,
            // Ignore errors where no layout looks.
            _ if !layout::is_folder_of_one(&below) => return,
            Ok(_) => {
                return self.cut_off(format!(
                    "{below}: more than 200,000 files, or directories over 16 levels deep, are not read"
                ));
            }
            Err(error) => return self.cut_off(format!("{below}: {error}")),
        };
        for entry in entries {
            let path = joined(&below, &entry.file_name().to_string_lossy());
            if path.contains(char::is_control) {
                self.damaged(format!("{}: a name with control characters, not read", path.escape_debug()));
                continue;
            }
            if is_passed_over(&path) {
                continue;
            }
            match entry.metadata() {
                Ok(metadata) if metadata.is_dir() => self.walk(&entry.path(), path, depth + 1),
                Ok(_) if !layout::is_wanted(&path) => {}
                Ok(metadata) if metadata.is_file() => {
                    let body = on_disk(entry.path(), metadata.len(), is_log(&path));
                    self.put(path, body);
                }
                Ok(_) => put_link(self, path),
                Err(error) => self.cut_off(format!("{path}: {error}")),
            }
        }
    }
}

/// A file of a directory; of a large log its end.
fn on_disk(path: PathBuf, size: u64, is_log: bool) -> Body {
    if !is_log && size > FILE_BYTES {
        return Body::Refused(TOO_LARGE);
    }
    let kept = if is_log { size.min(LOG_KEPT as u64) } else { size };
    Body::OnDisk { disk: Disk::File(path), at: size - kept, size: kept as usize }
}
