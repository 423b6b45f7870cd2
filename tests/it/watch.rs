//! `watch`: stages and changes of bundles that are changed step by step, and the program against the fake API server.

#[path = "watch/live.rs"]
mod live;
#[path = "watch/stages.rs"]
mod stages;
#[path = "watch/worlds.rs"]
mod worlds;
