objects:
- id: kube-ovn-object-secret-kube-ovn-tls
  object: Secret kube-ovn-tls
  made_by: the chart when SSL is switched on, or generate-ssl.sh of the release
  needed_by: ovn-central, ovs-ovn, kube-ovn-controller, kube-ovn-monitor and kube-ovn-pinger when ENABLE_SSL is true
  cure: Restore Secret kube-ovn-tls in kube-system from a backup, or from /var/run/tls of a Kube-OVN pod that still has the files. All pods of Kube-OVN must have the same value of ENABLE_SSL.
  risky:
    interrupts: new certificates come from a new CA, so parts with the old ones lose the databases until they restart, and pods lose their network while ovs-ovn does; save any old Secret, and restart ovs-ovn last, one node at a time
    advice: 'Otherwise create new ones: upgrade the chart with ENABLE_SSL (v1) or enableSsl (v2) true, or run generate-ssl.sh for this version. Then restart ovn-central, kube-ovn-controller and ovs-ovn.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.ENABLE_SSL=true', if: 'if the old certificates are gone, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set networking.enableSsl=true', if: 'if the old certificates are gone, with chart v2', hazard: stop-io}
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem', if: 'with the old files, or else those that generate-ssl.sh creates', hazard: stop-io}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-tls-secret.yaml
- id: kube-ovn-object-service-ovn-nb
  object: Service ovn-nb
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller; its one endpoint is the ovn-central pod that leads the northbound database
  cure: Create only this Service, from the chart or manifest of the installed version. If the service has no endpoint, fix ovn-central instead.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/nb-svc.yaml
- id: kube-ovn-object-service-ovn-sb
  object: Service ovn-sb
  made_by: the chart or install.sh of Kube-OVN
  needed_by: ovn-controller in ovs-ovn on every node, and kube-ovn-controller
  cure: Create only this Service, from the chart or manifest of the installed version. If the service has no endpoint, fix ovn-central instead.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/sb-svc.yaml
- id: kube-ovn-object-service-ovn-northd
  object: Service ovn-northd
  made_by: the chart or install.sh of Kube-OVN
  needed_by: the leader check of ovn-central
  cure: Create only this Service, from the chart or manifest of the installed version. If the service has no endpoint, fix ovn-central instead.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/northd-svc.yaml
- id: kube-ovn-object-serviceaccount-ovn
  object: ServiceAccount ovn
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller and, in older releases, all pods of Kube-OVN
  cure: Create only this ServiceAccount, with its roles and bindings, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-sa.yaml
- id: kube-ovn-object-serviceaccount-ovn-ovs
  object: ServiceAccount ovn-ovs
  made_by: the chart or install.sh of Kube-OVN, from 1.12 on
  needed_by: ovn-central and ovs-ovn
  cure: Create only this ServiceAccount, with its roles and bindings, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-sa.yaml
- id: kube-ovn-object-serviceaccount-kube-ovn-cni
  object: ServiceAccount kube-ovn-cni
  made_by: the chart or install.sh of Kube-OVN, from 1.12 on
  needed_by: DaemonSet kube-ovn-cni
  cure: Create only this ServiceAccount, with its roles and bindings, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-sa.yaml
- id: kube-ovn-object-serviceaccount-kube-ovn-app
  object: ServiceAccount kube-ovn-app
  made_by: the chart or install.sh of Kube-OVN, from 1.12 on
  needed_by: kube-ovn-monitor and kube-ovn-pinger
  cure: Create only this ServiceAccount, with its roles and bindings, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-sa.yaml
- id: kube-ovn-object-clusterrole-system-ovn
  object: ClusterRole system:ovn
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, for all kinds of the group kubeovn.io
  cure: Apply only this ClusterRole and its binding, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-CR.yaml
- id: kube-ovn-object-clusterrole-system-ovn-ovs
  object: ClusterRole system:ovn-ovs
  made_by: the chart or install.sh of Kube-OVN
  needed_by: ovn-central, to label its leader, and ovs-ovn
  cure: Apply only this ClusterRole and its binding, from the chart or manifest of the installed version. Without it no ovn-central pod gets its leader label, and Services ovn-nb and ovn-sb stay empty.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-CR.yaml
- id: kube-ovn-object-clusterrole-system-kube-ovn-cni
  object: ClusterRole system:kube-ovn-cni
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-cni
  cure: Apply only this ClusterRole and its binding, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-CR.yaml
