about: The standby mgr has been pulling its image for three minutes.
base: healthy-classic-podnet
happens:
- wait: {pod: rook-ceph-mgr-b-6pl6dvcqrx-xwmc5, since: 3m}
- event: {about: Pod/rook-ceph/rook-ceph-mgr-b-6pl6dvcqrx-xwmc5, reason: Pulling, since: 170s, message: Pulling image}
expect:
  silent: [NODE017]
