messages:
- id: ceph-certificate-issued-expired
  says: 'Certificate issued by {...}expired on'
  lasts: true
  means: 'the certificate of the dashboard has expired, so the manager does not serve it any more'
  cure: Create a new one with `ceph dashboard create-self-signed-cert`, or load yours with `ceph dashboard set-ssl-certificate -i FILE` and its key with `set-ssl-certificate-key`. Then turn the module dashboard off and on.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard create-self-signed-cert', if: 'for a self-signed one'}
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate -i - < <cert-file>', if: 'for your own'}
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard set-ssl-certificate-key -i - < <key-file>', if: 'and its key'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable dashboard', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module enable dashboard', if: 'and'}
  seen: 'Config not ready to serve, waiting: Certificate issued by "IT/ceph-dashboard" expired on 2026-01-02 10:00:00'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/python-common/ceph/cryptotools/internal.py
- id: ceph-collecting-data-took-more-time-than-configured
  says: 'Collecting data took more time than configured scrape interval'
  weak: true
  means: the mgr needs longer to collect its metrics than Prometheus waits between two queries, so metrics are stale or missing
  cure: 'Raise spec.monitoring.interval of the CephCluster, and give the mgr more CPU (spec.resources.mgr). Keep per-image metrics (rbd_stats_pools) to the pools that need them.'
  look: ['CephCluster spec.monitoring.interval', 'CephCluster spec.resources.mgr']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"interval":"30s"}}}''', if: 'if the interval is shorter'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/scrape_interval 30', if: 'and, as the mgr measures itself by its own setting'}
  seen: '[prometheus WARNING root] Collecting data took more time than configured scrape interval. This possibly results in stale data.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/mgr/prometheus.rst
- id: ceph-config-not-ready-serve-waiting-certificate
  says: 'Config not ready to serve, waiting: {...}certificate'
  in: [rook-ceph-mgr]
  lasts: true
  means: the dashboard is set to use TLS and has no certificate, so it does not open its port
  cure: 'Create one with "ceph dashboard create-self-signed-cert", then fail over to another mgr. Behind an Ingress spec.dashboard.ssl: false needs none.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard create-self-signed-cert'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: '[dashboard WARNING root] Config not ready to serve, waiting: no certificate configured'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/dashboard/module.py
- id: ceph-failed-construct-class-prometheus
  says:
  - Failed to construct class in 'prometheus'
  - 'ImportError: Module not found'
  releases: ceph =18.2.1
  lasts: true
  means: the prometheus module of Ceph 18.2.1 calls the orchestrator before that is loaded, and does not start
  cure: Set spec.cephVersion.image of the CephCluster to v18.2.2 or later; the data is not affected. Until then there are no metrics on port 9283. Archive the crash reports afterwards.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'to a version with the fix'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'after that', hazard: irreversible}
  seen:
  - debug 2024-01-08T10:02:14.346+0000 7fb7ff998700 -1 mgr load Failed to construct class in 'prometheus'
  - 'ImportError: Module not found'
  source:
  - https://github.com/ceph/ceph/pull/55149
  - https://github.com/rook/rook/issues/13559
- id: ceph-frontend-assets-not-found
  says: 'Frontend assets not found at'
  lasts: true
  means: 'the image of the mgr holds the dashboard without its pages, as images that were built without them do'
  cure: Use the official image quay.io/ceph/ceph of the same version in spec.cephVersion.image, or set spec.dashboard.enabled of the CephCluster to false.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the running version'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"enabled":false}}}''', if: 'if nobody needs the dashboard'}
  seen: 'Module ''dashboard'' has failed dependency: Frontend assets not found at ''/usr/share/ceph/mgr/dashboard/frontend/dist'': incomplete build?'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/dashboard/module.py
- id: ceph-get-prometheus-access-info
  says: get_prometheus_access_info
  releases: ceph >=18.2.0, ceph <18.2.1
  lasts: true
  means: the dashboard of Ceph 18.2.0 makes an unsupported call to the mgr module rook, and each time leaves a crash report
  cure: Upgrade to the newest Ceph 18.2 release. Until then disable the mgr module rook in spec.mgr.modules of the CephCluster; Rook does not need it. Then archive the reports.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if all these reports are of the mgr', hazard: irreversible}
  seen: '  File "/usr/share/ceph/mgr/orchestrator/_interface.py", line 675, in get_prometheus_access_info'
  source: https://github.com/rook/rook/issues/13380
