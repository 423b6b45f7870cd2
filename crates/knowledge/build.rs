//! Parses the YAML files in `facts` and writes the index that the program embeds, so that it parses no YAML at start-up.
//! The index and the translations are compressed.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs, io};

// The program reads parts of an entry that the index has no use for.
#[allow(dead_code)]
#[path = "src/knowledge/files.rs"]
mod files;

const DIRECTORY: &str = "facts";
const CHINESE: &str = "src/lang/zh";

// Cargo reads its instructions from standard output, and shows standard error if the script fails.
#[allow(clippy::print_stdout, clippy::print_stderr)]
fn main() -> ExitCode {
    println!("cargo::rerun-if-changed={DIRECTORY}");
    println!("cargo::rerun-if-changed={CHINESE}");
    match write_index().and_then(|()| write_catalogue()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

/// One line per entry: list, id, anchor and JSON, separated by tabs. `src/knowledge/index.rs` reads it.
fn write_index() -> Result<(), Box<dyn Error>> {
    let mut index = String::new();
    for entry in files::read(Path::new(DIRECTORY))? {
        writeln!(index, "{}\t{}\t{}\t{}", entry.list, entry.id, entry.anchor(), entry.value)?;
    }
    write_compressed("knowledge.tsv.lz4", &index)
}

/// The `.po` files, separated by NUL. `src/lang/catalogue.rs` reads them.
fn write_catalogue() -> Result<(), Box<dyn Error>> {
    let mut paths = fs::read_dir(CHINESE)?.map(|it| Ok(it?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|it| it.extension().is_some_and(|it| it == "po"));
    paths.sort();
    write_compressed("zh.po.lz4", &paths.iter().map(fs::read_to_string).collect::<io::Result<Vec<_>>>()?.join("\0"))
}

fn write_compressed(name: &str, text: &str) -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    fs::write(out.join(name), lz4_flex::compress_prepend_size(text.as_bytes()))?;
    Ok(())
}
