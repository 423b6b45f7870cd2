//! Reads a zip by the directory at its end, without which nothing in it is known to be whole.

use std::io::{self, BufReader, Read, Seek};

use deflate64::Deflate64Decoder;
use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ReaderAt, ZipArchive, ZipFileHeaderRecord};

use super::names::{inside, is_passed_over};
use super::start::Packing;
use super::tarball::leads_out;
use super::{CHUNK, Located, Opener, joined, lost, put_link};
use crate::facts::body::Body;
use crate::facts::layout;
use crate::facts::tree::Tree;

const CUT: &str = "it is a zip archive that has lost its end: fetch it again";
const ENCRYPTED: &str = "needs a password, not read; unpack the archive and specify the directory";
const PACKED: &str = "unsupported compression, not read; unpack the archive and specify the directory";
const DAMAGED: &str = "damaged in the archive, not read";

impl Opener {
    pub(super) fn zip(&mut self, name: &str, reader: impl Read + Seek, depth: usize) -> Result<(), String> {
        let mut buffer = vec![0; rawzip::RECOMMENDED_BUFFER_SIZE];
        let archive = ZipArchive::from_seekable(reader, &mut buffer).map_err(|_| CUT)?;
        let mut tree = Tree::default();
        let mut entries = archive.entries(&mut buffer);
        loop {
            let step = match entries.next_entry() {
                Ok(Some(entry)) => {
                    self.counted()?;
                    self.entry(&archive, &entry, name, depth, &mut tree)
                }
                Ok(None) => break,
                Err(error) => Err(io::Error::other(error)),
            };
            if let Err(error) = step {
                tree.cut_off(lost(&error));
                break;
            }
        }
        self.contents.found.push(Located { name: name.to_owned(), tree });
        Ok(())
    }

    /// One file. An error only where nothing after it may be read either.
    fn entry(
        &mut self,
        archive: &ZipArchive<impl ReaderAt>,
        entry: &ZipFileHeaderRecord<'_>,
        name: &str,
        depth: usize,
        tree: &mut Tree,
    ) -> io::Result<()> {
        let raw = entry.file_path();
        let Some(path) = path(raw.as_bytes()) else {
            tree.damaged(leads_out(raw.as_bytes()));
            return Ok(());
        };
        if entry.is_dir() || path.is_empty() || is_passed_over(&path) {
            return Ok(());
        }
        let is_wanted = layout::is_wanted(&path);
        if entry.mode().is_symlink() {
            if is_wanted {
                put_link(tree, path);
            }
            return Ok(());
        }
        let found = archive.get_entry(entry.wayfinder()).map_err(io::Error::other)?;
        let packed = BufReader::with_capacity(CHUNK, found.reader());
        let unpacked: io::Result<Box<dyn Read + '_>> = match entry.compression_method() {
            _ if entry.flags().is_encrypted() => Err(io::Error::other(ENCRYPTED)),
            CompressionMethod::STORE => Ok(Box::new(packed)),
            CompressionMethod::DEFLATE => Ok(Box::new(DeflateDecoder::new(packed))),
            // Windows Explorer uses this for large files.
            CompressionMethod::DEFLATE64 => Ok(Box::new(Deflate64Decoder::with_buffer(packed))),
            CompressionMethod::BZIP2 => Packing::Bzip2.unpacked(Box::new(packed)),
            CompressionMethod::ZSTD => Packing::Zstd.unpacked(Box::new(packed)),
            CompressionMethod::XZ => Packing::Xz.unpacked(Box::new(packed)),
            _ => Err(io::Error::other(PACKED)),
        };
        let mut unpacked = match unpacked {
            Ok(unpacked) => self.bounded(found.verifying_reader(unpacked)),
            Err(error) => {
                let why = [ENCRYPTED, PACKED].into_iter().find(|why| error.to_string() == *why).unwrap_or(DAMAGED);
                match is_wanted {
                    true => tree.put(path, Body::Refused(why)),
                    false => self.contents.refused.push(format!("{path}: {why}")),
                }
                return Ok(());
            }
        };
        if !is_wanted {
            let (reader, takes_texts) = (BufReader::with_capacity(CHUNK, unpacked), self.takes_texts(tree));
            self.within(&joined(name, &path), Box::new(reader), depth + 1, takes_texts);
            return Ok(());
        }
        let body = match self.hold(&path, &mut unpacked) {
            Ok((body, _)) => body,
            Err(error) if self.is_over() => return Err(error),
            Err(_) => Body::Refused(DAMAGED),
        };
        tree.put(path, body);
        Ok(())
    }
}

/// The path within, empty for the root itself. Some programs of Windows write it with backslashes.
fn path(name: &[u8]) -> Option<String> {
    let slashed: Vec<u8> = name.iter().map(|byte| if *byte == b'\\' { b'/' } else { *byte }).collect();
    if slashed.iter().all(|byte| matches!(byte, b'/' | b'.')) && !slashed.starts_with(b"..") {
        return Some(String::new());
    }
    inside(&slashed)
}