- id: kube-ovn-object-clusterrole-system-kube-ovn-app
  object: ClusterRole system:kube-ovn-app
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-monitor and kube-ovn-pinger
  cure: Apply only this ClusterRole and its binding, from the chart or manifest of the installed version.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, at the version of the running images'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/ovn-CR.yaml
- id: kube-ovn-object-configmap-ovn-vpc-nat-config
  object: ConfigMap ovn-vpc-nat-config
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, for the image of VPC NAT gateways
  cure: Create it with the key image, in the installed version of Kube-OVN.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> --reuse-values', if: 'with Helm'}
  - {changes: 'kubectl -n kube-system create configmap ovn-vpc-nat-config --from-literal=image=docker.io/kubeovn/vpc-nat-gateway:<release>', if: 'without it, with the version of Kube-OVN'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/vpc-nat-config.yaml
- id: kube-ovn-object-configmap-ovn-vpc-nat-gw-config
  object: ConfigMap ovn-vpc-nat-gw-config
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, to switch VPC NAT gateways on
  cure: Create it with enable-vpc-nat-gw "true".
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, copy only this object out of install.sh rather than run it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> --reuse-values', if: 'with Helm'}
  - {changes: 'kubectl -n kube-system create configmap ovn-vpc-nat-gw-config --from-literal=enable-vpc-nat-gw=true', if: 'without it'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/vpc-nat-config.yaml
- id: kube-ovn-object-configmap-ovn-external-gw-config
  object: ConfigMap ovn-external-gw-config
  made_by: the administrator, only where the default VPC gets floating addresses
  needed_by: kube-ovn-controller and kube-ovn-cni, for the external gateway of the default VPC
  cure: Nothing is missing, unless pods of the default VPC should have floating IPs. For those, check whether the gateway nodes have an interface that is dedicated to the external gateway.
  risky:
    interrupts: the interface goes into a bridge and stops carrying the traffic of the node, so never name one that the node or Ceph uses
    advice: Create the ConfigMap with external-gw-nodes, and the dedicated interface in external-gw-nic.
  run:
  - {changes: 'kubectl -n kube-system apply -f <file of the configmap>', if: 'only if pods of the default VPC shall have floating addresses, with an interface that neither the node nor Ceph uses', hazard: stop-io}
  source: https://github.com/kubeovn/kube-ovn/issues/2051
- id: kube-ovn-object-customresourcedefinition-subnets-kubeovn-io
  object: CustomResourceDefinition subnets.kubeovn.io
  made_by: the chart or install.sh of Kube-OVN
  needed_by: every part of Kube-OVN
  cure: 'Apply the CRDs for this version. Never delete them on a running cluster: all subnets and addresses would be deleted with them.'
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <kube-ovn version> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values', if: 'with chart v1'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/kube-ovn-crd.yaml
- id: kube-ovn-object-customresourcedefinition-ips-kubeovn-io
  object: CustomResourceDefinition ips.kubeovn.io
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, which keeps the address of every pod in it
  cure: Apply the CRDs for this version, then restart Deployment kube-ovn-controller, which writes the addresses again.
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <kube-ovn version> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/charts/kube-ovn/templates/kube-ovn-crd.yaml
- id: kube-ovn-object-customresourcedefinition-kubeovn-io
  object: CustomResourceDefinition *.kubeovn.io
  made_by: the chart or install.sh of Kube-OVN; each release adds some
  needed_by: kube-ovn-controller, which does not start while one that it watches is missing
  cure: 'Apply the CRDs of the installed version. Helm does not upgrade the crds directory of chart v2 automatically: apply kube-ovn-crd.yaml by hand.'
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <kube-ovn version> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values', if: 'with chart v1'}
  source: https://github.com/kubeovn/kube-ovn/pull/880
- id: kube-ovn-object-subnet-ovn-default
  object: Subnet ovn-default
  made_by: kube-ovn-controller at its first start
  needed_by: all pods without a subnet of their own
  cure: Check that --default-cidr and --default-gateway of Deployment kube-ovn-controller match the addresses of running pods. Then restart it; it creates the subnet from them.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if its arguments match the addresses of running pods'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/init.go
- id: kube-ovn-object-subnet-join
  object: Subnet join
  made_by: kube-ovn-controller at its first start
  needed_by: every node, to reach the pods through its interface ovn0
  cure: Check that --node-switch-cidr of Deployment kube-ovn-controller matches the addresses of ovn0 on the nodes. Then restart it; it creates the subnet from that argument.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if its argument matches the addresses of ovn0 on the nodes'}
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/init.go
