//! The contents of a path as file trees: a directory, an archive, or archives in either; plus loose text files, which may
//! be pasted output. Hostile until proven otherwise.
//!
//! Nothing is ever unpacked to disk, no link is followed except the one the user named, no path escapes the root, and every
//! size is bounded. Rejected entries stay in the tree under their path with the reason, so the reader learns why data is
//! missing there. Secrets are dropped unread.

mod ahead;
mod folder;
mod names;
mod start;
mod tarball;
mod texts;
mod zipped;

use std::cell::Cell;
use std::fs;
use std::io::{self, BufRead, BufReader, Read, Seek};
use std::path::Path;
use std::rc::Rc;

use super::body::{Body, tail};
use super::tree::{FILE_BYTES, KEPT_BYTES, LOG_KEPT};
use super::{layout, pieces};
use ahead::Ahead;
use start::{Start, in_utf8, peeked};

pub use super::body::Packer;
pub use super::tree::{File, LOG_BYTES, Tree};

/// How much is read at once.
const CHUNK: usize = 64 << 10;
/// Files of all archives and directories together.
const ENTRIES: usize = 200_000;
/// Archives in archives: a portal packs what was packed, and people pack that again.
const DEPTH: usize = 3;
/// One kind of packing around another.
const LAYERS: usize = 3;
/// Of all archives, unpacked; an honest must-gather is healthy below, a bomb is not.
const UNPACKED_BYTES: u64 = 8 << 30;

const STANDARD_INPUT: &str = "-";

const TOO_LARGE: &str = "larger than 1 GiB, not read";
const TOO_MUCH: &str = "the archive holds more than 1 GiB, compressed; not read";
const TOO_MANY_FILES: &str =
    "it holds more than 200,000 files: unpack it, remove the namespaces that do not matter, and specify the directory";
const LINK: &str = "a link or a device, not followed";

/// Why a bundle could not be opened.
#[derive(Debug, thiserror::Error)]
pub enum BundleError {
    #[error("cannot read {path}: {source}. Specify a directory, an archive, or pasted output")]
    Open { path: String, source: io::Error },
    #[error("{path} is not a bundle: {reason}")]
    NotAnArchive { path: String, reason: String },
    #[error(
        "{path} contains no cluster data{within}. Specify the directory or archive that one of these wrote: {known}; or what \
         one of these printed: {printed}",
        known = layout::KNOWN,
        printed = pieces::KNOWN
    )]
    NoCluster { path: String, within: String },
    #[error("{path} contains no cluster data as far as it can be read: {reason}")]
    CutOff { path: String, reason: String },
    #[error(
        "{path} holds several clusters: {names}. A diagnosis takes them all; for anything else name the folder or \
         archive of one"
    )]
    SeveralClusters { path: String, names: String },
    #[error("the manifest is of schema version {found}, newer than this program knows. Update kubectl-rookdoctor")]
    Newer { found: u64 },
}

/// A directory or an archive.
#[derive(Debug)]
pub(super) struct Located {
    /// Its path within what was opened, which itself has an empty one.
    pub name: String,
    pub tree: Tree,
}

/// All that was found, and why archives within were refused.
#[derive(Debug, Default)]
pub(super) struct Contents {
    pub found: Vec<Located>,
    /// Texts that may be pasted outputs, named as trees are.
    pub texts: Vec<(String, Vec<u8>)>,
    pub refused: Vec<String>,
}

impl Contents {
    /// Gives a text the name of its file, which may say whose log it is.
    fn of_file(mut self, path: &Path) -> Self {
        for (name, _) in self.texts.iter_mut().filter(|(name, _)| name.is_empty()) {
            *name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        }
        self
    }
}

/// The name used for a path in messages.
pub(super) fn title(path: &Path) -> String {
    if path == STANDARD_INPUT { "standard input".to_owned() } else { path.display().to_string() }
}

