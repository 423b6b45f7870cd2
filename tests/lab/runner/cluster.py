"""The cluster under test, and whether it is healthy, judged without kubectl-rookdoctor."""
import json
import os
import pathlib
import re
import subprocess

LAB = pathlib.Path(__file__).resolve().parent.parent
DISPOSABLE = 'rookdoctor.dev/disposable'
# Ceph keeps these warnings for minutes to weeks after the fault has ended.
HISTORY = {'RECENT_CRASH', 'RECENT_MGR_MODULE_CRASH', 'BLUESTORE_SLOW_OP_ALERT',
           'OSD_SLOW_PING_TIME_BACK', 'OSD_SLOW_PING_TIME_FRONT'}


class Refused(Exception):
    """The game day cannot go on; the message says why and what to do."""


class Cluster:
    def __init__(self, kubeconfig, directory):
        """Pins the current context, so that switching it during a run aims nothing at another cluster."""
        view = ['kubectl', '--kubeconfig', kubeconfig, 'config', 'view', '--minify', '--flatten']
        config = subprocess.run(view, capture_output=True, text=True)
        if config.returncode:
            raise Refused(f'cannot read {kubeconfig}: {config.stderr.strip()}')
        pinned = directory / 'kubeconfig'
        pinned.write_text(config.stdout)
        self.env = {**os.environ, 'KUBECONFIG': str(pinned)}
        self.id = self.require_disposable()

    def kubectl(self, *words):
        """The JSON that the command prints, or None if it fails."""
        try:
            ran = subprocess.run(['kubectl', *words], env=self.env, capture_output=True, timeout=45)
            return json.loads(ran.stdout) if ran.returncode == 0 else None
        except (subprocess.TimeoutExpired, ValueError):
            return None

    def require_disposable(self):
        """Returns what tells this cluster from others."""
        namespace = self.kubectl('get', 'namespace', 'kube-system', '-o', 'json')
        if namespace is None:
            raise Refused('the cluster does not answer: check --kubeconfig')
        if namespace['metadata'].get('labels', {}).get(DISPOSABLE) != 'true':
            raise Refused('this cluster is not marked as disposable, and a game day destroys data. If you can throw it away:\n'
                          f'  kubectl label namespace kube-system {DISPOSABLE}=true')
        return namespace['metadata']['uid']

    def items(self, *words):
        return (self.kubectl('get', *words, '-o', 'json') or {}).get('items', [])

    def nodes(self):
        """The nodes that take ordinary pods."""
        is_control_plane = lambda node: any(taint['key'].startswith('node-role.') for taint in node['spec'].get('taints', []))
        return sorted(node['metadata']['name'] for node in self.items('nodes') if not is_control_plane(node))

    def ceph_cluster(self):
        return next(iter(self.items('cephclusters', '-n', 'rook-ceph')), None)

    def network(self):
        if self.has_multus():
            return 'multus'
        spec = (self.ceph_cluster() or {}).get('spec', {})
        if spec.get('external', {}).get('enable'):
            return 'external'
        return 'host-network' if spec.get('network', {}).get('provider') == 'host' else 'pod-network'

    def has_multus(self):
        cluster = self.ceph_cluster()
        if cluster is None:
            return bool(self.items('daemonsets', '-n', 'kube-system', '-l', 'app=multus'))
        return cluster['spec'].get('network', {}).get('provider') == 'multus'

    def status(self):
        if self.network() == 'external':
            ran = subprocess.run([LAB / 'node', 'control', 'exec', 'ceph', 'status', '--format', 'json'], capture_output=True)
            return json.loads(ran.stdout) if ran.returncode == 0 else None
        return self.kubectl('-n', 'rook-ceph', 'exec', 'deploy/rook-ceph-tools', '--',
                            'ceph', '--connect-timeout', '10', 'status', '--format', 'json')

    def restart_stuck_mon(self):
        """After a network fault a mon can keep failure reports as slow ops until it restarts."""
        if mon := re.search(r'mon\.(\w+) has slow ops', json.dumps(self.status())):
            self.kubectl('-n', 'rook-ceph', 'delete', 'pod', '-l', f'mon={mon[1]}', '--wait=false')

    def problem(self, may_reconcile=False, ignored=()):
        """The first thing that is not healthy, or None. With `may_reconcile`, a reconcile counts only if it fails.
        `ignored` has the beginnings of `KIND NAME`."""
        kinds = 'nodes,deployments,daemonsets,cephclusters,cephblockpools,cephfilesystems'
        objects = self.items(kinds, '--all-namespaces')
        if not any(it['kind'] == 'CephCluster' for it in objects):
            return 'no CephCluster is seen'
        for it in objects:
            if f"{it['kind']} {it['metadata']['name']}".startswith(ignored):
                continue
            if not is_healthy(it) and not (may_reconcile and is_reconciling(it)):
                return f"{it['kind']} {it['metadata']['name']} is not ready"
        status = self.status()
        if status is None:
            return 'Ceph does not answer'
        if checks := set(status['health']['checks']) - HISTORY:
            return 'Ceph reports ' + ', '.join(sorted(checks))
        states = [it['state_name'] for it in status['pgmap'].get('pgs_by_state', [])]
        if not states or not all(state.startswith('active+clean') and 'remapped' not in state for state in states):
            return 'PGs are not active+clean'
        return None


def is_reconciling(it: dict) -> bool:
    status = it.get('status', {})
    return status.get('phase') == 'Progressing' and 'failed' not in status.get('message', '')


def is_healthy(it):
    spec, status = it.get('spec', {}), it.get('status', {})
    if it['kind'] == 'Node':
        is_ready = any(condition['type'] == 'Ready' and condition['status'] == 'True' for condition in status['conditions'])
        return is_ready and all(taint['key'].startswith(('node-role.', 'rooklab/')) for taint in spec.get('taints', []))
    if it['kind'] == 'Deployment':
        return 0 < spec['replicas'] == status.get('readyReplicas') == status.get('updatedReplicas') == status.get('replicas')
    if it['kind'] == 'DaemonSet':
        return status['desiredNumberScheduled'] == status['numberReady']
    return status.get('phase') in ('Ready', 'Connected') and 'deletionTimestamp' not in it['metadata']
