//! `manifests`: what a cluster needs to diagnose itself on a schedule.

use std::path::Path;

use super::print;
use super::rbac::found::{self, Found};
use super::rbac::{comment, without};
use crate::cli::{Cli, Format, Manifests, NO_LIMIT};
use crate::exit::{Exit, Failed};
use crate::guard::allowed;
use crate::manifests::alerts::prometheus_rule;
use crate::manifests::dashboard::dashboard;
use crate::manifests::guard::{self, Guarded};
use crate::manifests::{Manifest, Textfile, Wanted, kustomize, objects};
use crate::publish::is_name;
use crate::rbac::manifests::list;
use crate::rbac::{Places, Reach, Role};
use crate::report::json;
use crate::screen::Screen;

/// Where Rook is installed unless someone chose otherwise.
const ROOK: &str = "rook-ceph";

pub(super) fn run(cli: &Cli, flags: &Manifests, screen: &Screen) -> Result<Exit, Failed> {
    // Report command-line errors before looking for a cluster.
    checked(cli, flags).map_err(|wrong| Failed::usage(anyhow::anyhow!(wrong)))?;
    let guarded = match flags.guard.as_slice() {
        [] => None,
        codes => {
            let checks = allowed(codes).map_err(Failed::usage)?;
            Some(Guarded { checks, policy: flags.care.policy(), dry_run: flags.dry_run })
        }
    };
    if flags.dashboard {
        screen.write(&json::json(&dashboard(&flags.schedule))?)?;
        return Ok(Exit::Healthy);
    }
    if flags.alerts {
        let ns = flags.into.as_deref().or(cli.source.namespace.as_deref()).unwrap_or(ROOK);
        let rule = prometheus_rule(ns, &flags.schedule);
        let format = if cli.output.output == Format::Human { Format::Yaml } else { cli.output.output };
        print(screen, format, &rule, ToString::to_string)?;
        return Ok(Exit::Healthy);
    }
    let Found { places, about: chosen } = found::places(cli, &flags.also)?;
    let wanted = wanted(cli, flags, places);
    let (manifests, about) = match &guarded {
        Some(guarded) => (guard::objects(&wanted, guarded), about_guard(&wanted, guarded)),
        None => (objects(&wanted), about(&wanted)),
    };
    let image = format!(
        "The image is {}: built from .ci/Containerfile; use --image for the one in your registry.",
        wanted.image
    );
    let about: Vec<String> = about.into_iter().chain([image]).chain(chosen).collect();
    if let Some(directory) = &flags.kustomize {
        write(directory, &about, &manifests, screen).map_err(Failed::usage)?;
        return Ok(Exit::Healthy);
    }
    match cli.output.output {
        // A pipe to kubectl gets the human-readable output: it is YAML with comments.
        Format::Human | Format::Yaml => {
            let mut text = comment(&about);
            for manifest in &manifests {
                text += "---\n";
                text += &document(manifest)?;
            }
            screen.write(&text)?;
        }
        format => {
            let objects: Vec<_> = manifests.iter().map(|manifest| manifest.object.clone()).collect();
            print(screen, format, &list(&objects), ToString::to_string)?;
        }
    }
    Ok(Exit::Healthy)
}

fn checked(cli: &Cli, flags: &Manifests) -> Result<(), String> {
    let names = [&cli.source.namespace, &cli.source.operator_namespace, &flags.into].into_iter().flatten();
    if let Some(wrong) = names.chain(&flags.also).find(|name| !is_name(name)) {
        return Err(format!("{wrong:?} is not a valid namespace name"));
    }
    if cli.source.timeout >= NO_LIMIT {
        return Err("a run on a schedule must end: give it a --timeout".into());
    }
    Ok(())
}

