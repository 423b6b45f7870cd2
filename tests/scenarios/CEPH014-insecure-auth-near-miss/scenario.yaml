about: "Capabilities that cannot be read are another matter."
base: healthy-classic-podnet
happens:
- health: {warn: {AUTH_BAD_CAPS: ["1 auth entities have invalid capabilities", client.old osd capability parse failed]}}
expect:
  silent: [CEPH014, CEPH015]
  finds: [{code: CEPH001, reason: ceph-auth-bad-caps, says: [AUTH_BAD_CAPS]}]
