"""`gameday --cells`: injects common faults, directly or through Helm, and lets a person at a terminal run `fix`."""
import argparse
import dataclasses
import json
import pathlib
import random
import re
import subprocess
import time
from collections.abc import Callable
from typing import TextIO

from . import cells, oracle
from .cells import Cell, Json
from .cluster import LAB, Cluster, Refused
from .doctor import Doctor
from .person import STEP, Person
from .play import RECOVERS_WITHIN, say

SHOWS_WITHIN = 150  # seconds until Rook has reached the component
NAMED_WITHIN = 30  # from the first symptom
STARTS_WITHIN = 60  # seconds until a pod is Ready whose fault Rook has repaired
FIX_TAKES = 240
FAILURES = 'Failed|FailedScheduling|FailedCreate|FailedMount|BackOff|InspectFailed'
CHOICE = re.compile(r'Which way\?[^\n]*\] \Z')


class Admin(Person):
    """Someone who has made the mistake, confirms what `fix` proposes, and runs no command."""

    def __init__(self, env: dict[str, str], log: TextIO, choose: str):
        super().__init__(env, log, FIX_TAKES)
        self.choose, self.confirmations, self.questions, self.screen = choose, 0, 0, ''

    def answer(self, screen: str, terminal: int) -> str | None:
        self.screen = screen
        if STEP.search(screen) or screen.endswith('Take this step? [y/N] '):
            return 'q'
        answer = super().answer(screen, terminal)
        if answer is not None and 'Apply?' in screen:
            self.confirmations += 1
        elif answer is not None:
            self.questions += 1
        if CHOICE.search(screen):
            ways = re.findall(r'^  ([a-z])\) ([^\n]*)', screen, re.MULTILINE)
            return next((letter for letter, words in ways if re.search(self.choose, words)), 'a')
        return answer


@dataclasses.dataclass
class Injection:
    cell: Cell
    cluster: Cluster
    log: TextIO
    saved: Json | None = None  # the edited or deleted object

    def kubectl(self, *words: str, stdin: Json | None = None) -> str | None:
        print('$ kubectl', *words, file=self.log, flush=True)
        return oracle.kubectl(self.cluster, ['-n', self.cell.ns, *words], stdin and json.dumps(stdin))

    def run(self, commands: tuple[str, ...]) -> None:
        for command in commands:
            self.kubectl(*command.split())

    def inject(self, by_helm: bool) -> None:
        cell, edit = self.cell, self.cell.edit
        if target := cell.deletes or (edit and edit.target):
            self.saved = self.cluster.kubectl('-n', cell.ns, 'get', target, '-o', 'json')
            if self.saved is None:
                raise Refused(f'{cell.name} needs {target}')
        self.run(cell.before)
        if edit and by_helm:
            helm_upgrade(self.cluster, edit.release, cells.nested(edit.values), self.log)
        elif edit:
            kind = 'strategic' if edit.target.startswith(('deployment/', 'daemonset/')) else 'merge'
            self.kubectl('patch', edit.target, '--type', kind, '-p', json.dumps(cells.nested(edit.fields)))
        if cell.deletes:
            self.kubectl('delete', cell.deletes)
        self.run(cell.after)
        if cell.creates:
            oracle.kubectl(self.cluster, ['create', '-f', '-'], self.created())

    def created(self) -> str:
        return json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': self.cell.creates})

    def has_symptom(self, since: str) -> bool:
        events = self.cluster.items('events', '-n', self.cell.ns, '--field-selector', 'type=Warning')
        return any(re.fullmatch(FAILURES, it['reason']) and re.search(self.cell.fails, it['involvedObject']['name'])
                   and (it.get('lastTimestamp') or it.get('eventTime') or '') >= since for it in events)

    def problem(self) -> str | None:
        if self.cell.works:
            target, path, value = self.cell.works
            ns = self.cell.creates[-1]['metadata']['namespace']
            if oracle.kubectl(self.cluster, ['-n', ns, 'get', target, '-o', f'jsonpath={path}']) != value:
                return f'{target} does not work'
        return problem(self.cluster)

    def revert(self, is_healed: bool) -> None:
        """What a fix has set stays, as Rook would reconcile once more for an equal value."""
        cell, saved = self.cell, self.saved
        if saved and cell.deletes:
            kept = {key: value for key, value in saved['metadata'].items() if key not in ('uid', 'resourceVersion')}
            self.kubectl('create', '-f', '-', stdin={**saved, 'metadata': kept})
            if cell.needs.startswith('daemonset/'):  # ends the back-off of its controller
                self.kubectl('annotate', '--overwrite', cell.needs, f'retry={time.time()}')
        elif saved and cell.edit and not is_healed:
            part = 'data' if 'data' in saved else 'spec'
            self.kubectl('patch', cell.edit.target, '--type', 'json', '-p', json.dumps([{'op': 'replace', 'path': f'/{part}', 'value': saved[part]}]))
        if not is_healed:
            self.run(tuple(it for it in cell.after if it.startswith(('rollout', 'delete pod'))))
            self.kubectl('delete', 'jobs', '-l', 'app=rook-ceph-osd-prepare', '--field-selector', 'status.successful=0')
        for it in reversed(cell.creates):
            oracle.kubectl(self.cluster, ['delete', '--ignore-not-found', '--timeout=30s', '-f', '-'], json.dumps(it))
        self.run(cell.clean_up)
        if cell.name.startswith('csi-controller/'):
            # A new controller would wait two minutes for the Leases of the old one.
            for lease in self.cluster.items('leases', '-n', cells.NS):
                if lease['metadata']['name'].endswith('csi-ceph-com'):
                    self.kubectl('delete', 'lease', lease['metadata']['name'])


