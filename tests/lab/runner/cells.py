"""The common faults: each fault of a setting on each component, and each wrong reference. No table is shared with the program."""
import dataclasses
import re
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]
NS = 'rook-ceph'
RBD = 'rook-ceph.rbd.csi.ceph.com'
POD = 'spec.template.spec'
TAINT = 'dedicated'


@dataclasses.dataclass(frozen=True)
class Edit:
    """New values for fields of one object, by their paths, and the same as values of a Helm release."""
    target: str
    fields: Json
    release: str = ''
    values: Json = dataclasses.field(default_factory=dict)


@dataclasses.dataclass(frozen=True)
class Cell:
    name: str
    culprit: str  # a pattern for the headline
    choose: str = ''  # a pattern for the step that its user would choose
    needs: str = ''  # an object without which the lab cannot have it
    ns: str = NS
    before: tuple[str, ...] = ()  # arguments of kubectl
    edit: Edit | None = None
    deletes: str = ''
    after: tuple[str, ...] = ()
    creates: tuple[Json, ...] = ()
    fails: str = ''  # a pattern for the object whose Warning Event is the first symptom; without one that is the injection
    works: tuple[str, ...] = ()  # an object, a JSONPath, and its value once the fault is gone
    clean_up: tuple[str, ...] = ()


@dataclasses.dataclass(frozen=True)
class Component:
    name: str
    workload: str
    app: str
    source: str
    fields: dict[str, str]  # the paths in the source
    release: str = ''
    values: dict[str, str] = dataclasses.field(default_factory=dict)
    account: str = ''
    binding: str = ''
    secret: str = ''
    config_map: str = ''
    scales: bool = True
    ns: str = NS
    least: str = '12Mi'  # a limit at which it is killed


def of_cluster(name: str, workload: str, key: str, fields: str, **more: Any) -> Component:
    paths = {'resources': f'resources.{key}', 'affinity': f'placement.{key}.nodeAffinity', 'priority': f'priorityClassNames.{key}'}
    own = {field: path for field, path in paths.items() if field in fields}
    return Component(name, workload, f'app=rook-ceph-{name}', 'cephcluster/rook-ceph', {it: f'spec.{path}' for it, path in own.items()},
                     'rook-ceph-cluster', {it: f'cephClusterSpec.{path}' for it, path in own.items()}, **more)


def of_resource(name: str, workload: str, source: str, section: str, **more: Any) -> Component:
    paths = {'resources': 'resources', 'affinity': 'placement.nodeAffinity', 'priority': 'priorityClassName'}
    return Component(name, workload, f'app=rook-ceph-{name}', source, {it: f'spec.{section}.{path}' for it, path in paths.items()}, **more)


def of_driver(name: str, kind: str, suffix: str, section: str, **more: Any) -> Component:
    paths = {'resources': 'resources.plugin', 'affinity': 'affinity.nodeAffinity', 'priority': 'priorityClassName'}
    return Component(name, f'{kind}/{RBD}-{suffix}', f'app={RBD}-{suffix}', f'drivers.csi.ceph.io/{RBD}',
                     {it: f'spec.{section}.{path}' for it, path in paths.items()}, 'ceph-csi-drivers',
                     {it: f'drivers.rbd.{section}.{path}' for it, path in paths.items()},
                     account=f"{RBD.replace('.', '-')}-{suffix}-sa", scales=False, least='4Mi', **more)


def of_workload(name: str, workload: str, app: str, container: str, **more: Any) -> Component:
    paths = {'resources': f'containers[{container}].resources', 'image': f'containers[{container}].image', 'selector': 'nodeSelector',
             'priority': 'priorityClassName'}
    if workload.startswith('daemonset/'):
        del paths['selector']
    return Component(name, workload, app, workload, {it: f'{POD}.{path}' for it, path in paths.items()}, least='4Mi', **more)


