//! Reads a tar entry by entry. What is packed is held compact; what is not stays where it is.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Seek, SeekFrom};
use std::sync::{Arc, Mutex};

use tar::EntryType;

use super::names::{inside, is_log, is_passed_over};
use super::{CHUNK, Located, Opener, TOO_LARGE, joined, lost, put_link};
use crate::facts::body::{Body, Disk};
use crate::facts::layout;
use crate::facts::tree::{FILE_BYTES, LOG_KEPT, Tree};

/// The tar block size, in bytes.
const BLOCK: u64 = 512;
const NAME_BYTES: u64 = 64 << 10;
const SPARSE: &str = "a sparse file, not read; pack it without --sparse";

impl Opener {
    /// An archive that can be read once only: what is in it is held. An error where nothing could be read.
    pub(super) fn tar(&mut self, name: &str, reader: Box<dyn BufRead + '_>, depth: usize) -> Result<(), String> {
        let mut reader = Counted { reader, read: 0 };
        let mut archive = tar::Archive::new(&mut reader);
        let mut walk = Walk::new(self, name, depth, None);
        let entries = archive.entries().map_err(|error| error.to_string())?;
        let is_whole = walk.all(entries)?;
        let (end, mut tree) = (walk.end, walk.tree);
        if is_whole {
            // The last checksum of what is packed is behind the end of the tar.
            ends(&mut tree, reader.read >= end + BLOCK, &mut reader);
        }
        self.contents.found.push(Located { name: name.to_owned(), tree });
        Ok(())
    }

    /// An archive on disk that is not packed: only where everything is in it is read.
    pub(super) fn tar_in_place(&mut self, name: &str, file: fs::File, depth: usize) -> Result<(), String> {
        let failed = |error: io::Error| error.to_string();
        let length = file.metadata().map_err(failed)?.len();
        let mut archive = tar::Archive::new(&file);
        let shared = Arc::new(Mutex::new(file.try_clone().map_err(failed)?));
        let mut walk = Walk::new(self, name, depth, Some((shared, length)));
        let entries = archive.entries_with_seek().map_err(failed)?;
        let is_whole = walk.all(entries)?;
        let (end, mut tree) = (walk.end, walk.tree);
        if is_whole {
            let mut rest = &file;
            rest.seek(SeekFrom::Start(end)).map_err(failed)?;
            ends(&mut tree, length >= end + BLOCK, &mut rest);
        }
        self.contents.found.push(Located { name: name.to_owned(), tree });
        Ok(())
    }
}

struct Walk<'o> {
    opener: &'o mut Opener,
    tree: Tree,
    /// Of the archive, within what was opened.
    name: &'o str,
    depth: usize,
    /// The archive and its length, where its files need not be held.
    archive: Option<(Arc<Mutex<fs::File>>, u64)>,
    /// Where the next entry begins.
    end: u64,
    /// The next entry's name, if too long for its header.
    long_name: Option<Vec<u8>>,
}

impl<'o> Walk<'o> {
    fn new(opener: &'o mut Opener, name: &'o str, depth: usize, archive: Option<(Arc<Mutex<fs::File>>, u64)>) -> Self {
        Self { opener, tree: Tree::default(), name, depth, archive, end: 0, long_name: None }
    }

