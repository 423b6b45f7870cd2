//! The one integration binary: scenarios, the registry, properties, the command line and the API double.

// A test that cannot go on says where by panicking.
#![allow(clippy::unwrap_used, clippy::expect_used)]

#[macro_use]
mod programs;

mod actions;
mod advice;
mod agents;
mod alerts;
mod anonymous;
mod api;
mod capture;
mod ceph_report;
mod ceph_upgrades;
mod cli;
mod compatibility;
mod completion;
mod connecting;
mod contexts;
mod cost;
#[cfg(unix)]
mod credentials;
mod declared;
mod degraded;
mod destructive;
mod diff;
mod double;
mod engine;
mod exec_timeouts;
mod fake_api_writes;
mod fixes;
mod foreign;
mod formats;
mod fragments;
mod gateway_host;
mod gateway_port;
mod gitops;
mod guard;
mod hazards;
mod hostile;
mod impact;
#[cfg(target_os = "linux")]
mod inspection_scripts;
mod inspections;
mod knowledge;
mod languages;
mod lease;
mod library;
mod lifecycle;
mod live;
mod logs;
mod manifests;
#[cfg(unix)]
mod manual;
mod masked;
mod monitoring;
mod movement;
mod order;
mod outputs;
mod overviews;
mod pasted;
mod preconditions;
mod preflight;
mod probe;
mod properties;
mod publish;
mod rbac;
mod readiness;
mod reading;
mod real;
mod redaction;
mod references;
mod registry;
mod release;
mod resources;
mod rollback;
mod routes;
mod routine;
mod saved;
mod scenarios;
mod screens;
mod secret_fixtures;
mod serve;
mod size;
mod stuck;
mod suite;
mod support;
mod suppress;
mod tailored;
mod talos;
mod targets;
mod tickets;
mod ticks;
mod timeline;
mod tls;
mod top;
mod trace;
mod verdicts;
mod waiting;
mod watch;
mod why;
mod why_alert;
mod work;
mod workloads;

/// As the program has it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
