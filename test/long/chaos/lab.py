"""A lab with a network namespace for each node, observed through its commands, processes and logs."""
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from xml.etree import ElementTree

RECOVERY_TIMEOUT_SECONDS = 120
DAEMONS = ["corosync", "pacemakerd"] + [
    f"pacemaker-{name}" for name in ("based", "fenced", "execd", "attrd", "schedulerd", "controld")
]
PRIMITIVES = ["one", "two", "first", "second", "slow"]
# The services that must run on exactly one node.
UNIQUE_SERVICES = PRIMITIVES + ["db-promoted"]
CONFIGURATION = "".join(f"primitive {name} ocf:test:Lock op monitor interval=3s\n" for name in PRIMITIVES) + """\
primitive db ocf:test:Lock op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
primitive power stonith:fence_lab params pcmk_delay_base=2s pcmk_delay_max=4s op monitor interval=60s
group pair first second
clone dbs db meta promotable=true notify=true
colocation two-with-db inf: two dbs:Promoted
order db-then-two Mandatory: dbs:promote two:start
property load-threshold=0% stonith-enabled=true
"""


def canonical(element: ElementTree.Element) -> tuple:
    return element.tag, sorted(element.attrib.items()), [canonical(child) for child in element]


def wait_until_resolved(find_problem: Callable[[], str | None]) -> str | None:
    """Polls until there is no problem twice in a row. Returns the last problem if that takes too long."""
    deadline = time.monotonic() + RECOVERY_TIMEOUT_SECONDS
    successes = 0
    while successes < 2:
        time.sleep(1)
        problem = find_problem()
        successes = 0 if problem else successes + 1
        if problem and time.monotonic() > deadline:
            return f"after {RECOVERY_TIMEOUT_SECONDS} s: {problem}"
    return None


