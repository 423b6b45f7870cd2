//! The key `q`, which ends a live view.

#[cfg(unix)]
pub(super) use unix::quit;

#[cfg(not(unix))]
pub(super) async fn quit() {
    std::future::pending().await
}

#[cfg(unix)]
mod unix {
    use std::io::{IsTerminal, Read, stdin, stdout};

    use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcgetpgrp, tcsetattr};

    /// Restores the terminal when it is dropped.
    struct Unbuffered(Termios);

    impl Unbuffered {
        /// `None` unless this process is the foreground job: one in the background would be stopped.
        fn new() -> Option<Self> {
            let is_foreground =
                u32::try_from(tcgetpgrp(stdin()).ok()?.as_raw_nonzero().get()) == Ok(std::process::id());
            let before = tcgetattr(stdin()).ok().filter(|_| is_foreground && stdout().is_terminal())?;
            let mut now = before.clone();
            // An echo would move the cursor away from the picture.
            now.local_modes.remove(LocalModes::ICANON | LocalModes::ECHO);
            tcsetattr(stdin(), OptionalActions::Now, &now).ok().map(|()| Self(before))
        }
    }

    impl Drop for Unbuffered {
        fn drop(&mut self) {
            let _ = tcsetattr(stdin(), OptionalActions::Now, &self.0);
        }
    }

    /// Waits for it; forever without a terminal.
    pub(in crate::commands) async fn quit() {
        let terminal = Unbuffered::new();
        let read = || stdin().lock().bytes().map_while(Result::ok).any(|key| key == b'q');
        if terminal.is_none() || !tokio::task::spawn_blocking(read).await.unwrap_or(false) {
            std::future::pending().await
        }
    }
}