MANAGER = 'ceph-csi-operator.controllerManager'
COMPONENTS = (
    of_workload('operator', 'deployment/rook-ceph-operator', 'app=rook-ceph-operator', 'rook-ceph-operator', release='rook-ceph',
                values={'resources': 'resources', 'image': 'image', 'selector': 'nodeSelector', 'priority': 'priorityClassName'},
                account='rook-ceph-system', binding='clusterrolebinding/rook-ceph-global'),
    of_workload('csi-operator', 'deployment/ceph-csi-controller-manager', 'control-plane=ceph-csi-op-controller-manager', 'manager',
                release='rook-ceph', values={'resources': f'{MANAGER}.manager.resources', 'image': f'{MANAGER}.manager.image',
                                             'selector': f'{MANAGER}.nodeSelector', 'priority': f'{MANAGER}.priorityClassName'},
                account='ceph-csi', binding='clusterrolebinding/ceph-csi-manager-rolebinding'),
    of_cluster('mon', 'deployment/rook-ceph-mon-b', 'mon', 'resources affinity priority', account='rook-ceph-default',
               secret='rook-ceph-mons-keyring'),
    of_cluster('mgr', 'deployment/rook-ceph-mgr-a', 'mgr', 'resources affinity priority', account='rook-ceph-mgr',
               secret='rook-ceph-mgr-a-keyring'),
    # Rook leaves the OSDs of a node alone that their affinity excludes.
    of_cluster('osd', 'deployment/rook-ceph-osd-1', 'osd', 'resources priority', account='rook-ceph-osd'),
    of_cluster('osd-prepare', 'job/rook-ceph-osd-prepare-node1', 'prepareosd', 'resources affinity', scales=False),
    of_cluster('exporter', 'deployment/rook-ceph-exporter-node1', 'exporter', 'resources priority', scales=False, least='1Mi'),
    of_resource('mds', 'deployment/rook-ceph-mds-shared-a', 'cephfilesystem/shared', 'metadataServer', secret='rook-ceph-mds-shared-a-keyring'),
    of_resource('rgw', 'deployment/rook-ceph-rgw-store-a', 'cephobjectstore/store', 'gateway', account='rook-ceph-rgw',
                secret='rook-ceph-rgw-store-a-keyring', config_map='rook-ceph-rgw-store-mime-types'),
    of_driver('csi-controller', 'deployment', 'ctrlplugin', 'controllerPlugin'),
    of_driver('csi-node-plugin', 'daemonset', 'nodeplugin', 'nodePlugin'),
    of_workload('multus', 'daemonset/kube-multus-ds', 'app=multus', 'kube-multus', ns='kube-system', account='multus', scales=False),
    of_workload('kube-ovn-cni', 'daemonset/kube-ovn-cni', 'app=kube-ovn-cni', 'cni-server', ns='kube-system', scales=False),
    of_workload('ovs-ovn', 'daemonset/ovs-ovn', 'app=ovs', 'openvswitch', ns='kube-system', scales=False),
    of_workload('kube-ovn-controller', 'deployment/kube-ovn-controller', 'app=kube-ovn-controller', 'kube-ovn-controller', ns='kube-system'),
    of_workload('whereabouts', 'daemonset/whereabouts', 'app=whereabouts', 'whereabouts', ns='kube-system', account='whereabouts', scales=False),
)


def nested(fields: Json) -> Json:
    """The patch with these values. `containers[name]` is the item of that name."""
    patch: Json = {}
    for path, value in fields.items():
        *parents, last = path.split('.')
        at = patch
        for key in parents:
            item = re.fullmatch(r'(\w+)\[(.+)]', key)
            at = at.setdefault(item[1], [{'name': item[2]}])[0] if item else at.setdefault(key, {})
        at[last] = value
    return patch