/// Reads the contents of a path; `-` is standard input.
pub(super) fn read(path: &Path) -> Result<Contents, BundleError> {
    let name = title(path);
    let failed = |source| BundleError::Open { path: name.clone(), source };
    let mut opener = Opener::default();
    if path == STANDARD_INPUT {
        let read = opener.any("", Box::new(io::stdin().lock()), 0);
        read.map_err(|reason| BundleError::NotAnArchive { path: name, reason })?;
        return Ok(opener.contents);
    }
    // The path the user named may be a link; entries inside it may not.
    let real = fs::canonicalize(path).map_err(failed)?;
    if fs::metadata(&real).map_err(failed)?.is_dir() {
        opener.folder(&real);
        return Ok(opener.contents);
    }
    let read = opener.file("", &real, 0);
    read.map_err(|reason| BundleError::NotAnArchive { path: name, reason })?;
    Ok(opener.contents.of_file(path))
}

/// Reads an archive that is already in memory; `name` is for messages.
pub(super) fn read_bytes(name: &str, bytes: &[u8]) -> Result<Contents, BundleError> {
    let mut opener = Opener::default();
    let read = opener.any("", Box::new(bytes), 0);
    read.map_err(|reason| BundleError::NotAnArchive { path: name.to_owned(), reason })?;
    Ok(opener.contents.of_file(Path::new(name)))
}

/// Opens archives, and those within them, within bounds that hold for all together.
#[derive(Default)]
struct Opener {
    contents: Contents,
    /// Bytes in memory.
    held: usize,
    /// Files looked at.
    count: usize,
    /// Bytes that were unpacked.
    unpacked: Rc<Cell<u64>>,
}

impl Opener {
    /// A file on disk. What is not packed is left there.
    fn file(&mut self, name: &str, path: &Path, depth: usize) -> Result<(), String> {
        let failed = |error: io::Error| error.to_string();
        let mut file = fs::File::open(path).map_err(failed)?;
        // A pipe is read once only.
        if fs::metadata(path).map_err(failed)?.is_file() {
            let mut start = Vec::new();
            (&file).take(start::BYTES as u64).read_to_end(&mut start).map_err(failed)?;
            file.rewind().map_err(failed)?;
            match Start::of(&start) {
                Start::Tar => return self.tar_in_place(name, file, depth),
                Start::Zip => return self.zip(name, file, depth),
                Start::Packed(packing) => {
                    let unpacked = self.bounded(Ahead::new(packing, BufReader::with_capacity(CHUNK, file)));
                    return self.layers(name, Box::new(BufReader::with_capacity(CHUNK, unpacked)), depth, LAYERS - 1);
                }
                _ => {}
            }
        }
        self.any(name, Box::new(BufReader::with_capacity(CHUNK, file)), depth)
    }

    /// Whatever this is, packed or not.
    fn any(&mut self, name: &str, reader: Box<dyn BufRead + '_>, depth: usize) -> Result<(), String> {
        self.layers(name, reader, depth, LAYERS)
    }

    /// The same, packed at most so many times over.
    fn layers(
        &mut self,
        name: &str,
        mut reader: Box<dyn BufRead + '_>,
        depth: usize,
        layers: usize,
    ) -> Result<(), String> {
        let failed = |error: io::Error| lost(&error);
        for _ in 0..=layers {
            let (start, whole) = peeked(reader).map_err(failed)?;
            reader = match Start::of(&start) {
                Start::Packed(packing) => {
                    let unpacked = packing.unpacked(whole).map_err(failed)?;
                    Box::new(BufReader::with_capacity(CHUNK, self.bounded(unpacked)))
                }
                Start::Tar => return self.tar(name, whole, depth),
                Start::Zip => {
                    let mut bytes = Vec::new();
                    let room = KEPT_BYTES.saturating_sub(self.held) as u64;
                    whole.take(room + 1).read_to_end(&mut bytes).map_err(failed)?;
                    if bytes.len() as u64 > room {
                        return Err(TOO_MUCH.into());
                    }
                    return self.zip(name, io::Cursor::new(bytes), depth);
                }
                Start::Stream => {
                    let tree = layout::stream(in_utf8(whole));
                    self.contents.found.extend(tree.map(|tree| Located { name: name.to_owned(), tree }));
                    return Ok(());
                }
                Start::Text => {
                    self.text(name, whole);
                    return Ok(());
                }
                Start::Other(what) => return Err(what.into()),
            };
        }
        Err("it is packed more than three times over: unpack it and specify the directory".into())
    }

