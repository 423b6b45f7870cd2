about: "A module of the mgr ended with an exception, others cannot be loaded (recorded from 18.2.7)."
base: healthy-classic-podnet
happens:
- health:
    warn:
      MGR_MODULE_DEPENDENCY: ["13 mgr modules have failed dependencies", "Module 'balancer' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'crash' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'devicehealth' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'iostat' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'nfs' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'orchestrator' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'pg_autoscaler' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'progress' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'rbd_support' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'restful' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'status' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'telemetry' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576", "Module 'volumes' has failed dependency: PyO3 modules do not yet support subinterpreters, see https://github.com/PyO3/pyo3/issues/576"]
    err:
      MGR_MODULE_ERROR: ["Module 'devicehealth' has failed: disk I/O error", "Module 'devicehealth' has failed: disk I/O error"]
expect:
  finds:
    - {code: CEPH010, id: CEPH010/CephCluster/rook-ceph/rook-ceph#MGR_MODULE_ERROR, severity: warning, says: [devicehealth, "mgr fail"]}
    - {code: CEPH010, id: CEPH010/CephCluster/rook-ceph/rook-ceph#MGR_MODULE_DEPENDENCY, reason: ceph-mgr-module-dependency, says: [balancer, "# if nobody needs it"]}
  silent: [CEPH001]