def requiring(key: str, value: str) -> Json:
    term = {'matchExpressions': [{'key': key, 'operator': 'In', 'values': [value]}]}
    return {'requiredDuringSchedulingIgnoredDuringExecution': {'nodeSelectorTerms': [term]}}


def of_component(it: Component, node_of_daemon: dict[str, str]) -> Iterator[Cell]:
    name = it.workload.split('/')[1]
    daemon_id = re.fullmatch(r'rook-ceph-(?:mon|osd|mds)-(.+)', name)
    restart = f"delete pod --wait=false -l {it.app}{f',ceph_daemon_id={daemon_id[1]}' if daemon_id else ''}"
    # Rook runs a Job with the mons' placement first, and updates one daemon of a kind after another.
    fails = re.sub(r'-(shared-a|store-a|node1|[ab1])$', '', name) + ('|detect-version' if it.name == 'mon' else '')
    choose = f"{it.source.split('/')[0]}.* {it.source.split('/')[1]}( |$)"

    def cell(fault: str, culprit: str, **more: Any) -> Cell:
        return Cell(f'{it.name}/{fault}', culprit, **{'choose': choose, 'fails': fails, **more}, needs=it.workload, ns=it.ns)

    def edit(field: str, value: Any, in_values: Any = None) -> Edit:
        values = {it.values[field]: in_values or value} if field in it.values else {}
        return Edit(it.source, {it.fields[field]: value}, it.release if values else '', values)

    yield cell('memory', it.least, edit=edit('resources', {key: {'memory': it.least} for key in ('limits', 'requests')}))
    yield cell('request', 'cpu.* 500\\b', edit=edit('resources', {'requests': {'cpu': '500'}, 'limits': {'cpu': None}}))
    if 'priority' in it.fields:
        yield cell('priority', 'storage-critical', edit=edit('priority', 'storage-critical'))
    if 'affinity' in it.fields:
        has_pod = not it.workload.startswith('daemonset/')
        yield cell('affinity', 'storage-node', edit=edit('affinity', requiring('role', 'storage-node')), fails=fails if has_pod else '')
    if 'selector' in it.fields:
        yield cell('selector', 'storage-node', edit=edit('selector', {'role': 'storage-node'}))
    if 'image' in it.fields:
        image = {'repository': 'docker.io/rooklab/missing', 'tag': 'v1.20.66'}
        yield cell('image', 'v1.20.66', edit=edit('image', 'docker.io/rooklab/missing:v1.20.66', image), choose='undo|' + choose)

    node, key = node_of_daemon.get(name, 'node2'), f'{TAINT}-{it.name}'
    tainted = {'before': (f'taint node {node} {key}=true:NoSchedule',), 'clean_up': (f'taint node {node} {key}-',)}
    if it.name in ('mon', 'osd'):
        yield cell('taint', key, after=(restart,), choose='taint node', **tainted)
    elif it.workload.startswith('deployment/') and 'affinity' in it.fields:
        yield cell('taint', key, edit=edit('affinity', requiring('kubernetes.io/hostname', node)), **tainted)
    elif 'selector' in it.fields:
        yield cell('taint', key, edit=edit('selector', {'kubernetes.io/hostname': node}), **tainted)

    for fault, kind, target in ('account', 'serviceaccount', it.account), ('secret', 'secret', it.secret), ('configmap', 'configmap', it.config_map):
        if target:
            yield cell(fault, re.escape(target), deletes=f'{kind}/{target}', after=(restart,), choose='create|restart')
    if it.binding:
        yield cell('permission', 'rook-ceph-global|ceph-csi-manager-role', deletes=it.binding, after=(restart,), choose='create', fails='')
    if it.scales:
        yield cell('scaled', 'scaled to 0', after=(f'scale {it.workload} --replicas 0',), choose='scale', fails='',
                   clean_up=(f'scale {it.workload} --replicas 1',))


