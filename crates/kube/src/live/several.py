# Runs several commands in a Ceph container. Each argument is a command as a JSON list. Each result is reported at once,
# with its length first, so that one command's output cannot pass for another's. Runs on Python 3.6.
import json, os, sys, threading, time

arguments = [json.loads(argument) for argument in sys.argv[1:]]
lines = [line for line in arguments if isinstance(line, list)]
# Commands that a diagnosis may need later. They run only where they are cheap: over librados, in a small cluster.
ahead = next((it for it in arguments if isinstance(it, dict)), {"lines": []})
lock = threading.Lock()
quorum = []
# Of connecting, and of the first command.
first_waits = []
SLOW_SECONDS = 0.5
# In a mon, one CLI at a time: it counts against the daemon's memory limit.
clis = threading.Semaphore(1 if "ROOK_CEPH_MON_HOST" in str(lines) else len(lines))
PLAIN = "status,time-sync-status,versions,quorum_status,osd tree,osd dump,osd df,fs dump,osd metadata,osd crush rule dump,crash ls,config dump,osd perf,df,osd pool stats"
COMMANDS = {words: {"prefix": words} for words in PLAIN.split(",")}
COMMANDS["health detail"] = {"prefix": "health", "detail": "detail"}
COMMANDS["osd pool ls detail"] = {"prefix": "osd pool ls", "detail": "detail"}
COMMANDS["ping mon.*"] = None
OF_MGR = ("osd df", "crash ls", "osd perf", "osd pool stats")
TIMED_OUT = (1, b"", b"timed out")

def report(at, result):
    code, out, err = result or (255, b"", b"")
    with lock:
        sys.stdout.buffer.write(b"%d %d %d %d\n" % (at, code, len(out), len(err)) + out + err)
        sys.stdout.buffer.flush()

def spawn(line):
    import subprocess
    try:
        ran = subprocess.Popen(line, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        out, err = ran.communicate()
        return ran.returncode if ran.returncode >= 0 else 128 - ran.returncode, out, err
    except OSError:
        return 127, b"", (line[0] + ": not found").encode()

# WRAPPER timeout LIMIT ceph WORDS --connect-timeout SECONDS --format json FLAGS
def parse(line):
    if "timeout" in line and "--connect-timeout" in line:
        start, end = line.index("timeout"), line.index("--connect-timeout")
        words = " ".join(line[start + 3:end])
        if words in COMMANDS and line[end + 3] == "json":
            return {"wrapper": line[:start], "limit": int(line[start + 1]), "words": words, "connect": line[end + 1], "flags": line[end + 4:]}

def timed(work):
    began = time.time()
    result = work()
    first_waits.append(time.time() - began)
    return result

def connect(command):
    import rados
    # The wrapper adds flags from the container's environment.
    printed = " ".join([os.environ.get("CEPH_ARGS", "")] + command["flags"])
    if command["wrapper"]:
        printed = spawn(command["wrapper"] + ["sh", "-c", 'echo $CEPH_ARGS "$@"', "-"] + command["flags"])[1].decode()
    flags = printed.replace("--conf=", "--conf ").split()
    def take(flag, default):
        if flag not in flags:
            return default
        at = flags.index(flag)
        del flags[at]
        return flags.pop(at)
    cluster = rados.Rados(name=take("-n", "client.admin"), conffile=take("--conf", ""))
    cluster.conf_parse_argv(flags)
    cluster.conf_set("client_mount_timeout", command["connect"])
    timed(cluster.connect)
    return cluster

# The result of `work`; TIMED_OUT after so many seconds; None if it fails otherwise.
def within(seconds, work):
    results = []
    def run():
        try:
            results.append(work())
        except Exception as error:
            results.append(TIMED_OUT if getattr(error, "errno", 0) == 110 else None)
    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    thread.join(seconds)
    return results[0] if results else TIMED_OUT

# The longest wait of each mon in the quorum for `mon_status`, which needs the lock that it holds while it writes to its store.
# A mon that fails, or has not answered in time, is left out.
def time_mons():
    waits = {}
    # The mon that has just answered may be between two slow writes.
    if any(it >= SLOW_SECONDS for it in first_waits):
        return None
    def longest(name):
        seconds = []
        for _ in range(4):
            began = time.time()
            if cluster.mon_command(json.dumps({"prefix": "mon_status"}), b"", target=name)[0]:
                return
            seconds.append(time.time() - began)
            time.sleep(0.01)
        waits[name] = max(seconds)
    for thread in start(lambda name: within(1, lambda: longest(name)), [(name,) for name in quorum]):
        thread.join()
    return 0, json.dumps(dict(waits)).encode(), b""

def send(command):
    if command["words"] == "ping mon.*":
        return time_mons()
    method = cluster.mgr_command if command["words"] in OF_MGR else cluster.mon_command
    code, out, _ = method(json.dumps(dict(COMMANDS[command["words"]], format="json")), b"")
    return (0, out, b"") if code == 0 else None

def query(command):
    return TIMED_OUT if cluster is TIMED_OUT else cluster and within(command["limit"], lambda: send(command))

def start(work, jobs):
    threads = [threading.Thread(target=work, args=job) for job in jobs]
    for thread in threads:
        thread.start()
    return threads

def read_ahead(status):
    status = status and status[0] == 0 and json.loads(status[1].decode())
    is_small = status and status["osdmap"].get("num_osds", 0) <= ahead["osds"]
    quorum.extend(status.get("quorum_names", []) if status else [])
    return start(lambda at, line: report(at, is_small and query(parse(line))), enumerate(ahead["lines"], len(lines)))

def run(at, line):
    command = parse(line)
    result = command and (timed(lambda: query(command)) if at == 0 else query(command))
    threads = read_ahead(result) if at == 0 and ahead["lines"] else []
    # The CLI words Ceph's errors, and works where the bindings do not.
    if not result:
        with clis:
            result = spawn(line)
    report(at, result)
    for thread in threads:
        thread.join()

first = next(filter(None, map(parse, lines)), None)
cluster = first and within(int(first["connect"]) + 1, lambda: connect(first))
for thread in start(run, enumerate(lines)):
    thread.join()
os._exit(0)
