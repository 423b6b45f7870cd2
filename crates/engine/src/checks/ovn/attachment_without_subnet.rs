use std::collections::BTreeSet;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::ovn::namespace;
use crate::facts::{Facts, Gap, both, optional};
use crate::findings::sandbox::failures;
use crate::objects::kube_ovn::Subnet;
use crate::objects::multus::NetworkAttachment;
use crate::say;
use crate::state::State;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A NAD names a Kube-OVN provider that no Subnet has.
    ///
    /// # What it looks at
    /// NetworkAttachmentDefinitions whose addresses come from Kube-OVN: the `provider` that they name must be that of a
    /// Subnet. A new NAD has ten minutes for that, unless a pod already fails for it.
    ///
    /// # Why it matters
    /// Pods then get no address for their second interface, or silently get one from the default Subnet, which cannot
    /// reach the network that they were meant to join.
    ///
    /// # Confirm by hand
    /// `kubectl get subnets.kubeovn.io -o custom-columns=NAME:.metadata.name,PROVIDER:.spec.provider`, and `provider` in the
    /// configuration of the NetworkAttachmentDefinition.
    ///
    /// # Fix
    /// Give the Subnet the provider `<attachment>.<namespace>.ovn`, or `<attachment>.<namespace>` if another plugin
    /// creates the interface. Then recreate the pods on that network. Restart a mon only while the others hold quorum,
    /// and an OSD only when ceph osd ok-to-stop passes.
    ///
    /// # References
    /// Kube-OVN: guide, "Manage Multiple Interface"; pull request 6957.
    "OVN015" "attachment-without-subnet" Ovn,
    needs: [Discovery, DaemonSets, NetworkAttachments, Subnets],
    breaks: Attached,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    namespace(facts)?;
    let (attachments, subnets) = both(facts.network_attachments(), facts.subnets())?;
    let providers: BTreeSet<&str> = subnets.iter().map(|subnet| subnet.spec.provider.as_str()).collect();
    let named: Vec<(&NetworkAttachment, String)> =
        attachments.iter().filter_map(|attachment| Some((attachment, provider(attachment)?))).collect();
    let is_named = |subnet: &&Subnet| {
        let provider = subnet.spec.provider.as_str();
        ["", "ovn"].contains(&provider) || named.iter().any(|(_, named)| named == provider)
    };
    let free: Vec<&Subnet> = subnets.iter().filter(|subnet| !is_named(subnet)).collect();
    let is_old = |it: &NetworkAttachment| older(facts, it.metadata.creation_timestamp, time::STAGE);
    let lost = Vec::from_iter(named.iter().filter(|(_, provider)| !providers.contains(provider.as_str())));
    let failed = if lost.is_empty() { None } else { optional(failures(&facts.fresh()))? };
    let findings = lost.into_iter().filter_map(|(attachment, provider)| {
        let refusal = format!("provider {provider} not bind to any subnet");
        let refused = Vec::from_iter(failed.iter().flat_map(|it| &it.groups).filter(|it| it.error.contains(&refusal)));
        let is_alike = |it: &Subnet| it.spec.provider.trim_end_matches(".ovn") == provider.trim_end_matches(".ovn");
        let (meant, others): (Vec<&Subnet>, Vec<&Subnet>) =
            free.iter().copied().partition(|it| is_old(attachment) || is_alike(it));
        // The Subnet of a new NAD may still be applied, unless a pod already fails for it.
        let found = (is_old(attachment) || !refused.is_empty()).then(|| finding(attachment, provider, &meant))?;
        let found = found.evidence(others.into_iter().take(4).map(provider_of));
        let found = if refused.is_empty() { found } else { found.denies(State::Attachment) };
        Some(found.at(refused.iter().map(|it| Place::node(&it.node))))
    });
    Ok(Answered::judged(findings.collect()))
}

/// Where the addresses of a network come from, if that is a Subnet of its own.
fn provider(attachment: &NetworkAttachment) -> Option<String> {
    let plugin = attachment.plugins().ok()?.into_iter().next()?;
    let named = if plugin.kind == "kube-ovn" { plugin.provider } else { plugin.ipam.provider };
    named.as_str().filter(|provider| !["", "ovn"].contains(provider)).map(str::to_owned)
}

fn finding(attachment: &NetworkAttachment, provider: &str, free: &[&Subnet]) -> Finding {
    let object = ObjectRef::of::<NetworkAttachment>(&attachment.metadata);
    let config = Evidence::field(&object, "spec.config", format!("provider {provider}"));
    let [subnet] = free else {
        let summary = say!(
            "{} references the provider {}, but no Subnet has it: pods get an address from another Subnet, or none",
            object,
            provider
        );
        let make = super::new_subnet(&attachment.metadata.name, serde_json::json!({"provider": provider}));
        let remedy = Remedy::proved(say!("Create a Subnet for this network, with {} as its spec.provider", provider));
        let finding = Finding::warning(object, summary, remedy.step(make.when("with the range of this network")));
        return finding.evidence([config]).evidence(free.iter().take(4).map(|subnet| provider_of(subnet)));
    };
    let name = &subnet.metadata.name;
    let summary = say!(
        "{} references the provider {}, but no Subnet has it: {} specifies {}. Pods get an address from another Subnet, or none",
        object,
        provider,
        name,
        subnet.spec.provider
    );
    let patch = serde_json::json!({"spec": {"provider": provider}});
    let remedy = Remedy::proved(say!(
        "Set spec.provider of the Subnet {} to {}, then delete the pods on this network: new ones get an address from it. Delete one at a time: a mon only while the others hold quorum, an OSD only when ceph osd ok-to-stop passes",
        name,
        provider
    ))
    .step(Mutation::patch(Object::new("subnets.kubeovn.io", "", name), patch).into());
    Finding::warning(object, summary, remedy).evidence([config, provider_of(subnet)])
}

fn provider_of(subnet: &Subnet) -> Evidence {
    Evidence::field(&ObjectRef::of::<Subnet>(&subnet.metadata), "spec.provider", &subnet.spec.provider)
}
