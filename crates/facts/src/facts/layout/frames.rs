//! The frames that `kubectl cluster-info dump` puts around the log of each container.

use std::io::{self, BufRead, Read};

use super::LOG_KEPT;
use crate::facts::places::log_path;

/// One container's log, or as much of its end as is read.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Frame {
    pub ns: String,
    pub pod: String,
    pub container: String,
    pub log: Vec<u8>,
    /// Whether its end was there.
    pub is_whole: bool,
}

/// Errors that kubectl writes when it cannot fetch a log.
const FAILED: [&[u8]; 2] = [b"Create log request error: ", b"Request log error: "];
/// A line is read in pieces of this many bytes, as it may have no end.
const PIECE: u64 = 64 << 10;

impl Frame {
    /// Whether there is a log, and not the reason why there is none.
    pub fn is_log(&self) -> bool {
        let is_one_line = || self.log.iter().filter(|&&byte| byte == b'\n').count() <= 1;
        !FAILED.iter().any(|failed| self.log.starts_with(failed) && is_one_line())
    }

    /// The log's path in our layout. A name with a slash, or just a dot, is invalid.
    pub fn place(&self) -> Option<String> {
        let is_name = |name: &str| !name.is_empty() && !name.contains('/') && name != "." && name != "..";
        let Self { ns, pod, container, .. } = self;
        [ns, pod, container]
            .iter()
            .all(|name| is_name(name))
            .then(|| format!("{}/current.log", log_path(ns, pod, container)))
    }
}

/// The next line, or a piece of a long one; empty at the end.
pub(super) fn line(reader: &mut dyn BufRead, into: &mut Vec<u8>) -> io::Result<usize> {
    reader.take(PIECE).read_until(b'\n', into)
}

/// The frame that this line begins, read to the line that ends it. The log before that may end without a newline.
pub(super) fn frame(first: &[u8], reader: &mut dyn BufRead) -> io::Result<Option<Frame>> {
    let of = std::str::from_utf8(first).ok().map(str::trim_end);
    let of = of.and_then(|of| of.strip_prefix("==== START logs for ")?.strip_suffix(" ===="));
    let parts = of.and_then(|of| {
        let (container, pod) = of.strip_prefix("container ")?.split_once(" of pod ")?;
        let (ns, pod) = pod.split_once('/')?;
        Some([ns, pod, container].map(str::to_owned))
    });
    let (Some(of), Some([ns, pod, container])) = (of, parts) else { return Ok(None) };
    let last = format!("==== END logs for {of} ====");
    let mut frame = Frame { ns, pod, container, log: Vec::new(), is_whole: false };
    let log = &mut frame.log;
    while line(reader, log)? > 0 {
        if let Some(rest) = log.trim_ascii_end().strip_suffix(last.as_bytes()) {
            log.truncate(rest.len());
            frame.is_whole = true;
            break;
        }
        if log.len() > 2 * LOG_KEPT {
            log.drain(..log.len() - LOG_KEPT);
        }
    }
    log.drain(..log.len().saturating_sub(LOG_KEPT));
    Ok(Some(frame))
}

/// All frames in a text. Lines between them are skipped.
pub(super) fn frames(mut text: &[u8]) -> io::Result<Vec<Frame>> {
    let (mut frames, mut first) = (Vec::new(), Vec::new());
    while line(&mut text, &mut first)? > 0 {
        frames.extend(frame(&first, &mut text)?);
        first.clear();
    }
    Ok(frames)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_container_has_its_frame() {
        let text =
            b"==== START logs for container a of pod n/p ====\none\n==== START logs for container x of pod n/q ====\n\
            ==== END logs for container a of pod n/p ====\n\
            ==== START logs for container b of pod n/p ====\nRequest log error: container b is waiting\n\
            ==== END logs for container b of pod n/p ====\n\
            ==== START logs for container c of pod n/p ====\nno newline==== END logs for container c of pod n/p ====\n\
            ==== START logs for container d of pod n/p ====\ncut off";
        let read = frames(text).unwrap();
        let of: Vec<(&str, bool)> = read.iter().map(|frame| (frame.container.as_str(), frame.is_log())).collect();
        assert_eq!(of, [("a", true), ("b", false), ("c", true), ("d", true)]);
        assert_eq!(read[0].log, b"one\n==== START logs for container x of pod n/q ====\n");
        assert_eq!((&read[2].log[..], read[2].is_whole), (&b"no newline"[..], true));
        assert_eq!((&read[3].log[..], read[3].is_whole), (&b"cut off"[..], false));
        assert_eq!(read[0].place().unwrap(), "namespaces/n/pods/p/a/a/logs/current.log");
    }

    #[test]
    fn a_frame_that_leads_out_has_no_place() {
        for of in ["a of pod ../p", "a of pod n/../../x", ".. of pod n/p", "a of pod n/"] {
            let text = format!("==== START logs for container {of} ====\nx\n");
            assert!(frames(text.as_bytes()).unwrap().iter().all(|frame| frame.place().is_none()), "{of}");
        }
        assert_eq!(frames(b"==== START logs for nothing ====").unwrap(), []);
    }
}