fn wanted(cli: &Cli, flags: &Manifests, places: Places) -> Wanted {
    let textfile = flags.textfile_folder.clone().zip(flags.node.clone());
    Wanted {
        into: flags.into.clone().unwrap_or_else(|| places.cluster.clone()),
        places,
        create_namespace: flags.create_namespace,
        exec: flags.exec,
        app_logs: flags.app_logs,
        schedule: flags.schedule.clone(),
        image: flags.image.clone(),
        priority_class: flags.priority_class.clone(),
        timeout_seconds: cli.source.timeout.as_secs().max(1),
        push: flags.push.clone(),
        textfile: textfile.map(|(directory, node)| Textfile { folder: directory, node }),
        api_port: flags.api_port,
    }
}

/// The same for a guard.
fn about_guard(wanted: &Wanted, guarded: &Guarded) -> Vec<String> {
    let Wanted { places, into, .. } = wanted;
    let codes: Vec<&str> = guarded.checks.iter().map(|check| check.code).collect();
    let does = if guarded.dry_run { "reports how it would fix" } else { "fixes" };
    let mut about = vec![format!(
        "kubectl-rookdoctor {} as a guard, in {into}, for the CephCluster in {}: it {does} the findings of {}, and has \
         the permissions for that.",
        env!("CARGO_PKG_VERSION"),
        places.cluster,
        codes.join(", ")
    )];
    let asks = guarded
        .checks
        .iter()
        .filter(|check| check.cures.map(crate::fix::reach::Reach::of).is_some_and(|reach| reach.asks_ceph()));
    let asks: Vec<&str> = asks.map(|check| check.code).collect();
    if !asks.is_empty() {
        about.push(format!(
            "The fixes of {} ask Ceph before they change anything, by commands in its pods (pods/exec). Whoever may make \
             pods in this namespace can take the ServiceAccount, and with it read the keyrings there.",
            asks.join(", ")
        ));
    }
    about
}

fn document(manifest: &Manifest) -> anyhow::Result<String> {
    Ok(comment(&manifest.about) + &json::yaml(&manifest.object)?)
}

fn write(directory: &Path, about: &[String], manifests: &[Manifest], screen: &Screen) -> anyhow::Result<()> {
    let mut files = Vec::new();
    for manifest in manifests {
        files.push((kustomize::file_name(&manifest.object), document(manifest)?));
    }
    let names: Vec<String> = files.iter().map(|(name, _)| name.clone()).collect();
    let about = [about, &[kustomize::ABOUT.into()]].concat();
    files.push(("kustomization.yaml".into(), comment(&about) + &json::yaml(&kustomize::kustomization(&names))?));
    kustomize::write(directory, &files)?;
    let directory = directory.display();
    screen.show(&format!("wrote {} files to {directory}\napply them: kubectl apply -k {directory}\n", files.len()))?;
    Ok(())
}

/// Notes to read before applying it.
fn about(wanted: &Wanted) -> Vec<String> {
    let Wanted { places, into, .. } = wanted;
    let mut about = vec![format!(
        "kubectl-rookdoctor {} on a schedule, in {into}, for the CephCluster in {} and its operator in {}: it reads, \
         and writes the ConfigMap rookdoctor-report and Events.",
        env!("CARGO_PKG_VERSION"),
        places.cluster,
        places.operator
    )];
    about.push(if wanted.exec {
        "rookdoctor-exec lets it ask Ceph, by commands in the pods of the cluster and its operator. Whoever may make \
         pods in this namespace can take its ServiceAccount, and with it read the keyrings there."
            .into()
    } else {
        format!(
            "Without pods/exec, which is left out here because it reaches keyrings, Ceph itself is not asked \
             (--no-exec): its health is what the CephCluster's status says, and what else it would say is unknown (--exec \
             adds it): {}.",
            without(&[Role::Read], &[Role::Read, Role::Exec], places, Reach::Cluster)
        )
    });
    about.push(match wanted.app_logs {
        true => "rookdoctor-logs lets it read any pod's log, to find errors about volumes.".into(),
        false => "The logs of applications are not read (--no-app-logs), so errors about volumes that show only there \
                  are missed (--app-logs adds them)."
            .into(),
    });
    about
}
