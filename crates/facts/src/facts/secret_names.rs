//! The names of Secrets. They come from the API server's table, which has neither values nor annotations.

use jiff::SignedDuration;
use serde::{Deserialize, Serialize};

use super::places::file_name;
use super::tables::{self, Cells, FromRow};
use super::{Fact, Facts, Gap, Select, Table, Why};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SecretName {
    pub name: String,
    /// As the API server prints it.
    pub age: String,
}

impl SecretName {
    pub fn is_younger(&self, than: SignedDuration) -> bool {
        tables::is_within(&self.age, than)
    }
}

impl FromRow for SecretName {
    fn from_row(row: &Cells<'_>) -> Result<Self, String> {
        Ok(Self { name: row.text("Name")?, age: row.text("Age")? })
    }
}

/// The answer to [`Fact::SecretNames`].
pub fn answer(table: &Table) -> Result<Vec<u8>, Why> {
    let names = tables::rows::<SecretName>(table).map_err(Why::Malformed)?;
    serde_json::to_vec(&names).map_err(|error| Why::Malformed(error.to_string()))
}

/// The file of that answer in a bundle.
pub fn path(ns: &str, select: &Select) -> String {
    format!("rookdoctor/names/{ns}/{}.json", file_name(&[&*select.label, &*select.field].concat()))
}

impl<'s> Facts<'s> {
    pub fn secret_names(&self, ns: &str, select: Select) -> Result<&'s [SecretName], Gap> {
        self.get::<Vec<SecretName>>(Fact::SecretNames { ns: ns.to_owned(), select }).map(Vec::as_slice)
    }
}
