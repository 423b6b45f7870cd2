//! The actions that `fix` takes for a check without asking which.

/// It decides `canFix`, whether `guard` may run the fix, and the permissions of `guard`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Of Multus or Kube-OVN.
    RestartNetworkPod,
    RestartOvs,
    RestartNodePlugin,
    RestartOperator,
    RestartCephDaemon,
    RaiseMemoryLimit,
    ResumeReconcile,
    SetToolboxImage,
    MoveCsiAddonsPorts,
    RemoveDefaultRoute,
    ReleaseAddresses,
    DeleteWebhook,
    EnableApplication,
    FailMgr,
    ArchiveCrashes,
    UnsetFlags,
}

impl Action {
    /// Whether the journal decides if it is safe, which no check sees.
    pub fn needs_journal(self) -> bool {
        matches!(self, Self::ReleaseAddresses | Self::UnsetFlags)
    }

    /// Whether a check withholds it only for lack of an answer. Otherwise a person reads any other plan of that check first.
    pub fn needs_only_answer(self) -> bool {
        matches!(self, Self::EnableApplication | Self::UnsetFlags)
    }
}
