//! What the earlier commits leave open of the library at commit 53c01b3d, listed from that commit's rustdoc JSON. It includes
//! `rookdoctor_knowledge::{hazard, operation, procedure, shell}` and `rookdoctor_engine::hazards`.

use super::*;

#[rustfmt::skip]
mod calls;
#[rustfmt::skip]
mod paths;
#[rustfmt::skip]
mod types;

/// Functions with a type parameter, each for one type, and what an alias stands for.
async fn by_hand(facts: &facts::Facts<'_>, read: fn() -> Result<u8, facts::Gap>) {
    use facts::tables::PodRow;
    use objects::kube::Pod;
    use rookdoctor_knowledge::hazard::{Current, Replaced};

    let _: Current = any::<&dyn Fn(Replaced<'_>) -> Option<Value>>();
    let _: check::ObjectRef = check::ObjectRef::of::<Pod>(any::<&objects::kube::Meta>());
    let _: Result<&[Pod], facts::Gap> = facts.list(any::<Option<&str>>(), any::<facts::Select>());
    let _: Result<Option<&Pod>, facts::Gap> = facts.object(any::<&str>(), any::<&str>());
    let _: Result<u8, facts::Gap> = facts.as_recorded(|_: &facts::Facts| read());
    let _: Vec<u8> = facts.in_parallel(any::<&[u8]>(), |_: &facts::Facts, it: &u8| *it);
    let _: Vec<&Pod> = facts.at_hand();
    let _: Result<(u8, u8), facts::Gap> = facts::both(read(), read());
    let _: Option<u8> = facts::known(any::<Result<u8, facts::Unknown>>(), any::<&mut Vec<facts::Unknown>>());
    let _: Result<Option<u8>, facts::Gap> = facts::optional(read());
    let _: Result<Vec<PodRow>, String> = facts::tables::rows(any());
    let _: check::Text = lang::cause(any::<&check::Text>());
    let _: lang::Listed = lang::clauses(any::<Vec<check::Text>>());
    let _: lang::Listed = lang::listed(any::<Vec<check::Text>>());
    let _: anyhow::Result<String> = report::json::json(any::<&Value>());
    let _: anyhow::Result<String> = report::json::yaml(any::<&Value>());
    let _: serve::answer::Answer = serve::answer::Answer::json(any::<&Value>());
    let _: Result<u8, ()> = any::<&serve::Server>().change(|_: &serve::state::State| Ok((0, None)));
    let _: Result<Result<u8, facts::Unknown>, facts::Gap> = facts::Settled::settled(read());
    let _: Result<PodRow, String> = facts::tables::FromRow::from_row(any::<&facts::tables::Cells>());
    let _: Result<facts::Each<u8, u8>, facts::Gap> = facts.each(any::<Vec<u8>>(), |_: &facts::Facts, _: &u8| read());
    let (source, question) = (any::<&dyn facts::Source>(), |_: &facts::Facts| read());
    let _: Result<u8, facts::Gap> = diagnosis::ask(source, any::<&facts::Cluster>(), any::<Duration>(), question).await;
    let _: Vec<(Option<facts::Cluster>, Result<u8, facts::Gap>)> =
        diagnosis::ask_each(source, any::<&diagnosis::Scope>(), question).await;
    let _: axum::response::Response =
        serve::exec::upgrade(any::<&mut http::request::Parts>(), any::<&serve::Asked>(), async { any() }).await;
}
