//! Views of the cluster that the checks share. They build no finding and no command.

pub(crate) mod age;
pub mod ceph;
pub mod csi;
pub(crate) mod error_lines;
pub mod kube;
pub mod mon;
pub mod names;
pub mod net;
pub mod node;
pub mod osd;
pub mod ovn;
pub mod rook;
pub mod sample;
pub mod unread;
