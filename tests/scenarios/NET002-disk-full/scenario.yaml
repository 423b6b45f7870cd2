about: The system disk of a node is full, so the init container of Multus cannot write its temporary file; the DaemonSet is right.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, container: install-multus-binary, since: 15m 30s, exit: 1, restarts: 6,
    message: 'failed to copy file multus-shim: cannot write data to temp file "/host/opt/cni/bin/multus-shim.temp": write /host/opt/cni/bin/multus-shim.temp1893216547: no space left on device'}
expect:
  finds:
    - code: NET002
      says: ["free disk space there", "# when it can write: kubectl -n kube-system delete pod kube-multus-ds-x2mrj"]
