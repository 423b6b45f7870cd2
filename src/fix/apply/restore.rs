//! Ends the pauses of a plan that stops early.

use super::guards::harm;
use super::{Applying, Lease, News};
use crate::fix::journal::{Ended, Outcome, What};
use crate::fix::pause;

impl Applying<'_> {
    /// Takes the steps that end a pause, innermost first. They only restore the state before the plan, so its guards do not apply.
    pub(super) async fn restore(&self, stopped_at: usize, how: Option<&Ended>, lease: &mut Lease) {
        let steps = &self.begun.plan.steps;
        let mut pauses = pause::around(steps, stopped_at.max(self.from));
        // A write whose answer was lost may have been made.
        if stopped_at >= self.from && !matches!(how, Some(Ended::Refused { .. } | Ended::Interrupted { .. })) {
            pauses.extend(pause::end(steps, stopped_at).map(|end| stopped_at..end));
        }
        for pause in pauses.into_iter().rev() {
            let step = &steps[pause.end];
            (self.tell)(News::Step { at: pause.end, of: steps.len(), step });
            if let Some(harm) = harm(&self.live.fresh(), self.cluster, &step.act).await {
                (self.tell)(News::Note(&format!("did not {}, as {}", step.does.english(), harm.english())));
            } else if let Err(why) = self.end_pause(pause, lease).await {
                (self.tell)(News::Note(&format!(
                    "could not {}: {why}; run `kubectl rookdoctor fix undo {}`",
                    step.does.english(),
                    self.id
                )));
            }
        }
    }

    async fn end_pause(&self, pause: std::ops::Range<usize>, lease: &mut Lease) -> Result<(), String> {
        // Without the Lease, another process may be continuing this plan.
        lease.keep(self.live).await?;
        let steps = &self.begun.plan.steps;
        // A journal that cannot be written must not keep the cluster paused.
        let _ = self.write(What::Before { step: pause.end }).await;
        let Err(why) = self.change(&steps[pause.end].act, lease).await else {
            let _ = self.done(pause.end, Outcome::Done).await;
            return Ok(());
        };
        let _ = self.failed(pause.end, why.clone()).await;
        // The API server may refuse a new object, and still take the old one back.
        self.change(&steps[pause.start].act.inverse().ok_or(why)?, lease).await.map(drop)
    }
}
