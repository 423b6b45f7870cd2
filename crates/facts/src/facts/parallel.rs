//! The same work on many things, shared among the processors.

use std::num::NonZero;
use std::panic::resume_unwind;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::{available_parallelism, scope};

/// Fewer things than this are not worth a thread.
const SHARE: usize = 256;

/// Runs the work on each chunk of the items, preserving order.
pub(super) fn map<T: Sync, R: Send>(items: &[T], work: impl Fn(&[T]) -> Vec<R> + Sync) -> Vec<R> {
    let threads = available_parallelism().map_or(1, NonZero::get);
    let share = items.len().div_ceil(threads).max(SHARE);
    let shares: Vec<&[T]> = items.chunks(share).collect();
    each(&shares, |share| work(share)).into_iter().flatten().collect()
}

/// Runs the work on each item, preserving order. An idle worker takes the next item.
pub(crate) fn each<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let threads = available_parallelism().map_or(1, NonZero::get).min(items.len());
    if threads < 2 {
        return items.iter().map(work).collect();
    }
    let next = AtomicUsize::new(0);
    let take = || {
        let at = || next.fetch_add(1, Ordering::Relaxed);
        std::iter::repeat_with(at).map_while(|at| Some((at, work(items.get(at)?)))).collect::<Vec<_>>()
    };
    let mut made = scope(|scope| {
        let others: Vec<_> = (1..threads).map(|_| scope.spawn(take)).collect();
        let mut made = take();
        made.extend(others.into_iter().flat_map(|one| one.join().unwrap_or_else(|panic| resume_unwind(panic))));
        made
    });
    made.sort_unstable_by_key(|(at, _)| *at);
    made.into_iter().map(|(_, made)| made).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_are_worked_on_once_and_stay_in_order() {
        for many in [0, 1, SHARE, 10 * SHARE + 7] {
            let items: Vec<usize> = (0..many).collect();
            assert_eq!(
                map(&items, |share| share.iter().map(|item| item * 2).collect()),
                items.iter().map(|it| it * 2).collect::<Vec<_>>()
            );
            assert_eq!(each(&items, |it| it * 2), items.iter().map(|it| it * 2).collect::<Vec<_>>());
        }
    }
}
