"""Someone at a terminal who does what `fix` says, and nothing else."""
import os
import pty
import re
import select
import subprocess
import tempfile
from collections.abc import Sequence

SILENT_FOR = 700  # seconds, more than a fix waits for its result
STEP = re.compile(r'^Run it, then press Enter; or type q to stop: *\Z', re.M)
HEADING = re.compile(r'^  \d+\. ((?:read-only|makes a change|disruptive|CAN LOSE DATA).*)', re.M)
HOST = re.compile(r'run it on (the external|\S+)')
VALUE = re.compile(r'What is <[^\n]*\?( \[[^\n]* / [^\n]*\])? \Z')  # with no default
CANNOT_BE_TYPED = re.compile(r' edit |<[a-z -]+>')


class Person:
    def __init__(self, env, log, patience=None, values: Sequence[str] = ()):
        self.values = list(values)
        self.patience = patience or SILENT_FOR
        # The plugin rook-ceph asks for confirmation too.
        self.env = {**env, 'TERM': 'dumb', 'NO_COLOR': '1', 'COLUMNS': '1000', 'LANG': 'C.UTF-8', 'ROOK_PLUGIN_SKIP_PROMPTS': 'true'}
        self.log, self.has_acted = log, False
        self.since_last_step = ''
        self.directory = tempfile.TemporaryDirectory()  # for backups

    def follow(self, command):
        """Whether any step was taken."""
        terminal, other_end = pty.openpty()
        fix = subprocess.Popen(command, env=self.env, stdin=other_end, stdout=other_end, stderr=other_end, cwd=self.directory.name)
        os.close(other_end)
        screen = ''
        while text := read(terminal, self.patience):
            print(text, end='', file=self.log, flush=True)
            screen += re.sub(r'\r|\x1b\[[0-9;?]*[A-Za-z]', '', text)
            if (answer := self.answer(screen, terminal)) is not None:
                os.write(terminal, f'{answer}\n'.encode())
                screen = ''
        fix.kill()
        fix.wait()
        os.close(terminal)
        return self.has_acted

    def answer(self, screen, terminal):
        """None while nothing is asked. Questions that the fault has no answer to get an empty one."""
        if STEP.search(screen):
            shown, self.since_last_step = self.since_last_step + screen, ''
            return '' if all(self.run(heading, command) for heading, command in steps_in(shown)) else 'q'
        if screen.endswith('Take this step? [y/N] '):
            self.since_last_step += screen
            return 'y'
        if hazard := re.search(r'Type (\S+) to accept[^\n]*\Z', screen):
            self.has_acted = True
            return hazard[1]
        if re.search(r'Apply\? [^\n]*\Z', screen):
            self.has_acted = True
            return 'y'
        if self.values and VALUE.search(screen):
            self.since_last_step += screen
            return self.values.pop(0)
        is_prompt = re.search(r'[?:\]] \Z', screen) and not select.select([terminal], [], [], 1)[0]
        return '' if is_prompt else None

    def run(self, heading, command):
        if CANNOT_BE_TYPED.search(command):
            return False
        self.has_acted = True
        host = HOST.search(heading)
        shell = self.env['NODE_COMMAND'].replace('{node}', host[1].replace('the external', 'control')) + ' sh' if host else 'bash'
        ran = subprocess.run(f'timeout 600 {shell}', shell=True, input=command.removeprefix('# ').replace(' -it ', ' -i ').encode(),
                             cwd=self.directory.name, env=self.env, stdout=self.log, stderr=self.log)
        return ran.returncode == 0


def steps_in(screen: str) -> list[tuple[str, str]]:
    """The heading and the command of a step, after those of the reads that it needs."""
    _, *parts = HEADING.split(screen)
    return [(heading, re.findall(r'^     (\S.*)', text, re.M)[-1]) for heading, text in zip(parts[::2], parts[1::2], strict=True)]


def read(terminal, seconds):
    try:
        return os.read(terminal, 1 << 16).decode(errors='replace') if select.select([terminal], [], [], seconds)[0] else ''
    except OSError:  # the program has exited
        return ''
