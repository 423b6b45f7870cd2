"""Whether a mutation bites, judged without kubectl-rookdoctor. It needs manifests/volumes.yaml and object.yaml."""
import json
import subprocess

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
    """Creates a PVC of each class, and a pod that mounts the CephFS one."""
    def metadata(name):
        return {'generateName': f'new-{name}-', 'labels': {LABEL: 'true'}}

    for name in CLASSES:
        spec = {'storageClassName': name, 'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '8Mi'}}}
        pvc = {'apiVersion': 'v1', 'kind': 'PersistentVolumeClaim', 'metadata': metadata(name), 'spec': spec}
        created = kubectl(cluster, ['create', '-f', '-', '-o', 'jsonpath={.metadata.name}'], json.dumps(pvc))
    container = {'name': 'app', 'image': 'rooklab/shell', 'imagePullPolicy': 'Never', 'command': ['sleep', '900'],
                 'volumeMounts': [{'name': 'data', 'mountPath': '/data'}]}
    spec = {'terminationGracePeriodSeconds': 1, 'containers': [container], 'volumes': [{'name': 'data', 'persistentVolumeClaim': {'claimName': created}}]}
    kubectl(cluster, ['create', '-f', '-'], json.dumps({'apiVersion': 'v1', 'kind': 'Pod', 'metadata': metadata('reader'), 'spec': spec}))


def delete_volumes(cluster):
    kubectl(cluster, ['delete', 'pods,pvc', '-l', LABEL, '--wait=false'])


def problem(cluster):
    """The first thing that a user would notice, or None."""
    for it in cluster.items('pvc,pods', '-l', LABEL):
        if it['status']['phase'] == 'Pending' and 'deletionTimestamp' not in it['metadata']:
            return f"{it['kind']} {it['metadata']['name']} is Pending"
    write = ['exec', 'deploy/writer', '--', 'dd', 'if=/dev/zero', 'of=/data/t', 'bs=64k', 'count=1', 'conv=fsync', 'status=none']
    if kubectl(cluster, write, timeout=10) is None:
        return 'the writer cannot write'
    if 'uploaded' not in (kubectl(cluster, ['logs', 'deploy/uploader', '--since', '15s']) or '').split():
        return 'the uploader cannot upload'
    return cluster.problem()
