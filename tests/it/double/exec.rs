//! Commands run in a container: besides what was recorded, those that change Ceph; and they take their time.

use std::sync::Arc;

use futures::future::join_all;
use rookdoctor_kube::serve::exec::{Command, Ran};

use super::{Double, Doubled};

/// Handles commands that are in no bundle; `None` for unknown ones.
pub(super) type Program = Arc<dyn Fn(&Command) -> Option<Ran> + Send + Sync>;

impl Double {
    /// Runs commands by this function, which may take its time.
    pub fn program(&self, program: impl Fn(&Command) -> Option<Ran> + Send + Sync + 'static) {
        *self.server.program.lock().unwrap() = Some(Arc::new(program));
    }
}

impl Doubled {
    pub(super) async fn run(&self, command: &Command) -> Result<Ran, String> {
        let several = command.several();
        let all = several.as_deref().unwrap_or(std::slice::from_ref(command));
        let mut ran = join_all(all.iter().map(|one| self.ran(one))).await;
        if ran.iter().flatten().any(|ran| ran.hung) {
            tokio::time::sleep(self.hang).await;
        }
        if several.is_some() {
            return Ok(Ran::of_several(&ran));
        }
        ran.pop().flatten().ok_or_else(|| self.server.unknown_command(command))
    }

    async fn ran(&self, command: &Command) -> Option<Ran> {
        let program = self.program.lock().unwrap().clone();
        if let Some(program) = program {
            let asked = command.clone();
            let ran = tokio::task::spawn_blocking(move || program(&asked)).await.unwrap();
            if ran.is_some() {
                return ran;
            }
        }
        let recorded = self.server.ran(command).await;
        if recorded.is_some() {
            return recorded;
        }
        let words = command.ceph()?;
        let sure = words.iter().any(|word| word == "--yes-i-really-mean-it");
        let words: Vec<&str> = words.iter().map(String::as_str).take_while(|word| !word.starts_with('-')).collect();
        self.ceph_change(command.cluster(), &words, sure, command.is_limited()).await
    }
}
