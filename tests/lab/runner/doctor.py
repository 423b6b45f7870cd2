"""The program under test, used as a runbook would use it."""
import json
import re
import subprocess

from .person import Person

FIX_NOT_APPLIED = 5
FIX_TAKES = 120  # seconds, beyond those that the cluster has to heal; the program itself would wait longer
NEEDS_A_TERMINAL = re.compile(r' edit | -it ')


def spelled_out(answer, root):
    """`choose=PATTERN` is the choice of the first step whose command matches, if there is one. `value=` is only typed."""
    if answer.startswith('value='):
        return []
    if not answer.startswith('choose='):
        return [answer]
    return [f"choice={step['choice']}" for step in root['remedy']['steps'] if step.get('choice') and re.search(answer[7:], step['command'])][:1]


class Doctor:
    def __init__(self, binary, env):
        self.binary, self.env = binary, env

    def run(self, *words, log, timeout=120):
        """The exit status and the JSON document; None for both if it does not end."""
        try:
            ran = subprocess.run([self.binary, *words, '-o', 'json'], env=self.env, stdin=subprocess.DEVNULL,
                                 stdout=subprocess.PIPE, stderr=log, timeout=timeout)
        except subprocess.TimeoutExpired:
            return None, None
        return ran.returncode, json.loads(ran.stdout) if ran.stdout else None

    def diagnose(self, log):
        """The exit status, the root causes, and the whole report."""
        status, report = self.run('diagnose', log=log)
        findings = {finding['id']: finding for finding in (report or {}).get('findings', [])}
        return status, [findings[id] for id in (report or {}).get('rootCauses', [])], report

    def save_screen(self, path, log):
        with open(path, 'w') as screen:
            subprocess.run([self.binary], env={**self.env, 'COLUMNS': '100'}, stdin=subprocess.DEVNULL, stdout=screen, stderr=log)

    def capture(self, path, log):
        path.unlink(missing_ok=True)
        subprocess.run([self.binary, 'capture', '--file', path], env=self.env, stdout=log, stderr=log)

    def follow(self, root, fault, log, patience=None):
        """Runs `fix`, then `fix` in a terminal, then the remedy's commands, until one acts. Returns what was done, or None."""
        sets = [word for answer in fault.answers for it in spelled_out(answer, root) for word in ('--set', it)]
        if getattr(fault, 'cure', None) == 'repo':
            _, document = self.run('fix', root['id'], '--yes', '--repo', self.env['ROOKLAB_CHECKOUT'], *sets, log=log)
            print(json.dumps(document, indent=1), file=log, flush=True)
            return 'fix --repo' if (document or {}).get('ended') == 'written' and fault.run('deploy', log) else None
        status, document = self.run('fix', root['id'], '--yes', *sets, log=log, timeout=patience or FIX_TAKES + fault.heals_within)
        print(json.dumps(document, indent=1), file=log, flush=True)
        if status is None:
            return 'fix: did not end'
        if status != FIX_NOT_APPLIED and (document or {}).get('kind') == 'Fix':
            return f"fix: {document['ended']}"
        values = [answer[6:] for answer in fault.answers if answer.startswith('value=')]
        if Person(self.env, log, patience, values).follow([self.binary, 'fix', root['id'], *sets]):
            return 'guided'
        remedy = root['remedy']
        lines = [line for line, step in zip(remedy['commands'], remedy['steps']) if step['effect'] != 'reads']
        lines = [line for line in lines if line.startswith('kubectl ') and not NEEDS_A_TERMINAL.search(line)]
        for line in lines:
            print('$', line, file=log, flush=True)
            subprocess.run(['timeout', '180', 'bash', '-c', line], env=self.env, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        return 'commands' if lines else None
