//! Interprets pasted messages when too little was pasted for a check.

use crate::check::Source;
use crate::facts::Cluster;
use crate::facts::pieces::Said;
use crate::knowledge::{self, Versions, Words};
use crate::lang::Text;
use crate::log_lines::is_fault;

/// Words that are known to mean a fault.
pub struct Clue {
    /// The id of its fact.
    pub id: &'static str,
    pub from: String,
    pub words: String,
    pub means: Text,
    pub cure: Text,
}

const CLUES: usize = 3;

/// The most informative messages, one per meaning.
pub fn clues(said: &[Said], cluster: Option<&Cluster>) -> Vec<Clue> {
    let mut surroundings = Words::new();
    if let Some(cluster) = cluster {
        let known = [("ns", &cluster.ns), ("operator_ns", &cluster.operator_ns), ("cluster", &cluster.name)];
        surroundings.extend(known.map(|(name, word)| (name.to_owned(), word.clone())));
    }
    let mut found = Vec::new();
    for Said { from, words } in said {
        let source = Source::parse(from);
        let is_quiet = source.is_log() && !is_fault(words);
        if is_quiet || knowledge::all().is_normal(words) {
            continue;
        }
        // Without a cluster nothing decides between several causes.
        let meanings = match source.is_anonymous() {
            true => knowledge::all().meanings_of_unknown_program(words, &Versions::new()),
            false => knowledge::all().meanings(words, &source.names(), &Versions::new()),
        };
        let Some(meaning) = meanings.into_iter().find(|it| it.message.conditions.is_empty()) else { continue };
        let is_reported = found.iter().any(|(_, seen, _): &(_, &str, _)| *seen == meaning.message.seen);
        if meaning.message.weak || is_reported {
            continue;
        }
        let mut fill = surroundings.clone();
        fill.extend(meaning.words.clone());
        let (means, fix) = (meaning.message.means.text(&fill), meaning.message.cure.text(&fill));
        let clue = Clue { id: &meaning.message.id, from: from.clone(), words: words.clone(), means, cure: fix };
        found.push((meaning.weight(), meaning.message.seen.as_str(), clue));
    }
    // The sort is stable: of equals the newest comes first.
    found.sort_by_key(|(weight, ..)| std::cmp::Reverse(*weight));
    found.into_iter().take(CLUES).map(|(.., clue)| clue).collect()
}