    /// Whether all was read. A failure at the very first, or too many files, is an error; a later failure cuts the tree.
    fn all<R: Read>(&mut self, entries: tar::Entries<'_, R>) -> Result<bool, String> {
        // Raw entries, because the library would read a long name of any length into memory.
        for (count, entry) in entries.raw(true).enumerate() {
            let step = match entry {
                Err(error) if count == 0 => return Err(error.to_string()),
                Err(error) => Err(error),
                Ok(mut entry) => {
                    self.opener.counted()?;
                    self.entry(&mut entry)
                }
            };
            if let Err(error) = step {
                self.tree.cut_off(lost(&error));
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn entry<R: Read>(&mut self, entry: &mut tar::Entry<'_, R>) -> io::Result<()> {
        let blocks = entry.size().div_ceil(BLOCK);
        let end = blocks.checked_mul(BLOCK).and_then(|size| entry.raw_file_position().checked_add(size));
        self.end = end.ok_or_else(|| io::Error::other("an entry without end"))?;
        match entry.header().entry_type() {
            EntryType::GNULongName => self.long_name = Some(small(entry)?),
            EntryType::XHeader => self.long_name = pax_path(&small(entry)?),
            EntryType::GNULongLink | EntryType::XGlobalHeader => {}
            // A tool that has repacked it lost its place here.
            EntryType::Directory if !entry.size().is_multiple_of(BLOCK) => {
                return Err(io::Error::other("a directory has content"));
            }
            EntryType::Directory => self.long_name = None,
            kind => self.file(entry, kind)?,
        }
        match &self.archive {
            Some((_, length)) if self.end > *length => Err(io::ErrorKind::UnexpectedEof.into()),
            _ => Ok(()),
        }
    }

    fn file<R: Read>(&mut self, entry: &mut tar::Entry<'_, R>, kind: EntryType) -> io::Result<()> {
        let name = self.long_name.take().unwrap_or_else(|| entry.path_bytes().into_owned());
        let Some(path) = inside(&name) else {
            self.tree.damaged(leads_out(&name));
            return Ok(());
        };
        if is_passed_over(&path) {
            return Ok(());
        }
        let is_regular = matches!(kind, EntryType::Regular | EntryType::Continuous);
        if !layout::is_wanted(&path) {
            if is_regular {
                let reader = BufReader::with_capacity(CHUNK, entry);
                let takes_texts = self.opener.takes_texts(&self.tree);
                self.opener.within(&joined(self.name, &path), Box::new(reader), self.depth + 1, takes_texts);
            }
            return Ok(());
        }
        let body = match kind {
            EntryType::GNUSparse => Body::Refused(SPARSE),
            _ if !is_regular => {
                put_link(&mut self.tree, path);
                return Ok(());
            }
            _ if entry.size() > FILE_BYTES && !is_log(&path) => Body::Refused(TOO_LARGE),
            // A truncated entry counts as absent: its gaps are unknown.
            _ => self.body(&path, entry)?,
        };
        self.tree.put(path, body);
        Ok(())
    }

    fn body<R: Read>(&mut self, path: &str, entry: &mut tar::Entry<'_, R>) -> io::Result<Body> {
        let (at, size) = (entry.raw_file_position(), entry.size());
        if let Some((archive, length)) = &self.archive {
            if at + size > *length {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
            let kept = if is_log(path) { size.min(LOG_KEPT as u64) } else { size };
            let disk = Disk::Archive(Arc::clone(archive));
            return Ok(Body::OnDisk { disk, at: at + size - kept, size: kept as usize });
        }
        let (body, read) = self.opener.hold(path, entry)?;
        let is_whole = read == size || matches!(body, Body::Refused(_));
        if is_whole { Ok(body) } else { Err(io::ErrorKind::UnexpectedEof.into()) }
    }
}

/// Message for a file whose path escapes the root.
pub(super) fn leads_out(name: &[u8]) -> String {
    let name: String = String::from_utf8_lossy(name).chars().take(200).collect();
    format!("{}: a path that leads out of the archive or is none, not read", name.escape_debug())
}

/// Looks at what follows the last entry: the mark of the end, and then nothing.
fn ends(tree: &mut Tree, is_marked: bool, rest: &mut impl Read) {
    if !is_marked {
        return tree.cut_off(lost(&io::ErrorKind::UnexpectedEof.into()));
    }
    let mut chunk = [0; CHUNK];
    loop {
        match rest.read(&mut chunk) {
            Ok(0) => return,
            Ok(read) if chunk[..read].iter().all(|byte| *byte == 0) => {}
            Ok(_) => return tree.damaged("there is more behind the end of the archive, not read".into()),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return tree.cut_off(lost(&error)),
        }
    }
}

/// Counts what is read.
struct Counted<R> {
    reader: R,
    read: u64,
}

impl<R: Read> Read for Counted<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.reader.read(buffer)?;
        self.read += read as u64;
        Ok(read)
    }
}

/// A name or header that precedes an entry.
fn small(entry: &mut impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    entry.take(NAME_BYTES).read_to_end(&mut bytes)?;
    Ok(bytes)
}

fn pax_path(header: &[u8]) -> Option<Vec<u8>> {
    let mut fields = tar::PaxExtensions::new(header).flatten();
    fields.find(|field| field.key_bytes() == b"path").map(|field| field.value_bytes().to_vec())
}
