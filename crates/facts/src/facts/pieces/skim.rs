//! Reads a long text that is no known output, such as a journal: lines that differ only in their numbers are judged once.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hasher};

/// Forms of lines that are remembered, and faults that are kept.
const SHAPES: usize = 200_000;
const FAULTS: usize = 2000;

#[derive(Default)]
pub(super) struct Skim {
    /// For a line that states a fault, the number of the last one like it.
    shapes: HashMap<u64, Option<usize>>,
}

impl Skim {
    pub fn add(&mut self, line: &str, number: usize, states_fault: impl FnOnce() -> bool) {
        if self.shapes.len() >= SHAPES {
            let oldest = self.faults().last().copied();
            self.shapes.retain(|_, last| last.is_some() && *last >= oldest);
        }
        if let Some(last) = self.shapes.entry(shape(line)).or_insert_with(|| states_fault().then_some(number)) {
            *last = number;
        }
    }

    /// The last line of each fault, the newest first.
    pub fn faults(&self) -> Vec<usize> {
        let mut numbers = Vec::from_iter(self.shapes.values().flatten().copied());
        numbers.sort_unstable_by(|one, other| other.cmp(one));
        numbers.truncate(FAULTS);
        numbers
    }
}

/// Equal for lines that differ only in words with a digit. An error number counts, and so does the 0 of `failed=0`.
pub(super) fn shape(line: &str) -> u64 {
    const CODES: [&[u8]; 9] = [b"result", b"error", b"errno", b"err", b"ret", b"r", b"rc", b"code", b"status"];
    let (mut hasher, mut before) = (DefaultHasher::new(), &b""[..]);
    for word in line.as_bytes().split(|it| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty()) {
        if word == b"0" || !word.iter().any(u8::is_ascii_digit) || (word.len() <= 3 && CODES.contains(&before)) {
            hasher.write(word);
        }
        before = word;
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn like_lines_are_judged_once_and_the_last_is_kept() {
        let (mut skim, mut judged) = (Skim::default(), 0);
        let lines =
            ["10:01 job a1 failed=2", "10:02 job b2 failed=0", "10:03 job c3 failed=7", "10:04 job d4 failed=0"];
        for (number, line) in lines.into_iter().enumerate() {
            skim.add(line, number, || {
                judged += 1;
                !line.ends_with("=0")
            });
        }
        assert_eq!((judged, skim.faults()), (2, vec![2]));
        assert_ne!(shape("rbd0: write result -108"), shape("rbd0: write result -5"));
    }
}
