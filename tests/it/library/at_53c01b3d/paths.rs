//! Each public path.

use rookdoctor::checks::ceph::endpoint_unreachable::{of_obc as _};
use rookdoctor::checks::common::host_loss::{HostLoss as _, host_loss as _};
use rookdoctor::checks::common::node_mounts::{NODES as _, on_node as _};
use rookdoctor::cli::{Invocation as _, parse_invocation as _};
use rookdoctor::commands::{run_invocation as _};
use rookdoctor::diagnosis::{diagnose_since as _};
use rookdoctor::facts::hosts::{Config as _, ConfigNode as _, Corosync as _, CorosyncHost as _, CorosyncLog as _, Link as _, Quorum as _};
use rookdoctor::facts::kinds::{BUCKET_NOTIFICATION as _, BUCKET_TOPIC as _, CLIENT_PROFILE_MAPPING as _, COSI_DRIVER as _, NVMEOF_GATEWAY as _, OBJECT_BUCKET as _, OBJECT_REALM as _, OPERATOR_CONFIG as _, OPTIONAL as _, STORE_ACCOUNT as _};
use rookdoctor::facts::query::{ClassUsage as _, OsdMapSettings as _, is_ceph_command as _, seconds as _};
use rookdoctor::facts::query::usage::{CephFsClient as _, Df as _, DfPool as _, ImageIo as _, Io as _, OsdSample as _, PoolIo as _, PoolSpace as _, Rate as _, RawSpace as _, SpaceSample as _, StoredVolume as _, VolumeDetails as _, VolumeKind as _};
use rookdoctor::objects::ceph_csi::{ClientProfileMapping as _, OperatorConfig as _};
use rookdoctor::objects::object_bucket::{BucketEndpoint as _, ObjectBucket as _, ObjectBucketSpec as _};
use rookdoctor::objects::rook::{BucketNotification as _, BucketTopic as _, CosiDriver as _, NvmeofGateway as _, ObjectRealm as _, StoreAccount as _};
use rookdoctor::shell::{Recorded as _};
use rookdoctor_engine::hazards::{effective as _, is_running as _, takes_blank_disks as _};
use rookdoctor_knowledge::hazard::{Current as _, Hazard as _, Replaced as _, Safeguard as _, is_daemon as _, of_ceph as _, of_field as _};
use rookdoctor_knowledge::operation::{CephChange as _, Edit as _, Operation as _, Resource as _, Target as _, displayed as _, is_stateless_daemon as _, opened_in_editor as _};
use rookdoctor_knowledge::operation::allowlist::{is_allowed_in_ceph as _, is_listed_option as _};
use rookdoctor_knowledge::procedure::{Procedure as _, Step as _};
use rookdoctor_knowledge::shell::{Aim as _, Command as _, Effect as _, Recorded as _, RunsOn as _, lines as _, lines_in as _, quoted as _};