def new(version: str, kind: str, spec: Json, **metadata: Any) -> Json:
    return {'apiVersion': version, 'kind': kind, 'metadata': {'name': 'cell', 'namespace': 'default', **metadata}, 'spec': spec}


def pvc(storage_class: str, **metadata: Any) -> Json:
    spec = {'storageClassName': storage_class, 'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '8Mi'}}}
    return new('v1', 'PersistentVolumeClaim', spec, **metadata)


def obc(storage_class: str) -> Json:
    return new('objectbucket.io/v1alpha1', 'ObjectBucketClaim', {'storageClassName': storage_class, 'generateBucketName': 'cell'})


def of_others() -> Iterator[Cell]:
    images = 'configmap/rook-csi-operator-image-set-configmap'
    reload = ('rollout restart deployment/ceph-csi-controller-manager',)
    for name, key, fails in ('csi-controller', 'provisioner', 'ctrlplugin'), ('csi-node-plugin', 'registrar', 'nodeplugin'):
        repository = f'registry.k8s.io/sig-storage/csi-{key}'
        edit = Edit(images, {f'data.{key}': f'{repository}:v6.20.0'}, 'rook-ceph', {f'csi.{key}': {'repository': repository, 'tag': 'v6.20.0'}})
        yield Cell(f'{name}/image', 'v6.20.0', 'image-set', images, edit=edit, after=reload, fails=fails)
    edit = Edit('cephcluster/rook-ceph', {'spec.cephVersion.image': 'quay.io/ceph/ceph:v20.2.44'}, 'rook-ceph-cluster', {'cephImage.tag': 'v20.2.44'})
    yield Cell('ceph/image', 'v20.2.44', 'cephcluster', edit=edit, fails='detect-version')
    field, directory = 'nodePlugin.kubeletDirPath', '/data/kubelet'
    edit = Edit(f'drivers.csi.ceph.io/{RBD}', {f'spec.{field}': directory}, 'ceph-csi-drivers', {f'drivers.rbd.{field}': directory})
    yield Cell('csi-node-plugin/host-path', directory, 'drivers', edit.target, edit=edit, fails='nodeplugin')
    binding = f"clusterrolebinding/{RBD.replace('.', '-')}-ctrlplugin-crb"
    yield Cell('csi-controller/permission', 'ctrlplugin-cr', 'create', binding, deletes=binding, creates=(pvc('block'),), works=BOUND)


def of_network_permissions() -> Iterator[Cell]:
    """They show when a pod needs its networks, so an OSD is restarted."""
    restart = 'delete pod --wait=false --field-selector spec.nodeName=node2'
    bindings = {'multus': 'multus', 'whereabouts': 'whereabouts', 'kube-ovn-cni': 'kube-ovn-cni', 'kube-ovn-controller': 'ovn'}
    for name, binding in bindings.items():
        # kube-ovn-cni works from its cache until it restarts.
        own = (f'{restart} -l app={name}',) if name == 'kube-ovn-cni' else ()
        target = f'clusterrolebinding/{binding}'
        yield Cell(f'{name}/permission', rf'(?i)(?=.*(role|binding))(?=.*\b{binding}\b)', 'create', target, 'kube-system',
                   deletes=target, after=(*own, f'{restart} -n {NS} -l app=rook-ceph-osd'))


def of_network() -> list[Cell]:
    return [*(cell for it in COMPONENTS if it.ns == 'kube-system' for cell in of_component(it, {})), *of_network_permissions()]


BOUND = ('pvc/cell', '{.status.phase}', 'Bound')
HAS_BUCKET = ('obc/cell', '{.status.phase}', 'Bound')


def of_references(classes: dict[str, Json]) -> Iterator[Cell]:
    def wrong_class(name: str, culprit: str, choose: str, model: str, provisioner: str = '', **parameters: str) -> Cell:
        changed = {key: next((new for end, new in parameters.items() if key.endswith(end)), old) for key, old in classes[model]['parameters'].items()}
        copy = {**classes[model], 'metadata': {'name': 'cell'}, 'provisioner': provisioner or classes[model]['provisioner'], 'parameters': changed}
        request, works = (obc('cell'), HAS_BUCKET) if model == 'bucket' else (pvc('cell'), BOUND)
        return Cell(f'class/{name}', culprit, choose, creates=(copy, request), works=works)

    yield wrong_class('pool-missing', 'fastpool', 'replicapool', 'block', pool='fastpool')
    yield wrong_class('pool-of-rbd', 'replicapool', 'shared-data', 'files', pool='replicapool')
    yield wrong_class('filesystem-missing', 'myfs', 'shared', 'files', fsName='myfs', pool='myfs-replicated')
    yield wrong_class('cluster-id', 'ceph-prod', 'clusterID', 'block', clusterID='ceph-prod')
    yield wrong_class('driver-missing', 'storage.rbd.csi', 'provisioner', 'block', 'storage.rbd.csi.ceph.com')
    yield wrong_class('driver-of-cephfs', 'cephfs.csi', 'provisioner', 'block', 'rook-ceph.cephfs.csi.ceph.com')
    yield wrong_class('secret-namespace', 'kube-public', 'namespace', 'block', **{'secret-namespace': 'kube-public'})
    yield wrong_class('secret-missing', 'rbd-provisoner', 'secret', 'block', **{'provisioner-secret-name': 'rook-csi-rbd-provisoner'})
    yield wrong_class('secret-of-cephfs', 'cephfs-provisioner', 'secret', 'block', **{'provisioner-secret-name': 'rook-csi-cephfs-provisioner'})
    yield wrong_class('store-missing', 'my-store', 'objectStoreName', 'bucket', objectStoreName='my-store')
    yield wrong_class('store-namespace', 'rook-cep\\b', 'objectStoreNamespace', 'bucket', objectStoreNamespace='rook-cep')
    yield wrong_class('bucket-provisioner', 'storage.ceph.rook.io', 'provisioner', 'bucket', 'storage.ceph.rook.io/bucket')
    created = ('delete storageclass standard --ignore-not-found',)
    yield Cell('pvc/class-missing', 'standard', 'rbd', creates=(pvc('standard'),), works=BOUND, clean_up=created)
    yield Cell('pvc/class-for-buckets', 'bucket', 'block', creates=(pvc('bucket'),), works=BOUND)
    annotated = pvc('block', annotations={'volume.beta.kubernetes.io/storage-class': 'standard'})
    yield Cell('pvc/class-overridden', 'standard', 'annotations', creates=(annotated,), works=BOUND, clean_up=created)
    yield Cell('obc/class-missing', 'standard', 'store', creates=(obc('standard'),), works=HAS_BUCKET, clean_up=created)
    yield Cell('obc/class-for-volumes', 'block', 'bucket', creates=(obc('block'),), works=HAS_BUCKET)
    user = new('ceph.rook.io/v1', 'CephObjectStoreUser', {'store': 'my-store'}, namespace=NS)
    yield Cell('user/store-missing', 'my-store', 'store', creates=(user,), works=('cephobjectstoreuser/cell', '{.status.phase}', 'Ready'))
    snapshot = new('snapshot.storage.k8s.io/v1', 'VolumeSnapshot', {'volumeSnapshotClassName': 'csi-snapclass', 'source': {'persistentVolumeClaimName': 'block'}})
    yield Cell('snapshot/class-missing', 'csi-snapclass', 'rbd', 'volumesnapshotclass/rbd', creates=(snapshot,),
               works=('volumesnapshot/cell', '{.status.readyToUse}', 'true'))


def every(classes: dict[str, Json], node_of_daemon: dict[str, str]) -> list[Cell]:
    return [*(cell for it in COMPONENTS for cell in of_component(it, node_of_daemon)), *of_others(), *of_references(classes),
            *of_network_permissions()]
