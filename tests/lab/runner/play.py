"""One fault, from its injection until the cluster is healthy and the diagnosis is quiet again."""
import calendar
import json
import subprocess
import sys
import time

from .cluster import Refused

RECOVERS_WITHIN = 600  # seconds after the fault's own `heal`, or an install
QUIET_WITHIN = 120
QUICK = 45, 105, 20  # seconds for `fix`, for the cluster to heal, and for the diagnosis to become quiet
FOLLOWED = 3  # root causes whose remedies are applied


def say(text):
    print(time.strftime('%T'), text, file=sys.stderr, flush=True)


class Play:
    def __init__(self, fault, cluster, doctor, directory, log, captures, quick=False):
        self.fault, self.cluster, self.doctor = fault, cluster, doctor
        self.directory, self.log, self.captures = directory, log, captures
        self.patience, self.heals_within, self.quiet_within = QUICK if quick else (None, fault.heals_within, QUIET_WITHIN)
        self.applied = {}  # what was done about each root cause

    def run(self, install=None, diagnose_only=False):
        """The row of the table. `install` is the command that installs Rook, for a fault that precedes it."""
        self.say('injecting')
        began = time.time()
        if not self.fault.run('inject', self.log):
            self.restore()
            return {'skipped': 'it could not be injected'}
        installing = install and self.begin(install)
        if installing and 'no-fault' in self.fault.requires:
            installing.wait()
        is_timed = diagnose_only and 'no-fault' not in self.fault.requires
        deadline = time.monotonic() + self.fault.wait
        time.sleep(0 if is_timed else self.fault.wait)
        status, roots, report = self.doctor.diagnose(self.log)
        while self.fault.judge(roots) != 'right' and time.monotonic() < deadline:
            time.sleep(3)
            status, roots, report = self.doctor.diagnose(self.log)
        times = self.times(began) if is_timed else {}
        self.doctor.save_screen(self.directory / 'broken.txt', self.log)
        self.save('broken', report)
        if not self.fault.run('has_symptom', self.log):
            self.say('no symptom')
            self.restore()
            return {'skipped': 'it had no symptom'}
        row = {**self.fault.row(roots), **times, 'status': status, 'applied': None, 'healed': None, 'diagnose_only': diagnose_only}
        if roots:
            versions = {name: report['cluster'][f'{name}Version'] for name in ('rook', 'ceph', 'kubernetes')}
            row['tested'] = {'code': roots[0]['code'], 'reason': (roots[0]['reason'] or {}).get('id'),
                             'remedy': roots[0]['remedy']['summary'], **versions}
        self.say(f"{row['diagnosis']}: {' '.join(row['roots'])} {row['summary'] or ''}")
        if roots and 'no-fault' not in self.fault.requires and not diagnose_only:
            self.follow(roots)
        if any(self.applied.values()):
            row['healed'] = self.heals(RECOVERS_WITHIN if installing else self.heals_within)
            if row['healed'] and self.fault.cure == 'repo':  # it has to outlast the next reconcile
                row['healed'] = self.fault.run('deploy', self.log) and not self.problem_after(15)
            row['applied'] = ', '.join(dict.fromkeys(filter(None, self.applied.values())))
            self.say(f"{row['applied']}; healed: {row['healed']}")
        if not row['healed'] and 'no-fault' not in self.fault.requires:
            self.fault.run('heal', self.log)
            if self.problem_after(self.fault.heals_within / 2):
                self.cluster.restart_stuck_mon()
        if problem := self.problem_after(RECOVERS_WITHIN):
            return {**row, 'left': problem}
        row.update(self.quiet())
        self.fault.run('clean_up', self.log)
        if installing:
            installing.wait()
        return row

    def times(self, began):
        """The seconds since the injection began, and since the first Warning Event about an application after that."""
        now, start = time.time(), time.strftime('%FT%TZ', time.gmtime(began))
        events = self.cluster.items('events', '--field-selector', 'type=Warning')
        stamps = [stamp for it in events for key in ('firstTimestamp', 'lastTimestamp') if (stamp := it.get(key) or '') >= start]
        first = stamps and calendar.timegm(time.strptime(min(stamps), '%Y-%m-%dT%H:%M:%SZ'))
        times = {'after_injection': round(now - began), 'after_event': round(now - first) if first else None}
        self.say(times)
        return times

    def follow(self, roots):
        for root in roots:
            if root['id'] in self.applied or len(self.applied) == FOLLOWED:
                continue
            if self.applied and root['id'] not in (it['id'] for it in self.doctor.diagnose(self.log)[1]):
                continue
            if self.fault.is_advised_by(root) and 'advice' not in self.applied.values():
                self.fault.run('heal', self.log)
                self.applied[root['id']] = 'advice'
            else:
                self.applied[root['id']] = self.doctor.follow(root, self.fault, self.log, self.patience)

    def heals(self, seconds):
        """Whether the cluster recovers. Halfway it is diagnosed again, as a user would, and new root causes are followed."""
        if self.problem_after(seconds / 2) is None:
            return True
        _, roots, report = self.doctor.diagnose(self.log)
        (self.directory / 'halfway.json').write_text(json.dumps(report, indent=1))
        self.follow(roots)
        return self.problem_after(seconds / 2) is None

    def restore(self):
        self.fault.run('heal', self.log)
        self.fault.run('clean_up', self.log)

    def begin(self, install):
        installing = subprocess.Popen(install, shell=True, env=self.cluster.env, stdout=self.log, stderr=self.log)
        while self.cluster.ceph_cluster() is None:
            if installing.poll() is not None:
                raise Refused(f'--install created no CephCluster, see {self.log.name}')
            time.sleep(3)
        return installing

    def problem_after(self, seconds):
        """Waits until the fault is gone and the cluster is healthy; otherwise, what is still wrong."""
        deadline = time.monotonic() + seconds
        while True:
            is_fixed = self.fault.run('is_fixed', subprocess.DEVNULL)
            problem = self.cluster.problem() if is_fixed else 'the fault is still there'
            if problem is None or time.monotonic() > deadline:
                return problem
            time.sleep(5)

    def quiet(self):
        """How long the healthy cluster is still reported as faulty, and with what."""
        began, alarms = time.monotonic(), []
        while True:
            seconds = round(time.monotonic() - began)
            status, roots, report = self.doctor.diagnose(self.log)
            if not alarms:
                self.save('healed', report)
            if status == 0:
                self.say(f'quiet after {seconds} s')
                return {'quiet_after': seconds, 'alarms': sorted(set(alarms))}
            alarms += [root['code'] for root in roots] or [f'exit {status}']
            if time.monotonic() - began > self.quiet_within - 10:
                self.save('noisy', report)
                self.say(f'not quiet: {alarms[-1]}')
                return {'quiet_after': None, 'alarms': sorted(set(alarms))}
            time.sleep(10)

    def save(self, moment, report):
        (self.directory / f'{moment}.json').write_text(json.dumps(report, indent=1))
        if self.captures:
            self.doctor.capture(self.directory / f'{moment}.tar.gz', self.log)

    def say(self, text):
        say(f'{self.fault.name}: {text}')