- id: ceph-metrics-stale-seconds
  says: 'metrics are stale for {seconds} seconds'
  means: the mgr needs longer to gather its metrics than the Prometheus scrape interval
  cure: 'Give the mgr more CPU (spec.resources.mgr), or raise spec.monitoring.interval of the CephCluster, for example to 30s. Storage itself is not affected.'
  look: ['CephCluster spec.monitoring.interval', 'CephCluster spec.resources.mgr']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"interval":"30s"}}}''', if: 'if the interval is shorter'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/scrape_interval 30', if: 'and, as the mgr measures itself by its own setting'}
  seen: 'Gathering data took 21.50 seconds, metrics are stale for 6.50 seconds, returning metrics from stale cache.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/prometheus/module.py
- id: ceph-module-rook-failed
  says: 'Module ''rook'' has failed'
  unless: 'HTTPSConnectionPool'
  releases: ceph >=20.2.2, ceph <20.2.5
  means: the mgr module rook crashes with Ceph 20.2.2 to 20.2.4; Rook does not need it, only some pages of the dashboard do
  cure: 'Switch the module off: in spec.mgr.modules of the CephCluster set enabled: false for name: rook. Rook 1.19.10 and 1.20.6 do so automatically. The health error then clears.'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  seen: 'Module ''rook'' has failed …'
  source: https://github.com/rook/rook/pull/18213
- id: ceph-mon-failed-return-metadata
  says: 'mon failed to return metadata for {daemon}'
  in: [rook-ceph-mgr]
  weak: true
  means: the monitors do not know the host and version of {daemon}, so it is missing from the metrics and the dashboard
  cure: 'Restart {daemon} if it persists: it sends this data when it starts. For a daemon that was just created or removed the line is normal.'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'if it stays, with the pod of {daemon}'}
  seen: 'mgr finish mon failed to return metadata for osd.2: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/2397
- id: ceph-no-cached-data-available-yet
  says: 'No cached data available yet'
  in: [rook-ceph-mgr, prometheus]
  weak: true
  means: the mgr takes longer to gather its metrics than the scrape interval, so it has none to serve yet
  cure: Wait a minute after a restart of the mgr. If it persists, give the mgr more CPU, or raise both mgr/prometheus/scrape_interval and the interval of the ServiceMonitor.
  look: ['CephCluster spec.resources.mgr', 'Setting mgr/prometheus/scrape_interval']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"interval":"30s"}}}''', if: 'if it stays, and the interval is shorter'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/scrape_interval 30', if: 'and'}
  seen: 'cherrypy._cperror.HTTPError: (503, ''No cached data available yet'')'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/prometheus/module.py
- id: ceph-node-proxy-fullreport
  says: 'node_proxy_fullreport'
  releases: 'ceph >=20.2.3, ceph <=20.2.4'
  means: the prometheus module of Ceph 20.2.3 and 20.2.4 makes an unsupported call to the module rook, and crashes repeatedly
  cure: Disable the module in the CephCluster, under spec.mgr.modules name rook with enabled false. Restart the mgr, then archive the crash reports.
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.mgr.modules enables rook, to set enabled to false'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module disable rook'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when a mgr is active again', hazard: irreversible}
  seen: '  File "/usr/share/ceph/mgr/orchestrator/_interface.py", line 395, in node_proxy_fullreport raise NotImplementedError()'
  source: https://github.com/rook/rook/issues/18124
- id: ceph-not-all-arguments-converted-during-string-formatting
  says: 'not all arguments converted during string formatting'
  in: ['rook-ceph-mgr', 'ceph']
  releases: 'ceph =20.2.0'
  lasts: true
  means: a bug in Ceph 20.2.0 stops the prometheus module of the mgr, so there are no metrics; the data is not affected
  cure: 'Set spec.cephVersion.image of the CephCluster to v20.2.5 or newer. Archive the crash reports afterwards.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to this version or a newer one'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'after that', hazard: irreversible}
  seen: 'Module ''prometheus'' has failed: not all arguments converted during string formatting'
  source: https://github.com/rook/rook/issues/16887
- id: ceph-password-too-weak
  says: 'Password is too weak'
  lasts: true
  means: the new password of a dashboard user is too simple for its rules
  cure: Choose a password of 8 characters or more with letters, digits and symbols, without the username. The rules are switched off with "ceph dashboard set-pwd-policy-enabled false".
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard ac-user-set-password <user> -i - < <file>', if: 'with a stronger password in a file'}
  seen: 'Error EINVAL: Password is too weak.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/dashboard/services/access_control.py
- id: ceph-port-not-bound
  says: 'Port {port} not bound on'
  means: 'the web server of a mgr module did not open port {port} in time: the mgr is overloaded, or it cannot use the address that follows'
  cure: Fail over to another mgr. If the address is "::" and the nodes have no IPv6, set server_addr of the module to 0.0.0.0. If it comes back, raise the CPU limit of the mgr (spec.resources.mgr).
  look: ['Setting mgr/dashboard/server_addr']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/dashboard/server_addr 0.0.0.0', if: 'for the dashboard, if the address is "::" and the nodes have no IPv6'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/prometheus/server_addr 0.0.0.0', if: 'the same for the module prometheus'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'Module ''dashboard'' has failed: Timeout(''Port 8443 not bound on ::.'')'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/dashboard/module.py
- id: ceph-port-not-free
  says: 'Port {port} not free on'
  lasts: true
  means: another program on the node already uses port {port}, which the dashboard or a module of the mgr wants; this happens when the mgr uses the host network
  cure: Give the dashboard a free port in spec.dashboard.port of the CephCluster. Stop the other program only if nobody needs it.
  look: ['CephCluster spec.dashboard.port']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"port":8444}}}''', if: 'if it is the dashboard, and 8444 is free'}
  - {reads: 'ss -ltnp "sport = :{port}"', on: '{node}'}
  seen: "portend.Timeout: Port 8443 not free on ::."
  source: https://github.com/jaraco/portend/blob/v3.2.0/portend.py
- id: ceph-x509-check-private-key-values-mismatch
  says: 'X509_check_private_key{...}key values mismatch'
  means: the certificate and the private key of the dashboard do not match, so the dashboard does not start
  cure: 'Run "ceph dashboard create-self-signed-cert" in the toolbox, or set your own pair with set-ssl-certificate and set-ssl-certificate-key. Then fail over to another mgr. Behind an Ingress spec.dashboard.ssl: false needs no certificate at all.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard create-self-signed-cert', if: 'unless you want a certificate of your own'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'after that'}
  seen: 'Module ''dashboard'' has failed: [(''x509 certificate routines'', ''X509_check_private_key'', ''key values mismatch'')]'
  source: https://github.com/rook/rook/issues/8414
