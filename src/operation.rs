//! Which operations of a remedy `fix` may apply, and what only the user can answer about them.

pub(crate) mod allowlist;
pub(crate) mod fields;
mod steps;

pub(crate) use rookdoctor_knowledge::operation::{CephChange, Edit, Operation, Resource, Target};
pub(crate) use rookdoctor_knowledge::procedure::{Procedure, Step as RemedyStep};

#[cfg(test)]
pub(crate) use self::steps::OWN_GUARDS;
pub(crate) use self::steps::{Answers, Question, Resolved, can_apply, procedure, resolve};
use crate::facts::{Kind, kinds};

pub(crate) fn kind(target: &Target) -> Kind {
    match target.resource {
        Resource::Node => kinds::NODE,
        Resource::Namespace => kinds::NAMESPACE,
        Resource::Pod => kinds::POD,
        Resource::Deployment => kinds::DEPLOYMENT,
        Resource::DaemonSet => kinds::DAEMON_SET,
        Resource::ConfigMap => kinds::CONFIG_MAP,
        Resource::ResourceQuota => kinds::RESOURCE_QUOTA,
        Resource::Service => kinds::SERVICE,
        Resource::ServiceAccount => kinds::SERVICE_ACCOUNT,
        Resource::RoleBinding => kinds::ROLE_BINDING,
        Resource::ClusterRoleBinding => kinds::CLUSTER_ROLE_BINDING,
        Resource::StorageClass => kinds::STORAGE_CLASS,
        Resource::CephCluster => kinds::CEPH_CLUSTER,
        Resource::CephBlockPool => kinds::BLOCK_POOL,
        Resource::CephFilesystem => kinds::FILESYSTEM,
        Resource::CephObjectStore => kinds::OBJECT_STORE,
    }
}