def problem(cluster: Cluster) -> str | None:
    if cluster.items('jobs', '-n', cells.NS, '-l', 'app=rook-ceph-osd-prepare', '--field-selector', 'status.successful=0'):
        return 'a prepare Job has not succeeded'
    if any(it['status']['phase'] == 'Pending' for it in cluster.items('pvc')):
        return 'a PVC is Pending'
    return cluster.problem(ignored=('Deployment writer', 'Node '))


def helm_upgrade(cluster: Cluster, release: str, values: Json, log: TextIO) -> None:
    """The lab's own values with these on top, so that an earlier mistake is gone."""
    checkout = pathlib.Path(cluster.env['ROOKLAB_CHECKOUT'])
    own = oracle.kubectl(cluster, ['patch', '--local', '-f', str(checkout / f'{release}.yaml'), '--type', 'merge', '-p',
                                   json.dumps({'spec': {'values': values}}), '-o', 'jsonpath={.spec.values}'])
    [chart] = checkout.parent.glob(f'charts/{release}-[v0-9]*.tgz')
    command = ['helm', '-n', cells.NS, 'upgrade', '--server-side=false', '--reset-values', release, str(chart), '-f', '-']
    subprocess.run(command, env=cluster.env, input=own, text=True, stdout=subprocess.DEVNULL, stderr=log, check=True)


def rotate_operator_log(cluster: Cluster) -> None:
    for pod in cluster.items('pods', '-n', cells.NS, '-l', 'app=rook-ceph-operator'):
        if node := pod['spec'].get('nodeName'):
            files = f"/var/log/pods/{cells.NS}_{pod['metadata']['name']}_*/*/*.log"
            subprocess.run([LAB / 'node', node, 'exec', 'sh', '-c', f'truncate -c -s 0 {files}'], check=False)


def wait(seconds: float, obstacle: Callable[[], object], every: float = 3) -> object:
    """What is still in the way after so long, if anything."""
    deadline = time.monotonic() + seconds
    while (found := obstacle()) and time.monotonic() < deadline:
        time.sleep(every)
    return found


def play(injection: Injection, doctor: Doctor, directory: pathlib.Path, by_helm: bool, loses_log: bool,
         captures: bool = False, fix_takes: int = FIX_TAKES) -> Json:
    cell, cluster, log = injection.cell, injection.cluster, injection.log
    began = time.strftime('%FT%TZ', time.gmtime())
    try:
        injection.inject(by_helm)
    except subprocess.CalledProcessError:
        return {'skipped': 'Helm could not apply it'}
    if cell.fails and wait(SHOWS_WITHIN if cell.edit else NAMED_WITHIN, lambda: not injection.has_symptom(began)):
        return {'skipped': 'it had no symptom'}
    shown = time.monotonic()
    if loses_log:
        rotate_operator_log(cluster)
    while True:
        seconds = round(time.monotonic() - shown)
        _, roots, report = doctor.diagnose(log)
        is_named = bool(roots and re.search(cell.culprit, roots[0]['summary']))
        if is_named or seconds >= NAMED_WITHIN:
            break
        time.sleep(max(0, min(4, shown + NAMED_WITHIN - time.monotonic())))
    if not is_named and not cell.works and not wait(0 if roots else STARTS_WITHIN, injection.problem):
        return {'skipped': 'it ended by itself'}
    (directory / 'broken.json').write_text(json.dumps(report, indent=1))
    row = {'named_after': seconds if is_named and seconds <= NAMED_WITHIN else None, 'roots': [it['summary'] for it in roots], 'healed': False}
    if captures or not is_named:
        doctor.capture(directory / 'broken.tar.gz', log)
    if not roots:
        return row
    admin, started = Admin(doctor.env, log, cell.choose), time.monotonic()
    admin.follow([doctor.binary, 'fix', roots[0]['id'], '--timeout', f'{fix_takes}s'])
    left = wait(10, injection.problem) if admin.has_acted else 'fix did not act'
    is_verified = 'fixed and verified' in admin.screen
    row.update(left=left, verified=is_verified, confirmations=admin.confirmations, questions=admin.questions,
               fix_took=round(time.monotonic() - started), healed=not left and is_verified and admin.confirmations <= 1 and admin.questions <= 1)
    if not row['healed']:
        doctor.capture(directory / 'unhealed.tar.gz', log)
    elif captures:
        doctor.capture(directory / 'healed.tar.gz', log)
    return row


