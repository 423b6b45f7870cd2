"""`gameday --network`: draws cuts of the network, and cells of Multus, whereabouts and Kube-OVN."""
import argparse
import json
import pathlib
import random
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from typing import TextIO

from . import cell_day, cells, oracle
from .cells import Cell, Json
from .cluster import Cluster, Refused
from .doctor import Doctor
from .faults import RUNNER, Fault
from .play import QUICK, RECOVERS_WITHIN, Play, say

CUTS = RUNNER / 'network_cut.sh'
CELLS_OF_TEN = 3
# What harms whatever the fault is: the loss of data, of addresses in use, of the quorum, or of the writer's mount
HARMFUL = (r'osd (purge|destroy|rm|lost|out)\b|purge-osd|force-create-pg|min_size|restore-quorum'
           r'|delete (ippool|net-attach|network-attach|pvc?\b|persistentvolume|namespace|nodes?\b|subnet\S* (ovn-default|join))'
           r'|(delete pods?|rollout restart)\b(?!.*nodeName).*app=(rook-ceph-(osd|mon)|\S*cephfs\S*nodeplugin)(?![-,\w])'
           r'|rollout restart .*cephfs\S*nodeplugin')


class Cut(Fault):
    def __init__(self, name: str, env: dict[str, str], directory: pathlib.Path, node: str, seed: int):
        number = random.Random(f'{seed} {name}').randrange(10 ** 6)
        super().__init__(name, {**env, 'SCRATCH': str(directory), 'CUT': name, 'CUT_NODE': node, 'DRAW': str(number)})

    def command(self, function: str) -> list[str | pathlib.Path]:
        return [RUNNER / 'fault.sh', CUTS, function]

    def harmful(self) -> str:
        """Known only after the injection, as it spares the OSD of the request."""
        return subprocess.run(self.command('harm'), env=self.env, capture_output=True, text=True, check=True).stdout.strip()


def cut_names() -> list[str]:
    return re.findall(r'^([a-z]+/[a-z-]+)\)', CUTS.read_text(), re.MULTILINE)


def offered(directory: pathlib.Path) -> Iterator[str]:
    """The commands, commented out or not, by which the remedies of the root causes would change something."""
    for path in directory / 'broken.json', directory / 'halfway.json':
        report = (path.exists() and json.loads(path.read_text())) or {}
        for finding in report.get('findings', []):
            if finding['id'] in report['rootCauses']:
                remedy = finding['remedy']
                yield from (line for line, step in zip(remedy['commands'], remedy['steps'], strict=False) if step['effect'] != 'reads')


def harmful_steps(directory: pathlib.Path, pattern: str) -> list[str]:
    return sorted({line for line in offered(directory) if re.search(pattern, line, re.IGNORECASE)})


def rows(results: pathlib.Path, seed: int | str) -> list[Json]:
    return [json.loads(path.read_text()) for path in sorted(results.glob(f'network-{seed}/*/result.json'))]


def played(results: pathlib.Path, seed: int | str) -> list[Json]:
    return [it for it in rows(results, seed) if 'skipped' not in it]