    /// A file of an archive that no layout has a place for: it may be an archive itself, or a text, which counts where
    /// there is no more than texts.
    fn within(&mut self, name: &str, reader: Box<dyn BufRead + '_>, depth: usize, takes_texts: bool) {
        // Anything among a bundle's own files is part of that bundle.
        let is_part = layout::is_folder_of_one(name);
        if is_part && !takes_texts {
            return;
        }
        let Ok((start, whole)) = peeked(reader) else { return };
        let start = Start::of(&start);
        if depth > DEPTH {
            let why = || format!("{name}: archives nested more than {DEPTH} levels deep are not read; unpack it");
            self.contents.refused.extend((!is_part && start.is_archive()).then(why));
        } else if start == Start::Text && takes_texts {
            self.text(name, whole);
        } else if !is_part
            && start.is_archive()
            && let Err(why) = self.any(name, whole, depth)
            && why != start::NO_ARCHIVE
        {
            self.contents.refused.push(format!("{name}: {why}"));
        }
    }

    /// The content of a file, in memory; of a log its end. An error where it breaks off.
    fn hold(&mut self, path: &str, reader: &mut dyn Read) -> io::Result<(Body, u64)> {
        if self.held > KEPT_BYTES {
            return Ok((Body::Refused(TOO_MUCH), 0));
        }
        let (body, read) = if names::is_log(path) {
            let (end, read) = tail(reader, LOG_KEPT)?;
            (Body::hold(end), read)
        } else {
            let mut packer = Packer::default();
            let read = io::copy(&mut reader.take(FILE_BYTES + 1), &mut packer)?;
            (if read > FILE_BYTES { Body::Refused(TOO_LARGE) } else { packer.into_body() }, read)
        };
        self.held += body.held() + path.len();
        Ok((body, read))
    }

    /// One file more. An archive with too many is refused whole.
    fn counted(&mut self) -> Result<(), String> {
        self.count += 1;
        if self.count > ENTRIES { Err(TOO_MANY_FILES.into()) } else { Ok(()) }
    }

    /// Whether more was unpacked than may be.
    fn is_over(&self) -> bool {
        self.unpacked.get() > UNPACKED_BYTES
    }

    fn bounded<R: Read>(&self, reader: R) -> Bounded<R> {
        Bounded { reader, unpacked: Rc::clone(&self.unpacked) }
    }
}

/// Kind of the errors that a limit causes: the file itself is fine.
const TOO_MANY: io::ErrorKind = io::ErrorKind::FileTooLarge;

/// Why the end of an archive is missing, and what helps.
fn lost(error: &io::Error) -> String {
    match error.kind() {
        TOO_MANY => error.to_string(),
        io::ErrorKind::UnexpectedEof => "the file is cut off, fetch it again".into(),
        _ => format!("the file is damaged or cut off, fetch it again ({error})"),
    }
}

/// A path within another; either may be empty.
pub(super) fn joined(name: &str, path: &str) -> String {
    let parts: Vec<&str> = [name, path].into_iter().filter(|part| !part.is_empty()).collect();
    parts.join("/")
}

/// A link may point to a directory, whose contents are then unknown.
fn put_link(tree: &mut Tree, path: String) {
    if !names::is_of_a_file(&path) {
        tree.damaged(format!("{}: {LINK}", path.escape_debug()));
    }
    tree.put(path, Body::Refused(LINK));
}

/// Ends with an error, not with a short read, where too much was unpacked.
struct Bounded<R> {
    reader: R,
    unpacked: Rc<Cell<u64>>,
}

impl<R: Read> Read for Bounded<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.reader.read(buffer)?;
        let all = self.unpacked.get() + read as u64;
        self.unpacked.set(all);
        if all > UNPACKED_BYTES { Err(io::Error::new(TOO_MANY, "it unpacks to more than 8 GiB")) } else { Ok(read) }
    }
}

#[cfg(test)]
mod tests;
