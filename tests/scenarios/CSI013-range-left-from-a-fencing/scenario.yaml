about: A range in the blocklist covers a Ready node, and no pod has reported an error yet.
base: healthy-classic-podnet
happens:
- answer: {to: osd dump, set: {/range_blocklist: {"cidr:10.64.12.12:0/32": "2029-07-09T08:18:31.183211+0000", "cidr:10.99.0.1:0/32": "2029-07-09T08:18:31.183211+0000"}}}
expect:
  finds: [{code: CSI013, confidence: high, says: [birch-w1, blocklist range rm 10.64.12.12/32], never: [10.99.0.1]}]
  roots: [CSI013]
