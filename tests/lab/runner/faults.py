"""The files in ../faults: what each declares, and how its functions are run."""
import pathlib
import re
import subprocess

from .cluster import Refused

RUNNER = pathlib.Path(__file__).resolve().parent
DIRECTORY = RUNNER.parent / 'faults'


def names():
    return sorted(path.name for path in DIRECTORY.iterdir())


class Fault:
    def __init__(self, name, env):
        self.name, self.env = name, env
        described = subprocess.run(self.command('describe'), env=env, capture_output=True, text=True)
        if described.returncode:
            raise Refused(f'cannot read {DIRECTORY / name}: {described.stderr.strip()}')
        requires, codes, self.says, self.never, wait, answers, heals_within, paired, self.cure, self.advice = described.stdout.splitlines()
        self.parts = [Fault(part, env) for part in paired.split()]
        self.answers, self.heals_within = answers.split(), int(heals_within)
        self.requires, self.codes, self.wait = set(requires.split()), codes.split(), int(wait)

    def command(self, function):
        return [RUNNER / 'fault.sh', DIRECTORY / self.name, function]

    def run(self, function, log):
        """Whether the function succeeds."""
        try:
            return subprocess.run(self.command(function), env=self.env, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                  timeout=360).returncode == 0
        except subprocess.TimeoutExpired:
            return False

    def is_named_by(self, finding):
        """Only the code and the summary count: they are the headline."""
        has = lambda pattern: bool(re.search(pattern, finding['summary'], re.I))
        return (not self.codes or finding['code'] in self.codes) and has(self.says) and not (self.never and has(self.never))

    def is_advised_by(self, finding):
        """Whether the remedy names the cure in words, for a fault that no command can repair."""
        return bool(self.advice and re.search(self.advice, finding['remedy']['summary'], re.I))

    def judge(self, roots):
        if 'no-fault' in self.requires:
            return 'wrong' if roots else 'right'
        if not roots:
            return 'silent'
        if self.parts:
            if not all(any(map(part.is_named_by, roots)) for part in self.parts):
                return 'incomplete'
            return 'right' if any(part.is_named_by(roots[0]) for part in self.parts) else 'not first'
        if self.is_named_by(roots[0]):
            return 'right'
        if any(map(self.is_named_by, roots)):
            return 'not first'
        return 'unexplained' if roots[0].get('confidence') == 'low' else 'wrong'

    def row(self, roots):
        """The columns of the table that a diagnosis fills."""
        first = roots[0] if roots else {}
        return {'roots': [root['code'] for root in roots], 'summary': first.get('summary'),
                'confidence': first.get('confidence'), 'diagnosis': self.judge(roots)}
