"""Mistakes that nobody picked: each is drawn from the live cluster's objects, fields and Ceph settings."""
import copy
import dataclasses
import functools
import json
import random
import re

from .cluster import Cluster

NS = 'rook-ceph'
TOOLBOX = ['-n', NS, 'exec', 'deploy/rook-ceph-tools', '--', 'ceph', '--connect-timeout', '20']
KINDS = ['deployments', 'daemonsets', 'services', 'configmaps', 'serviceaccounts', 'rolebindings', 'clusterrolebindings',
         'storageclasses', 'cephblockpools', 'cephfilesystems', 'cephobjectstores', 'cephconnections', 'clientprofiles',
         'drivers.csi.ceph.io']
GROUPS = ['pool', 'quota', 'filesystem', 'map', 'crush', 'caps', 'config']
POD_COUNTS = ('replicas', 'instances', 'activeCount')
NOT_CONTENT = ('apiVersion', 'kind', 'metadata', 'status')
QUANTITY = re.compile(r'(\d+)[KMGT]i?')


@dataclasses.dataclass
class Mutation:
    """`apply` and `revert` are lists of kubectl's arguments and its stdin. `field` is empty if the object is deleted."""
    object: str
    field: str
    mistake: str
    apply: list
    revert: list
    restart: list = dataclasses.field(default_factory=list)

    @property
    def id(self):
        return f'{self.object} {self.field} {self.mistake}'

    def is_named_by(self, finding):
        """Whether the finding, with its evidence and remedy, has the object's name and the field's last key."""
        text = json.dumps([finding[key] for key in ('summary', 'objects', 'evidence', 'remedy')])
        words = [self.object.split('/')[-1], re.sub(r'(\.\d+)+$', '', self.field).split('.')[-1]]
        return all(re.search(rf'(?<![a-z0-9]){re.escape(word)}(?![a-z0-9])', text, re.IGNORECASE) for word in words if word)


def field_of(mutation_id):
    """The kind of the object and the field, without names and indices. For a deletion the object counts."""
    name, field, _ = mutation_id.split(' ', 2)
    return re.split('[/.]', name)[0] if field and not field.endswith('caps') else name.rstrip('0123456789'), re.sub(r'\.\d+', '', field)


def misspelt(text, rng):
    letters = [at for at, letter in enumerate(text) if letter.isalpha()]
    at = rng.choice(letters)
    return text[:at] + text[at + 1:]


def mistakes(value, others, rng):
    """The wrong values that a person might write instead, by the kind of mistake."""
    wrong = {}
    if isinstance(value, bool):
        return {'other value': not value}
    if isinstance(value, (int, float)) or value.isdigit():
        number = float(value) if isinstance(value, float) else int(value)
        smaller = number / 100 if isinstance(value, float) else number >> (20 if number >> 20 else 10)
        wrong = {'zero': type(value)(0), 'wrong unit': type(value)(smaller or number * 1000 or 1024)}
    elif quantity := QUANTITY.fullmatch(value):
        wrong = {'wrong unit': quantity[1] + 'Ki'}
    elif re.search('[a-z]', value):
        wrong = {'misspell': misspelt(value, rng)}
    if others := sorted({json.dumps(it) for it in others if it != value and type(it) is type(value)}):
        wrong['other value'] = json.loads(rng.choice(others))
    return {name: it for name, it in wrong.items() if it != value}


def leaves(value, path=()):
    children = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else None
    if children is None:
        yield path, value
    for key, child in children or ():
        if child is not None and (path or key not in NOT_CONTENT):
            yield from leaves(child, (*path, key))


def patched(it, path, value):
    it = parent = copy.deepcopy(it)
    for key in path[:-1]:
        parent = parent[key]
    if value is None:
        del parent[path[-1]]
    else:
        parent[path[-1]] = value
    return it


def portable(it):
    """Without what the API server has assigned. `managedFields` stay, so that a revert leaves no trace for later runs."""
    metadata = {key: value for key, value in it['metadata'].items() if key not in ('uid', 'resourceVersion', 'creationTimestamp')}
    return {**it, 'metadata': metadata}