class Lab:
    def __init__(self, size: int, engine: str):
        self.engine = engine
        self.nodes = [f"node{number + 1}" for number in range(size)]
        self.root = Path(tempfile.mkdtemp(prefix="chaos-"))
        self.directory = self.root / "lab"
        self.env = {"PATH": os.environ["PATH"], "HOME": str(self.root), "METRONOME_LAB": str(self.directory)}
        self.log_offsets: dict[Path, int] = {}
        # The CIB on which all nodes last agreed.
        self.cib = ElementTree.Element("cib")

    def run(self, *words: str, timeout: int | None = 30) -> str | None:
        """The output of `crm lab`, or None if it fails or times out."""
        with subprocess.Popen(
            ["crm", "lab", *words], env=self.env, text=True, start_new_session=True,
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
        ) as child:
            try:
                output, _ = child.communicate(timeout=timeout)
            except subprocess.TimeoutExpired:
                os.killpg(child.pid, signal.SIGKILL)
                return None
        return output if child.returncode == 0 else None

    def run_on(self, node: str, line: str) -> str | None:
        return self.run("sh", node, *line.split(), timeout=15)

    def start(self) -> None:
        (self.root / "shared").mkdir()
        self.run("up", str(len(self.nodes)), "--netns", "--engine", self.engine, timeout=90)
        self.run("down")
        # With Corosync's default token timeout, a busy host loses no node.
        conf = self.directory / "corosync.conf"
        conf.write_text(conf.read_text().replace("token: 1000", "token: 3000"))
        agent = self.directory / "ocf/resource.d/test/Lock"
        agent.parent.mkdir()
        shutil.copy(Path(__file__).with_name("agent.sh"), agent)
        agent.chmod(0o755)
        (self.root / "load.crm").write_text(CONFIGURATION)
        self.run("up", timeout=90)
        if self.run_on("node1", f"crm configure load update {self.root}/load.crm") is None:
            sys.exit("Could not load the lab's configuration")
        if problem := wait_until_resolved(self.find_problem):
            sys.exit(f"The lab did not start {problem}")

    def save_logs(self, target: Path) -> None:
        shutil.copytree(self.root / "shared", target, dirs_exist_ok=True, ignore=shutil.ignore_patterns("*.lock"))
        for node in self.nodes:
            for part in ("log", "pengine", "cib"):
                with suppress(OSError):
                    shutil.copytree(self.directory / node / part, target / node / part, dirs_exist_ok=True)
            (target / f"{node}.xml").write_text(self.run_on(node, "cibadmin -Q") or "")

    def delete(self) -> None:
        self.run("down", "--delete")
        shutil.rmtree(self.root, ignore_errors=True)

    def processes(self) -> dict[tuple[str, str], int]:
        """The process id for each node and program. The environment identifies this lab's processes."""
        marker = re.compile(f"METRONOME_MACHINE={re.escape(str(self.directory))}/(node\\d+)\0")
        found = {}
        for process in Path("/proc").glob("[0-9]*"):
            with suppress(OSError):
                program = os.path.basename((process / "cmdline").read_text("latin1").split("\0")[0])
                if program in DAEMONS or program.startswith("service:"):
                    if match := marker.search((process / "environ").read_text("latin1")):
                        found.setdefault((match[1], program), int(process.name))
        return found

    def services(self) -> set[tuple[str, str]]:
        return {(node, name.removeprefix("service:")) for node, name in self.processes() if name not in DAEMONS}

    def send_signal(self, node: str, program: str, number: int) -> None:
        if pid := self.processes().get((node, program)):
            with suppress(ProcessLookupError):
                os.kill(pid, number)

    def new_log_lines(self, pattern: str) -> Iterator[str]:
        for path in self.root.glob(pattern):
            data = path.read_bytes()
            yield from data[self.log_offsets.get(path, 0):].decode(errors="replace").splitlines()
            self.log_offsets[path] = len(data)

    def counters(self) -> dict[str, str]:
        """Each node's value of the transient attribute `counter` in the CIB."""
        return {
            state.get("uname"): pair.get("value")
            for state in self.cib.iter("node_state")
            for pair in state.iterfind('.//nvpair[@name="counter"]')
        }

    def find_problem(self) -> str | None:
        """None if the cluster is idle, everything runs, and all nodes report the true state."""
        status = self.run("status") or ""
        if status.count("S_IDLE") != 1 or status.count("S_NOT_DC") != len(self.nodes) - 1:
            return f"not idle: {status.splitlines()}"
        services = self.services()
        if sorted(name for _, name in services) != sorted(UNIQUE_SERVICES + ["db"] * len(self.nodes)):
            return f"a service is missing or runs twice: {sorted(services)}"
        return self.compare_cibs() or self.compare_status(services) or self.compare_attributes()

    def compare_cibs(self) -> str | None:
        texts = [self.run_on(node, "cibadmin -Q") for node in self.nodes]
        if not all(texts):
            return "a CIB manager does not answer"
        cibs = [ElementTree.fromstring(text) for text in texts]
        sections = [[canonical(section) for section in cib] for cib in cibs]
        if any(each != sections[0] for each in sections):
            return "the CIBs differ"
        self.cib = cibs[0]
        return None

    def compare_status(self, services: set[tuple[str, str]]) -> str | None:
        text = self.run_on("node1", "crm_mon --output-as=xml")
        if not text:
            return "crm_mon fails"
        status = ElementTree.fromstring(text)
        if any(node.get("online") != "true" or node.get("unclean") == "true" for node in status.find("nodes")):
            return "the status shows a node as offline or unclean"
        reported = set()
        for resource in status.find("resources").iter("resource"):
            name = resource.get("id")
            if resource.get("failed") == "true" or resource.get("pending") or resource.get("active") != "true":
                return f"the status shows {name} as failed, pending or stopped"
            names = [name, "db-promoted"] if resource.get("role") == "Promoted" else [name]
            reported |= {(node.get("name"), each) for node in resource for each in names if each != "power"}
        if reported != services:
            return f"the status and the processes differ in {sorted(reported ^ services)}"
        return None

    def compare_attributes(self) -> str | None:
        for node in self.nodes:
            output = self.run_on(node, "attrd_updater -n counter -Q -A") or ""
            values = dict(re.findall(r'host="(\w+)" value="(\d+)"', output))
            if values != self.counters():
                return f"the attributes differ: {node} has {values}, and the CIB {self.counters()}"
        return None
