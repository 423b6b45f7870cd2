use super::*;

action! {
    /// Deletes an object that a check has proved to be left over: a webhook configuration whose Service is gone, the
    /// reservation of a leaked address, Rook's Job that detects the Ceph version, a prepare Job whose pod cannot start, or a pod of ovn-central on a node
    /// that is no member. No fact can name this action.
    ///
    /// **Reach.** Requests no longer pass the webhook. The address can be assigned again. Rook creates the Job again.
    ///
    /// **Undo.** Create the object again; `fix` keeps it in its journal. A Job is not restored.
    cured: Some("dead-webhook"),
    examples: [Mutation::Delete(Object::new("job", NS, "rook-ceph-detect-version"))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Delete(Object { kind, name, .. }) = write else { return None };
    let is_leftover = matches!(kind, Kind::ValidatingWebhook | Kind::MutatingWebhook | Kind::IpReservation)
        || (*kind == Kind::Job && name.starts_with("rook-ceph") && name.ends_with("detect-version"));
    let is_misplaced = *kind == Kind::Common(Resource::Pod) && name.starts_with("ovn-central-");
    let is_prepare = *kind == Kind::Job && name.starts_with("rook-ceph-osd-prepare-");
    (is_leftover || is_prepare || is_misplaced).then(|| Terms::applied(false))
}