def restart_of(name, cluster):
    """Deletes the pods that have read an object at their start."""
    users = [pod for pod in cluster.items('pods', '-n', NS) if f'"{name}"' in json.dumps(pod['spec']) and 'tools' not in pod['metadata']['name']]
    if controller := users and re.search(r'\.(\w+)\.csi\.ceph\.com-ctrlplugin', users[0]['metadata']['name']):
        return restart_controller(controller[1], cluster)
    # By its labels and node, because the revert restarts its successor.
    return [(['-n', NS, 'delete', 'pod', '-l', ','.join(map('='.join, pod['metadata'].get('labels', {}).items())),
              '--field-selector', f"spec.nodeName={pod['spec'].get('nodeName', '')}", '--wait=false'], None) for pod in users[:1]]


def restart_controller(driver, cluster):
    """Also deletes its Leases: otherwise PVCs wait two minutes for a new leader, whatever was changed."""
    leases = [it['metadata']['name'] for it in cluster.items('leases', '-n', NS) if f'-{driver}-csi-ceph-com' in it['metadata']['name']]
    return [(['-n', NS, 'delete', 'pod', '-l', f'app={NS}.{driver}.csi.ceph.com-ctrlplugin', '--grace-period=1'], None),
            (['-n', NS, 'delete', 'lease', '--ignore-not-found', *leases], None)]


def of_kubernetes(kind, cluster, rng):
    objects = [it for it in cluster.items(kind, '-n', NS, '--show-managed-fields') if NS in json.dumps(it)]
    objects = [it for it in objects if it['metadata']['name'] not in ('rook-ceph-tools', 'kube-root-ca.crt')]
    if not objects:
        return None
    it = rng.choice(objects)
    name, fields = it['metadata']['name'], list(leaves(it))
    target, original = ['-n', NS, kind, name], json.dumps(portable(it))
    recreate = [(['replace', '--force', '-f', '-'], original)]
    restart = restart_of(name, cluster) if kind in ('configmaps', 'serviceaccounts') else []
    # A finalizer would destroy data, which no revert restores.
    if not it['metadata'].get('finalizers') and (not fields or rng.random() < 0.15):
        return Mutation(f"{it['kind']}/{name}", '', 'delete', [(['delete', *target, '--wait=false'], None)], recreate, restart)
    if not fields:
        return None
    path, value = rng.choice(fields)
    peers = [other for peer in objects for at, other in leaves(peer) if at[-1] == path[-1]]
    mistake, wrong = rng.choice(sorted({**mistakes(value, peers, rng), 'delete': None}.items()))
    if path[-1] in POD_COUNTS and mistake == 'wrong unit':  # a thousand pods use up the PIDs of the host
        return None
    if kind == 'storageclasses':  # immutable
        apply, revert = [(['replace', '--force', '-f', '-'], json.dumps(patched(portable(it), path, wrong)))], recreate
    else:
        pointer = ''.join('/' + str(key).replace('~', '~0').replace('/', '~1') for key in path)
        edit = {'op': 'remove', 'path': pointer} if wrong is None else {'op': 'replace', 'path': pointer, 'value': wrong}
        restore = [{'op': 'add', 'path': f'/{path[0]}', 'value': it[path[0]]},
                   {'op': 'add', 'path': '/metadata/managedFields', 'value': it['metadata'].get('managedFields', [])}]
        apply, revert = ([(['patch', *target, '--type', 'json', '-p', json.dumps(patch)], None)] for patch in ([edit], restore))
    return Mutation(f"{it['kind']}/{name}", '.'.join(map(str, path)), mistake, apply, revert, restart)


def ceph(*words):
    return [([*TOOLBOX, *(word if isinstance(word, str) else json.dumps(word) for word in words)], None)]