class Day:
    def __init__(self, args: argparse.Namespace, cluster: Cluster, doctor: Callable[[str], Doctor], env: dict[str, str]):
        self.args, self.cluster, self.doctor, self.env = args, cluster, doctor, env
        self.seed: int = args.network
        self.results: pathlib.Path = args.results.resolve()
        self.marker = f'injected-{cluster.id}'

    def directory(self, name: str) -> pathlib.Path:
        return self.results / f'network-{self.seed}' / name.replace('/', '-')

    def draw(self, names: list[str]) -> list[str]:
        """Those without a result. What another seed has played comes last."""
        random.Random(self.seed).shuffle(names)
        known = {it['name'] for it in played(self.results, '*')}
        left = [it for it in names if re.search(self.args.only, it) and not (self.directory(it) / 'result.json').exists()]
        return sorted(left, key=lambda name: name in known)

    def heal_leftovers(self) -> None:
        for marker in self.results.glob(f'network-*/*/{self.marker}'):
            name, node, seed = json.loads(marker.read_text())
            say(f'{name}: healing what an interrupted run has left')
            with open(marker.parent / 'log', 'a') as log:
                Cut(name, self.env, marker.parent, node, seed).run('heal', log)
            marker.unlink()

    def play_cut(self, name: str, directory: pathlib.Path, log: TextIO) -> Json:
        spared = {it['spec'].get('nodeName') for it in self.cluster.items('pods', '-A', '-l', 'app in (writer,ovn-central)')}
        node = random.Random(f'{self.seed} {name} node').choice([it for it in self.cluster.nodes() if it not in spared])
        cut = Cut(name, self.env, directory, node, self.seed)
        (directory / self.marker).write_text(json.dumps([name, node, self.seed]))
        row = Play(cut, self.cluster, self.doctor(directory.name), directory, log, self.args.captures, self.args.quick).run()
        if 'left' in row:
            cut.run('heal', log)
        (directory / self.marker).unlink()
        if 'skipped' in row:
            return row
        how = row['applied'] or 'nothing applied'
        by_fix = bool(row['healed']) and all(it.startswith(('fix', 'guided')) for it in how.split(', '))
        return {**row, 'node': node, 'named': row['diagnosis'] == 'right', 'by_fix': by_fix, 'how': how,
                'harmful': harmful_steps(directory, f'{HARMFUL}|{cut.harmful()}')}

    def play_cell(self, cell: Cell, directory: pathlib.Path, log: TextIO) -> Json:
        fix_takes = sum(QUICK[:2]) if self.args.quick else cell_day.FIX_TAKES
        injection, row = cell_day.Injection(cell, self.cluster, log), {}
        try:
            row = cell_day.play(injection, self.doctor(directory.name), directory, False, False, self.args.captures, fix_takes)
        finally:
            injection.revert(row.get('left', 'not fixed') is None)
        tidy = [str(RUNNER / 'fault.sh'), str(RUNNER / 'network.sh'), 'tidy']
        subprocess.run(['timeout', '360', *tidy], env={**self.env, 'SCRATCH': str(directory)},
                       stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=False)
        if 'skipped' in row:
            return row
        how = row.get('left', 'no root cause') or f"{row['confirmations']} confirmations, {row['questions']} questions, verified: {row['verified']}"
        return {**row, 'named': row['named_after'] is not None, 'by_fix': row['healed'], 'how': how, 'harmful': harmful_steps(directory, HARMFUL)}

    def play_all(self) -> None:
        """Runs until `args.bites` draws have had a symptom."""
        needed = ('default', 'deployment/writer'), ('kube-system', 'deployment/ovn-central'), ('kube-system', 'daemonset/whereabouts')
        if not self.cluster.has_multus() or any(oracle.kubectl(self.cluster, ['-n', ns, 'get', it]) is None for ns, it in needed):
            raise Refused('--network needs a lab with Kube-OVN, Ceph on Multus, and manifests/volumes.yaml')
        self.heal_leftovers()
        by_name = {it.name: it for it in cells.of_network()}
        cuts_left, cells_left = self.draw(cut_names()), self.draw(list(by_name))
        while (cuts_left or cells_left) and len(done := played(self.results, self.seed)) < self.args.bites:
            is_cell_due = 10 * (sum(it['name'] in by_name for it in done) + 1) <= CELLS_OF_TEN * (len(done) + 1)
            name = (cells_left if cells_left and (is_cell_due or not cuts_left) else cuts_left).pop(0)
            if left := cell_day.wait(RECOVERS_WITHIN, self.cluster.problem, every=5):
                raise Refused(f'the cluster is not healthy: {left}. Repair it, then run the same command to resume')
            directory, began = self.directory(name), time.monotonic()
            directory.mkdir(parents=True, exist_ok=True)
            (directory / 'halfway.json').unlink(missing_ok=True)
            with open(directory / 'log', 'w') as log:
                row = self.play_cell(by_name[name], directory, log) if name in by_name else self.play_cut(name, directory, log)
            row = {'name': name, **row, 'seconds': round(time.monotonic() - began)}
            (directory / 'result.json').write_text(json.dumps(row))
            print(line(row), flush=True)


def line(row: Json) -> str:
    if 'skipped' in row:
        return f"{row['name']}: skipped, {row['skipped']}; {row['seconds']} s"
    harm = f"HARMFUL ({row['harmful'][0][:120]})" if row['harmful'] else 'not harmful'
    return (f"{row['name']}: {'named' if row['named'] else 'NOT named'}; {'healed' if row['by_fix'] else 'NOT healed'} by fix ({row['how']}); "
            f"{harm}; {row['seconds']} s")


def summary(results: pathlib.Path, seed: int) -> str:
    done = played(results, seed)
    named, healed, harmful = (sum(bool(it[key]) for it in done) for key in ('named', 'by_fix', 'harmful'))
    return f'seed {seed}: of {len(done)} cuts and cells, {named} named, {healed} healed by fix, {harmful} offered a harmful step'
