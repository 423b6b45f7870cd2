//! Where the watching is seen: a picture on a terminal, else lines for people or for programs.

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressFinish, ProgressStyle};
use jiff::Timestamp;
use serde::Serialize;

use super::full_name;
use crate::clean::{SENTENCE, clean};
use crate::cli::{Cli, Format};
use crate::commands::print_record;
use crate::facts::Cluster;
use crate::lang::Lang;
use crate::report::Document;
use crate::report::human::{Look, render};
use crate::screen::Screen;
use crate::watch::course::{Course, Leg};
use crate::watch::line::{Cause, Progress};
use crate::watch::picture::{Frame, change, found, picture};

/// A picture that is printed once may be as long as it likes.
const ALL: usize = usize::MAX;

pub(super) struct Show {
    screen: Screen,
    format: Format,
    lang: Lang,
    quiet: bool,
    /// Drawn again and again; none where lines are printed.
    bar: Option<ProgressBar>,
    cluster: Option<Cluster>,
    begun: Option<Timestamp>,
    lost: Option<Timestamp>,
    /// Of the window, when the picture was last drawn.
    size: Option<(usize, usize)>,
    /// The last root cause printed, which is still on screen.
    told: Option<Cause>,
}

impl Show {
    pub fn new(cli: &Cli, lang: Lang, screen: Screen) -> Self {
        let (format, quiet) = (cli.output.output, cli.output.quiet);
        let draws = format == Format::Human && !quiet && screen.draws();
        let bar = draws.then(|| {
            let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::stdout());
            if let Ok(style) = ProgressStyle::with_template("{msg}") {
                bar.set_style(style);
            }
            // Keep the progress visible after an interrupt.
            bar.with_finish(ProgressFinish::Abandon)
        });
        Self { screen, format, lang, quiet, bar, cluster: None, begun: None, lost: None, size: None, told: None }
    }

    fn prints_lines(&self) -> bool {
        self.bar.is_none() && self.format == Format::Human && !self.quiet
    }

    fn with_frame<T>(
        &self,
        cause: Option<&Cause>,
        now: Timestamp,
        height: usize,
        show: impl FnOnce(&Frame<'_>) -> T,
    ) -> T {
        let width = if self.bar.is_some() { self.screen.size().0 } else { self.screen.width };
        let name = full_name(self.cluster.as_ref());
        let name = clean(&name, SENTENCE);
        show(&Frame { name: &name, now, begun: self.begun, lost: self.lost, cause, lang: self.lang, width, height })
    }

    /// Prints an object for programs.
    fn object(&self, object: &impl Serialize) -> anyhow::Result<()> {
        print_record(&self.screen, self.format, object)
    }

    /// Tells what has changed.
    pub fn news(
        &mut self,
        news: &[Leg],
        cluster: Option<&Cluster>,
        cause: Option<&Cause>,
        now: Timestamp,
    ) -> anyhow::Result<()> {
        self.begun.get_or_insert(now);
        self.cluster = cluster.cloned();
        if matches!(self.format, Format::Json | Format::Yaml) {
            return news.iter().try_for_each(|leg| self.object(&Progress::new(leg, cluster, cause, now)));
        }
        if self.prints_lines() {
            let lines: String =
                self.with_frame(cause, now, ALL, |frame| news.iter().map(|leg| change(leg, frame)).collect());
            self.screen.show(&lines)?;
        }
        Ok(())
    }

    /// Draws the picture again, if there is one.
    pub fn picture(&mut self, course: &Course, cause: Option<&Cause>, now: Timestamp) {
        let Some(bar) = &self.bar else { return };
        let size = self.screen.size();
        if self.size.replace(size).is_some_and(|before| before != size) {
            bar.suspend(|| self.screen.clear());
        }
        // The last line is the cursor's.
        let height = size.1.saturating_sub(1);
        let text = self.with_frame(cause, now, height, |frame| picture(course, frame));
        bar.set_message(self.screen.fit(text.trim_end()));
        bar.tick();
    }

    /// Tells the root cause of what is stuck.
    pub fn cause(&self, course: &Course, cause: Option<&Cause>, now: Timestamp) -> anyhow::Result<()> {
        let (Some(cause), Some(leg)) = (cause, course.slow(now)) else { return Ok(()) };
        if matches!(self.format, Format::Json | Format::Yaml) {
            return self.object(&Progress::new(leg, self.cluster.as_ref(), Some(cause), now));
        }
        if self.prints_lines() {
            self.screen.show(&self.with_frame(Some(cause), now, ALL, |frame| found(cause, frame)))?;
        }
        Ok(())
    }

    /// Tells when the API server goes away, and when it is back.
    pub fn lost(&mut self, lost: Option<Timestamp>, now: Timestamp) -> anyhow::Result<()> {
        let changed = self.lost.is_some() != lost.is_some();
        self.lost = lost;
        if changed && self.bar.is_none() && !self.quiet {
            let time = now.strftime("%H:%M:%SZ");
            self.screen.complain(&match lost {
                Some(_) => format!("{time} lost the watch on the API server: retrying"),
                None => format!("{time} the watch on the API server is back"),
            });
        }
        Ok(())
    }

    /// Removes the picture.
    pub fn clear(&self) {
        self.bar.iter().for_each(ProgressBar::finish_and_clear);
    }

    /// Leaves the last picture where it is.
    pub fn end(&self, course: &Course, now: Timestamp, is_over: bool) -> anyhow::Result<()> {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
            let text = self.with_frame(None, now, ALL, |frame| picture(course, frame));
            self.screen.show(&text)?;
        } else if self.prints_lines() && !course.has_begun() && is_over {
            self.screen.show(&self.with_frame(None, now, ALL, |frame| picture(course, frame)))?;
        }
        Ok(())
    }

    /// The picture of what does not move.
    pub fn once(
        &mut self,
        course: &Course,
        cluster: Option<&Cluster>,
        cause: Option<&Cause>,
        now: Timestamp,
    ) -> anyhow::Result<()> {
        self.cluster = cluster.cloned();
        if matches!(self.format, Format::Json | Format::Yaml) {
            return course.legs.iter().try_for_each(|leg| self.object(&Progress::new(leg, cluster, cause, now)));
        }
        if !self.quiet {
            self.screen.show(&self.with_frame(cause, now, ALL, |frame| picture(course, frame)))?;
            self.told = cause.filter(|_| course.unfinished().next().is_some()).cloned();
        }
        Ok(())
    }

    /// Tells what is unfinished when the time is over.
    pub fn timeout(&self, course: &Course) {
        let names: Vec<String> = course.unfinished().map(|leg| leg.title().english()).collect();
        let unfinished = match names.is_empty() {
            true => String::new(),
            false => format!(", and this is unfinished: {}", names.join(", ")),
        };
        self.screen.complain(&format!("the time is over (--timeout){unfinished}"));
    }

    /// The final diagnosis: brief for humans, complete for programs.
    pub fn verdict(&self, document: &Document) -> anyhow::Result<()> {
        if matches!(self.format, Format::Json | Format::Yaml) {
            return self.object(document);
        }
        let look = Look { width: self.screen.width, verbose: false, quiet: true };
        for report in document.reports() {
            let mut text = render(report, look);
            let signs = report.vital_signs();
            if !self.quiet && !signs.is_empty() {
                text += &format!("  {signs}\n");
            }
            let cause = Cause::of(report).filter(|cause| !self.quiet && self.told.as_ref() != Some(cause));
            if let Some(Cause { code, summary, next, .. }) = cause {
                text += &format!("  {code} {summary}\n  {next}\n");
            }
            self.screen.show(&text)?;
        }
        Ok(())
    }
}