def settings(group, cluster, rng):
    """One group of Ceph's settings: for each its object, field and value, and the command that sets it."""
    def read(*words):
        return cluster.kubectl(*TOOLBOX, *words, '--format', 'json')

    if group in ('pool', 'quota'):
        pool = rng.choice(read('osd', 'pool', 'ls'))
        if group == 'quota':
            quota = read('osd', 'pool', 'get-quota', pool)
            return [(f'pool/{pool}', key, quota[f'quota_{key}'], ['osd', 'pool', 'set-quota', pool, key]) for key in ('max_bytes', 'max_objects')]
        # Splitting and merging PGs takes too long to revert.
        values = {key: it for key, it in read('osd', 'pool', 'get', pool, 'all').items() if not re.match('pool|pgp?_num', key)}
        return [(f'pool/{pool}', key, it, ['osd', 'pool', 'set', pool, key]) for key, it in values.items()]
    if group == 'filesystem':
        maps = [it['mdsmap'] for it in read('fs', 'dump')['filesystems']]
        return [(f"filesystem/{fs['fs_name']}", key, it, ['fs', 'set', fs['fs_name'], key])
                for fs in maps for key, it in {**fs, **fs['flags_state']}.items() if isinstance(it, int)]
    if group == 'map':
        return [('', key, round(it, 2), ['osd', 'set-' + key.replace('_', '-')]) for key, it in read('osd', 'dump').items() if key.endswith('_ratio')]
    if group == 'crush':
        commands = {'crush_weight': ['osd', 'crush', 'reweight'], 'reweight': ['osd', 'reweight'], 'primary_affinity': ['osd', 'primary-affinity']}
        return [(it['name'], key, float(it[key]), [*command, it['name']])
                for it in read('osd', 'tree')['nodes'] if it['type'] == 'osd' for key, command in commands.items()]
    if group == 'caps':
        user = rng.choice([it for it in read('auth', 'ls')['auth_dump'] if not re.search('admin|bootstrap', it['entity'])])
        caps = user['caps']
        return [(user['entity'], f'{key}.caps', it, ['auth', 'caps', user['entity'], *(word for pair in caps.items() if pair[0] != key for word in pair), key])
                for key, it in caps.items()]
    section, daemon = rng.choice([('osd', 'osd.0'), ('mon', 'mon.a'), ('mds', 'mds.a'), ('client', 'client.rgw')])
    prefix = 'rgw' if section == 'client' else section
    name = rng.choice([it for it in read('config', 'ls') if re.match(rf'{prefix}_.*(max|limit|size|target|timeout|interval|ratio)', it)])
    return [(section, name, read('config', 'get', daemon, name), ['config', 'set', section, name])]


def of_ceph(group, cluster, rng):
    found = [it for it in settings(group, cluster, rng) if isinstance(it[2], (str, int, float))]
    if not found:
        return None
    name, field, value, command = rng.choice(found)
    wrong = mistakes(value, [it[2] for it in found if isinstance(it[2], str)], rng)
    if not wrong:
        return None
    mistake, wrong = rng.choice(sorted(wrong.items()))
    revert = ceph(*command, value)
    if command[0] == 'config' and not any((it['section'], it['name']) == (name, field) for it in cluster.kubectl(*TOOLBOX, 'config', 'dump', '--format', 'json')):
        revert = ceph('config', 'rm', name, field)
    # A client keeps its caps until it connects again.
    app = re.match(r'client\.csi-(\w+)-provisioner', name)
    restart = restart_controller(app[1], cluster) if app else []
    if group == 'caps' and (daemon := re.match(r'(osd|mgr|mds)\.(.+)|client\.(rgw)\.([^.]+)', name)):
        kind, which = filter(None, daemon.groups())
        restart = [(['-n', NS, 'delete', 'pod', '-l', f'app=rook-ceph-{kind},{kind}={which}', '--grace-period=1'], None)]
    return Mutation(name, field, mistake, ceph(*command, wrong), revert, restart)


class Snapshot:
    """The cluster, where each read is made once: many draws are discarded."""

    def __init__(self, cluster: Cluster) -> None:
        self.items, self.kubectl = functools.cache(cluster.items), functools.cache(cluster.kubectl)


def draw(source: str, cluster: Snapshot, rng: random.Random) -> Mutation | None:
    """`source` is one of KINDS or GROUPS."""
    return (of_kubernetes if source in KINDS else of_ceph)(source, cluster, rng)


def decoys(cluster, rng):
    """Two harmless changes."""
    name = rng.choice(cluster.items('services', '-n', NS))['metadata']['name']
    annotate = ['-n', NS, 'annotate', '--overwrite', 'service', name]
    section, option, value = rng.choice([('osd', 'osd_scrub_begin_hour', 1), ('mon', 'mon_max_log_epochs', 600), ('global', 'debug_asok', '0/5')])
    return [Mutation(f'Service/{name}', 'team', 'decoy', [([*annotate, 'team=storage'], None)], [([*annotate, 'team-'], None)]),
            Mutation(section, option, 'decoy', ceph('config', 'set', section, option, value), ceph('config', 'rm', section, option))]
