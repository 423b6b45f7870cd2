//! Translations of each text: files in gettext format, loaded when the first text is shown.

use std::collections::HashMap;
use std::sync::LazyLock;

use polib::message::MessageView;
use polib::po_file::parse_from_reader;

use super::Lang;

static CATALOGUE: LazyLock<HashMap<String, String>> =
    LazyLock::new(|| crate::embedded::chinese().split('\0').flat_map(read).collect());

/// The text in this language; nothing if the text is English there, too.
pub fn translation(lang: Lang, text: &str) -> Option<&'static str> {
    match lang {
        Lang::English => None,
        Lang::Chinese => CATALOGUE.get(text).map(String::as_str),
    }
}

/// All texts that have a translation, with it.
pub fn all(lang: Lang) -> Vec<(&'static str, &'static str)> {
    match lang {
        Lang::English => Vec::new(),
        Lang::Chinese => CATALOGUE.iter().map(|(text, told)| (text.as_str(), told.as_str())).collect(),
    }
}

/// Skips unfinished translations, as gettext does.
fn read(file: &str) -> Vec<(String, String)> {
    // The files are part of the program; a test reads each.
    let Ok(catalogue) = parse_from_reader(file.as_bytes()) else { return Vec::new() };
    let done = catalogue.messages().filter(|message| message.is_translated() && !message.is_fuzzy());
    let pair = |message: &dyn MessageView| Some((message.msgid().to_owned(), message.msgstr().ok()?.to_owned()));
    done.filter_map(pair).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_can_be_read() {
        for file in crate::embedded::chinese().split('\0') {
            let catalogue =
                parse_from_reader(file.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{}", &file[..80]));
            assert!(!catalogue.is_empty());
        }
    }
}
