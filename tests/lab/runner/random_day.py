"""`gameday --random`: one generated mutation after another, each with two decoys, a verdict and a capture."""
import collections
import dataclasses
import json
import random
import time
import types

from . import mutations, oracle
from .cluster import Refused
from .play import RECOVERS_WITHIN, say

SHOWS_WITHIN = 8  # seconds until a mistake has reached a client or Ceph's health
BITES_WITHIN = 30  # a problem that ends sooner does not count
HEALS_WITHIN = 150
USER = types.SimpleNamespace(answers=['maintenance=no'], heals_within=HEALS_WITHIN)


def run(cluster, commands):
    return all(oracle.kubectl(cluster, words, stdin) is not None for words, stdin in commands)


def problem_after(cluster, seconds):
    deadline = time.monotonic() + seconds
    while (problem := oracle.problem(cluster)) and time.monotonic() < deadline:
        time.sleep(3)
    return problem


def verdict(mutation, bite, status, roots):
    if not bite:
        return 'false outage' if any(root['severity'] == 'critical' for root in roots) else 'harmless'
    if not roots:
        return 'healthy' if status == 0 else 'unknown'
    if mutation.is_named_by(roots[0]):
        return 'right'
    return f"wrong ({roots[0]['confidence']})"


def play(mutation, cluster, doctor, directory, follows):
    if not run(cluster, mutation.apply):
        return {'verdict': 'rejected'}
    run(cluster, mutation.restart)
    oracle.request_volumes(cluster)
    time.sleep(SHOWS_WITHIN)
    bite = problem_after(cluster, BITES_WITHIN - SHOWS_WITHIN)
    with open(directory / 'log', 'w') as log:
        status, roots, report = doctor.diagnose(log)
        (directory / 'broken.json').write_text(json.dumps(report, indent=1))
        row = {'bite': bite, 'verdict': verdict(mutation, bite, status, roots), 'summary': roots[0]['summary'] if roots else None}
        if row['verdict'] != 'harmless':
            doctor.capture(directory / 'broken.tar.gz', log)
        if bite and follows:
            row['healed'] = bool(roots and doctor.follow(roots[0], USER, log)) and not problem_after(cluster, HEALS_WITHIN)
    return row


def revert(cluster, pending, has_bitten=True):
    """Reverts the changes that the file lists, the last first. After a bite, new volumes have to work again."""
    for change in reversed(json.loads(pending.read_text())):
        run(cluster, change['revert'])
    oracle.delete_volumes(cluster)
    if has_bitten:
        oracle.request_volumes(cluster)
    if problem_after(cluster, 20):
        run(cluster, json.loads(pending.read_text())[-1]['restart'])
        if problem := problem_after(cluster, RECOVERS_WITHIN):
            raise Refused(f'the cluster has not recovered from {pending}: {problem}. Repair it, then run the same command to resume')
    oracle.delete_volumes(cluster)
    pending.unlink()


def rows(results, seed='*'):
    return [json.loads(path.read_text()) for path in sorted(results.glob(f'random-{seed}/*/result.json'))]


def play_all(args, cluster, doctor):
    """Runs until `args.bites` mutations have bitten that no seed in the results has used."""
    if oracle.kubectl(cluster, ['get', 'deployment', 'writer', 'uploader']) is None:
        raise Refused('--random needs the clients of tests/lab/manifests: apply volumes.yaml and object.yaml')
    pending = args.results / f'pending-{cluster.id}.json'
    if pending.exists():
        revert(cluster, pending)
    if problem := problem_after(cluster, RECOVERS_WITHIN):
        raise Refused(f'the cluster is not healthy: {problem}')
    while sum(bool(row.get('bite')) for row in rows(args.results, args.random)) < args.bites:
        number, used = len(rows(args.results, args.random)), {row['mutation'] for row in rows(args.results)}
        rng = random.Random(f'{args.random}/{number}')
        while (mutation := mutations.draw(cluster, rng)).id in used:
            pass
        directory = args.results / f'random-{args.random}' / f'{number:03}'
        directory.mkdir(parents=True, exist_ok=True)
        decoys = mutations.decoys(cluster, rng)
        pending.write_text(json.dumps([dataclasses.asdict(it) for it in (*decoys, mutation)]))
        for decoy in decoys:
            run(cluster, decoy.apply)
        row = play(mutation, cluster, doctor(f'random-{number}'), directory, not args.diagnose_only)
        (directory / 'result.json').write_text(json.dumps({'mutation': mutation.id, **row}))
        say(f"{number} {mutation.id}: {row['verdict']}; {row.get('bite')}; {row.get('summary')}")
        revert(cluster, pending, bool(row.get('bite')))


def summary(results, seed):
    played = rows(results, seed)
    counts = collections.Counter(row['verdict'] for row in played)
    counts.update({'healed': sum(bool(row.get('healed')) for row in played)} if any('healed' in row for row in played) else {})
    bitten = sum(bool(row.get('bite')) for row in played)
    return f'seed {seed}: {len(played)} mutations, {bitten} have bitten; ' + ', '.join(f'{name}: {count}' for name, count in sorted(counts.items()))
