use super::*;

action! {
    /// Removes `multus-shim` from a node, so that Multus' init container can copy it although the old file is busy. `fix` runs
    /// `rm` in a copy of that container, which needs no pod network and no image pull, and is deleted with the Multus pod.
    /// The printed command leaves a debug pod.
    ///
    /// **Reach.** No pod gets a network on the node until the init container has run again. Pods that run keep theirs.
    ///
    /// **Undo.** The init container writes the file again.
    cured: Some("shim-busy"),
    examples: [Mutation::RemoveShim { node: "worker-1".into(), file: "/opt/cni/bin/multus-shim".into(), image: "ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.2-thick".into() }],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::RemoveShim { file, .. } = write else { return None };
    let is_of_multus = ["/multus-shim", "/multus", "/passthru"].iter().any(|name| file.ends_with(name));
    (is_of_multus && file.starts_with('/') && !file.contains("..")).then(|| Terms::applied(false))
}
