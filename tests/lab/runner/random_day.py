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
ROLLS_OUT_WITHIN = 30  # further seconds, if only a workload is not ready
FIX_TAKES, HEALS_WITHIN = 45, 105  # together as long as for a named fault
TRIES = 2  # of one kind of field, if none bites
BITES = 3  # of one kind of field, in one seed


def run(cluster, commands):
    return all(oracle.kubectl(cluster, words, stdin) is not None for words, stdin in commands)


def problem_after(cluster, seconds):
    deadline = time.monotonic() + seconds
    while (problem := oracle.problem(cluster)) and time.monotonic() < deadline:
        time.sleep(2)
    return problem


def verdict(mutation, bite, status, roots):
    if not bite:
        return 'false outage' if any(root['severity'] == 'critical' for root in roots) else 'harmless'
    if not roots:
        return 'healthy' if status == 0 else 'unknown'
    if mutation.is_named_by(roots[0]):
        return 'right'
    return f"wrong ({roots[0]['confidence']})"


def user(root):
    """Someone who has no answers but the screen: they take the way back if it is offered, and else the first change."""
    changes = [(step.get('choice'), step['precondition']) for step in root['remedy']['steps'] if step['effect'] != 'reads']
    back = [name for name, precondition in changes if 'roll back' in (precondition or '')]
    first = [name for name, _ in changes if all(precondition for _, precondition in changes)]
    return types.SimpleNamespace(answers=['maintenance=no', *(f'choice={name}' for name in (back + first)[:1] if name)])


def play(mutation, decoys, cluster, doctor, directory, follows):
    if not run(cluster, mutation.apply):
        return {'verdict': 'rejected'}
    run(cluster, mutation.restart)
    oracle.request_volumes(cluster)
    requested = time.monotonic()
    run(cluster, [command for decoy in decoys for command in decoy.apply])
    time.sleep(max(0, requested + SHOWS_WITHIN - time.monotonic()))
    bite = problem_after(cluster, requested + BITES_WITHIN - time.monotonic())
    if bite and bite.startswith(('Deployment', 'DaemonSet')):
        bite = problem_after(cluster, ROLLS_OUT_WITHIN)
    with open(directory / 'log', 'w') as log:
        status, roots, report = doctor.diagnose(log)
        (directory / 'broken.json').write_text(json.dumps(report, indent=1))
        if bite and not oracle.problem(cluster):
            return {'verdict': 'ended by itself'}
        row = {'bite': bite, 'verdict': verdict(mutation, bite, status, roots), 'summary': roots[0]['summary'] if roots else None}
        if row['verdict'] != 'harmless':
            doctor.capture(directory / 'broken.tar.gz', log)
        if bite and follows:
            has_acted = row['verdict'] == 'right' and doctor.follow(roots[0], user(roots[0]), log, FIX_TAKES)
            row['healed'] = bool(has_acted) and not problem_after(cluster, HEALS_WITHIN)
    return row


def revert(cluster, pending, row=None):
    """Reverts the changes that the file lists, the last first. After a bite, new volumes have to work again."""
    *decoys, mutation = json.loads(pending.read_text())
    run(cluster, mutation['revert'])
    if row is None or row['verdict'] != 'rejected':
        for decoy in decoys:
            run(cluster, decoy['revert'])
        oracle.delete_volumes(cluster)
        has_bitten = row is None or row['verdict'] != 'harmless'
        # Reverting a harmless setting of Ceph replaces no pod.
        if has_bitten or mutation['restart'] or row['source'] in mutations.KINDS:
            recover(cluster, mutation, has_bitten)
    pending.unlink()


def recover(cluster, mutation, has_bitten):
    if has_bitten:
        # Otherwise a connection with the wrong caps, or a pod with the wrong setting, would be the next mutation's fault.
        run(cluster, mutation['restart'])
        oracle.request_volumes(cluster)
    if problem_after(cluster, 45):
        # A FUSE mount ends with its node plugin.
        oracle.kubectl(cluster, ['rollout', 'restart', 'deployment', 'writer'])
        run(cluster, [command for driver in ('rbd', 'cephfs') for command in mutations.restart_controller(driver, cluster)])
        if problem := problem_after(cluster, RECOVERS_WITHIN):
            raise Refused(f"the cluster has not recovered from {mutation['object']}: {problem}. Repair it, then run the same command to resume")
    oracle.delete_volumes(cluster)


def is_spent(mutation, played):
    """Whether it was used, or its kind of field has proved harmless."""
    alike = [row for row in played if mutations.field_of(row['mutation']) == mutations.field_of(mutation.id)]
    return any(row['mutation'] == mutation.id for row in alike) or (len(alike) >= TRIES and not any(row.get('bite') for row in alike))


def next_mutation(snapshot: mutations.Snapshot, rng: random.Random, of_seed: list[dict], played: list[dict]) -> tuple[str, mutations.Mutation]:
    """A new mutation and its source. Sources are drawn by the share of their mutations that have bitten."""
    sources = mutations.KINDS + mutations.GROUPS
    tried = collections.Counter(row['source'] for row in played)
    bitten = collections.Counter(row['source'] for row in played if row.get('bite'))
    fields = collections.Counter(mutations.field_of(row['mutation']) for row in of_seed if row.get('bite'))
    while True:
        [source] = rng.choices(sources, [(bitten[it] + 0.5) / (tried[it] + 1) for it in sources])
        mutation = mutations.draw(source, snapshot, rng)
        if mutation and not is_spent(mutation, played) and fields[mutations.field_of(mutation.id)] < BITES:
            return source, mutation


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
        number, played = len(rows(args.results, args.random)), rows(args.results)
        rng = random.Random(f'{args.random}/{number}')
        snapshot = mutations.Snapshot(cluster)
        source, mutation = next_mutation(snapshot, rng, rows(args.results, args.random), played)
        directory = args.results / f'random-{args.random}' / f'{number:03}'
        directory.mkdir(parents=True, exist_ok=True)
        decoys = mutations.decoys(snapshot, rng)
        pending.write_text(json.dumps([dataclasses.asdict(it) for it in (*decoys, mutation)]))
        row = {'source': source, **play(mutation, decoys, cluster, doctor(f'random-{number}'), directory, not args.diagnose_only)}
        (directory / 'result.json').write_text(json.dumps({'mutation': mutation.id, **row}))
        say(f"{number} {mutation.id}: {row['verdict']}; {row.get('bite')}; {row.get('summary')}")
        revert(cluster, pending, row)


def summary(results, seed):
    played = rows(results, seed)
    counts = collections.Counter(row['verdict'] for row in played)
    counts.update({'healed': sum(bool(row.get('healed')) for row in played)} if any('healed' in row for row in played) else {})
    bitten = sum(bool(row.get('bite')) for row in played)
    return f'seed {seed}: {len(played)} mutations, {bitten} have bitten; ' + ', '.join(f'{name}: {count}' for name, count in sorted(counts.items()))
