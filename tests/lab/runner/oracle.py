"""Whether a mutation bites, judged without kubectl-rookdoctor. It needs manifests/volumes.yaml and object.yaml."""
import concurrent.futures
import json
import secrets
import subprocess

from .cluster import Cluster

LABEL = 'rookdoctor.dev/oracle'
CLASSES = ('block', 'files')


def kubectl(cluster, words, stdin=None, timeout=60):
    """The output of the command, or None if it fails."""
    try:
        ran = subprocess.run(['kubectl', *words], env=cluster.env, input=stdin or '', capture_output=True, text=True, timeout=timeout, check=False)
    except subprocess.TimeoutExpired:
        return None
    return ran.stdout if ran.returncode == 0 else None


def request_volumes(cluster):
    """Creates a PVC of each class, a pod that mounts the CephFS one, and an OBC."""
    suffix = secrets.token_hex(3)

    def new(version: str, kind: str, name: str, spec: dict) -> dict:
        return {'apiVersion': version, 'kind': kind, 'metadata': {'name': f'new-{name}-{suffix}', 'labels': {LABEL: 'true'}}, 'spec': spec}

    size = {'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '8Mi'}}}
    container = {'name': 'app', 'image': 'rooklab/shell', 'imagePullPolicy': 'Never', 'command': ['sleep', '900'],
                 'volumeMounts': [{'name': 'data', 'mountPath': '/data'}]}
    volume = {'name': 'data', 'persistentVolumeClaim': {'claimName': f'new-files-{suffix}'}}
    items = [*(new('v1', 'PersistentVolumeClaim', name, {'storageClassName': name, **size}) for name in CLASSES),
             new('v1', 'Pod', 'reader', {'terminationGracePeriodSeconds': 1, 'containers': [container], 'volumes': [volume]}),
             new('objectbucket.io/v1alpha1', 'ObjectBucketClaim', 'bucket', {'storageClassName': 'bucket', 'generateBucketName': 'new'})]
    kubectl(cluster, ['create', '--validate=false', '-f', '-'], json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': items}))


def delete_volumes(cluster):
    kubectl(cluster, ['delete', 'pods,pvc,obc', '-l', LABEL, '--wait=false'])


def problem(cluster):
    """The first thing that a user would notice, or None."""
    with concurrent.futures.ThreadPoolExecutor() as pool:
        of_cluster = pool.submit(cluster.problem, may_reconcile=True)
        return of_clients(cluster) or of_cluster.result()


def of_clients(cluster: Cluster) -> str | None:
    for it in cluster.items('pvc,pods,obc', '-l', LABEL):
        if it.get('status', {}).get('phase', 'Pending') == 'Pending' and 'deletionTimestamp' not in it['metadata']:
            return f"{it['kind']} {it['metadata']['name']} is Pending"
    write = ['exec', 'deploy/writer', '--', 'dd', 'if=/dev/zero', 'of=/data/t', 'bs=64k', 'count=1', 'conv=fsync', 'status=none']
    if kubectl(cluster, write, timeout=10) is None:
        return 'the writer cannot write'
    if 'uploaded' not in (kubectl(cluster, ['logs', 'deploy/uploader', '--since', '15s']) or '').split():
        return 'the uploader cannot upload'
    return None