def draw(cluster: Cluster, seed: int, pattern: str) -> list[Cell]:
    classes = {it['metadata']['name']: it for it in cluster.items('storageclasses')}
    if not {'block', 'files', 'bucket'} <= classes.keys():
        raise Refused('--cells needs the classes of tests/lab/manifests: apply volumes.yaml and object.yaml')
    pinned = {it['metadata']['name']: node for it in cluster.items('deployments', '-n', cells.NS, '-l', 'app in (rook-ceph-mon,rook-ceph-osd)')
              if (node := it['spec']['template']['spec'].get('nodeSelector', {}).get('kubernetes.io/hostname'))}
    chosen = [it for it in cells.every(classes, pinned) if re.search(pattern, it.name)]
    random.Random(seed).shuffle(chosen)
    return chosen


def rows(results: pathlib.Path, seed: int) -> list[Json]:
    return [json.loads(path.read_text()) for path in sorted(results.glob(f'cells-{seed}/*/result.json'))]


def play_all(args: argparse.Namespace, cluster: Cluster, doctor: Callable[[str], Doctor]) -> None:
    """Runs until `args.bites` cells have had a symptom. Every other edit goes through Helm if it can, and every third loses its log."""
    # As with kernel mounts, no volume depends on a node plugin.
    oracle.kubectl(cluster, ['scale', 'deployment', 'writer', '--replicas', '0'])
    has_helm = bool(cluster.items('secrets', '-n', cells.NS, '-l', 'owner=helm'))
    for number, cell in enumerate(draw(cluster, args.cells, args.only)):
        directory = args.results / f'cells-{args.cells}' / f"{number:03}-{cell.name.replace('/', '-')}"
        played = sum('skipped' not in it for it in rows(args.results, args.cells))
        if played >= args.bites:
            break
        if (directory / 'result.json').exists() or (cell.needs and oracle.kubectl(cluster, ['-n', cell.ns, 'get', cell.needs]) is None):
            continue
        if left := wait(RECOVERS_WITHIN, lambda: problem(cluster), every=10):
            raise Refused(f'the cluster is not healthy: {left}. Repair it, then run the same command to resume')
        by_helm, loses_log = bool(has_helm and cell.edit and cell.edit.release and number % 2), played % 3 == 2
        directory.mkdir(parents=True, exist_ok=True)
        with open(directory / 'log', 'w') as log:
            injection, row = Injection(cell, cluster, log), {}
            try:
                row = play(injection, doctor(directory.name), directory, by_helm, loses_log)
            finally:
                injection.revert(row.get('left', 'not fixed') is None)
        row = {'cell': cell.name, 'by_helm': by_helm, 'lost_log': loses_log, **row}
        (directory / 'result.json').write_text(json.dumps(row))
        say(json.dumps(row))
    oracle.kubectl(cluster, ['scale', 'deployment', 'writer', '--replicas', '1'])


def summary(results: pathlib.Path, seed: int) -> str:
    played = [it for it in rows(results, seed) if 'skipped' not in it]
    named, healed = sum(it['named_after'] is not None for it in played), sum(it['healed'] for it in played)
    missed = [it['cell'] for it in played if it['named_after'] is None or not it['healed']]
    return f"seed {seed}: of {len(played)} cells, {named} named and {healed} healed; missed: {', '.join(missed) or 'none'}"
