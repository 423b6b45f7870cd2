about: A new cluster holds nothing, no address is given twice and the hosts have a route of their own, so the tool may take the default route out.
base: story1-nad-default-route
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: ceph-public
    set:
      /spec/config: |-
        {
          "cniVersion": "0.3.1",
          "name": "ceph-public",
          "plugins": [
            {
              "type": "macvlan", "master": "enp6s0", "mode": "bridge",
              "ipam": {
                "type": "whereabouts",
                "range": "10.12.0.0/24",
                "gateway": "10.12.0.1", "exclude": ["10.12.0.1/32"],
                "routes": [
                  { "dst": "0.0.0.0/1" },
                  { "dst": "192.168.70.0/24", "gw": "10.12.0.2" },
                  { "dst": "128.0.0.0/1" }
                ]
              }
            },
            { "type": "tuning", "promisc": true }
          ]
        }
expect:
  finds:
    - {code: NET007, severity: critical, says: ["0.0.0.0/1, 128.0.0.0/1", "--type merge"]}
  roots: [NET007]
  silent: [NET008, NET012]
