"""A round injects faults while clients write, ends the faults, and checks the cluster."""
import itertools
import random
import re
import signal
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator

from lab import DAEMONS, UNIQUE_SERVICES, Lab, wait_until_resolved

# Each fault, with its weight in the draw.
FAULTS = {
    "kill": 1,  # power off a node
    "reboot": 1,
    "freeze": 1,
    "cut": 2,  # disconnect a node
    "crash": 4,  # kill a daemon
    "hang": 1,  # stop a daemon with SIGSTOP
    "kill-dc": 1,  # power off the DC while it recovers a service
    "standby": 1,
    "stop": 1,  # shut down a node cleanly
    "blackout": 1,  # power off all nodes, and start them in a random order
    "fail": 1,  # kill a service
}
# Steps that are not faults: the cluster must recover while the faults last; the clients stop writing.
EXPECT_RECOVERY, STOP_CLIENTS = "expect-recovery", "stop-clients"
RECOVERS_WITHOUT_OPERATOR = {"kill", "freeze", "cut", "kill-dc", "standby"}
NEEDS_NO_FENCING = {"standby", "stop", "fail"}
CRASH = re.compile(r"internal error:|TypeError|RangeError|ReferenceError|Bun has crashed|SIGSEGV|^\s+at .*:\d+:\d+")
FENCING = re.compile(r"Operation '(?:reboot|off)' targeting (\w+) by .*: OK")
SERIAL_NUMBERS = itertools.count(1)


def in_background(function: Callable, *args, **kwargs) -> threading.Thread:
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread


class Round:
    def __init__(self, lab: Lab, seed: int):
        self.lab = lab
        self.random = random.Random(seed)
        self.dc = (lab.run_on("node1", "crmadmin -D") or "node1").split()[-1]
        self.timeline: list[str] = []

        self.clients: list[threading.Thread] = []
        self.stop_clients = threading.Event()
        # The id of each acknowledged element, with how and when it was written.
        self.acknowledged: dict[str, str] = {}
        self.acknowledged_counters: dict[str, int] = {}
        # Both partitions of a two-node cluster have quorum, so the merge discards the changes of one.
        self.has_two_quorate_partitions = False

        self.affected: set[str] = set()
        self.may_be_fenced: set[str] = set()
        self.fenced: set[str] = set()
        self.in_standby: set[str] = set()
        self.shutdowns: list[threading.Thread] = []
        self.polls_while_down: Counter[str] = Counter()

    def log(self, text: str) -> None:
        self.timeline.append(f"{time.strftime('%T')} {text}")

    def draw_steps(self) -> list[str]:
        count = self.random.choice([1, 2, 2, 2])
        faults = self.random.choices(list(FAULTS), list(FAULTS.values()), k=count)
        if count == 1 and faults[0] in RECOVERS_WITHOUT_OPERATOR:
            return [*faults, EXPECT_RECOVERY]
        return faults

    def run_client(self, node: str) -> None:
        for kind in itertools.cycle(["property", "tag", "counter"]):
            if self.stop_clients.wait(random.uniform(0.2, 1)):
                return
            value = next(SERIAL_NUMBERS)
            name = f"written-{node}-{value}"
            commands = {
                "property": f"crm_attribute -t crm_config -n {name} -i {name} -v {value}",
                "tag": f"crm configure tag {name} one",
                "counter": f"attrd_updater -n counter -U {value} --wait=cluster",
            }
            if self.lab.run_on(node, commands[kind]) is None:
                continue
            if kind == "counter":
                self.acknowledged_counters[node] = value
            elif not self.has_two_quorate_partitions:
                self.acknowledged[name] = f"{kind} at {time.strftime('%T')}"

    def inject(self, fault: str) -> None:
        """The fault is KIND[:NODE[:PROGRAM]]. The missing parts are drawn."""
        nodes = self.lab.nodes
        kind, offset, program = (fault.split(":") + ["", ""])[:3]
        offset = 0 if kind == "kill-dc" else int(offset or self.random.choice([0, *range(len(nodes))]))
        node = nodes[(nodes.index(self.dc) + offset) % len(nodes)]
        programs = {"crash": DAEMONS, "hang": DAEMONS, "fail": UNIQUE_SERVICES, "kill-dc": ["slow"]}
        program = program or self.random.choice(programs.get(kind, [""]))
        self.log(f"{kind}:{offset}:{program} ({node})")

        if kind == "cut" and len(nodes) == 2:
            self.has_two_quorate_partitions = True
        affected = set(nodes) if kind == "blackout" or self.has_two_quorate_partitions else {node}
        self.affected |= affected
        if kind not in NEEDS_NO_FENCING:
            self.may_be_fenced |= affected
        self.perform(kind, node, program)

    def perform(self, kind: str, node: str, program: str) -> None:
        lab = self.lab
        if kind in ("kill", "freeze", "cut"):
            lab.run(kind, node)
        elif kind == "reboot":
            lab.run("kill", node)
            lab.run("start", node)
        elif kind in ("crash", "hang"):
            lab.send_signal(node, program, signal.SIGKILL if kind == "crash" else signal.SIGSTOP)
        elif kind in ("fail", "kill-dc"):
            for each in lab.nodes:
                lab.send_signal(each, f"service:{program}", signal.SIGKILL)
            if kind == "kill-dc":
                time.sleep(self.random.uniform(3, 6))
                lab.run("kill", node)
        elif kind == "standby":
            self.in_standby.add(node)
            lab.run_on(node, f"crm_standby -N {node} -v on")
        elif kind == "stop":
            self.shutdowns.append(in_background(lab.run, "stop", node, timeout=None))
        elif kind == "blackout":
            for thread in [in_background(lab.run, "kill", each) for each in lab.nodes]:
                thread.join()
            for each in self.random.sample(lab.nodes, len(lab.nodes)):
                lab.run("start", each)
                time.sleep(self.random.choice([0, 1, 4]))
        else:
            raise ValueError(f"Invalid fault '{kind}': expected one of {', '.join(FAULTS)}")

    def find_problem_during_faults(self) -> str | None:
        if not self.in_standby:
            return self.lab.find_problem()
        remaining = sorted((node, name) for node, name in self.lab.services() if node in self.in_standby)
        return f"still running on a node in standby: {remaining}" if remaining else None

    def repair_and_find_problem(self) -> str | None:
        """Acts as the operator: starts the nodes that stay down, and ends standby."""
        lab = self.lab
        processes = lab.processes()
        for node in lab.nodes:
            is_up = (node, "corosync") in processes and (node, "pacemakerd") in processes
            self.polls_while_down[node] = 0 if is_up else self.polls_while_down[node] + 1
            # Not at the first poll, because the fence agent may be rebooting the node.
            if self.polls_while_down[node] % 3 == 2:
                self.log(f"start {node}")
                lab.run("start", node)
        for node in sorted(self.in_standby):
            if lab.run_on(node, f"crm_standby -N {node} -v off") is not None:
                self.in_standby.remove(node)
        if any(self.polls_while_down.values()) or self.in_standby or any(each.is_alive() for each in self.shutdowns):
            return f"a node is down, in standby or still stopping: {lab.run('status')!r}"
        if any(client.is_alive() for client in self.clients):
            return "a client hangs"
        return lab.find_problem()

    def run_steps(self, steps: list[str]) -> Iterator[str]:
        for step in steps:
            action, _, pause = step.partition("@")
            if action in (EXPECT_RECOVERY, STOP_CLIENTS):
                # CIBs cannot be compared while clients write.
                self.stop_clients.set()
            else:
                self.inject(action)
            if action == EXPECT_RECOVERY and (problem := wait_until_resolved(self.find_problem_during_faults)):
                yield f"no recovery without the operator {problem}"
            time.sleep(float(pause or self.random.choice([0, 0.3, 1, 3, 5, 8])))
        if "@" not in steps[-1]:
            time.sleep(self.random.choice([0, 2, 5, 10]))

    def check_logs(self) -> Iterator[str]:
        yield from (line for line in self.lab.new_log_lines("shared/agent.log") if "VIOLATION" in line)
        lines = list(self.lab.new_log_lines("lab/node*/log/*.log"))
        yield from [f"crash: {line}" for line in lines if CRASH.search(line)][:3]
        self.fenced = set(FENCING.findall("\n".join(lines)))
        for node in self.fenced - self.may_be_fenced:
            yield f"{node} was fenced without a fault"

    def check_acknowledged_changes(self, unaffected: set[str]) -> Iterator[str]:
        present = {element.get("id") for element in self.lab.cib.iter()}
        if lost := {name: origin for name, origin in self.acknowledged.items() if name not in present}:
            yield f"acknowledged changes are lost: {lost}"
        for node in unaffected:
            value = int(self.lab.counters().get(node, 0))
            if value < self.acknowledged_counters.get(node, 0):
                yield f"the counter of {node} is {value}, but {self.acknowledged_counters[node]} was acknowledged"

    def run(self, steps: list[str]) -> Iterator[str]:
        """Yields the violations."""
        lab = self.lab
        before = lab.processes()
        self.log(f"the DC is {self.dc}")
        self.clients = [in_background(self.run_client, node) for node in lab.nodes]
        time.sleep(2)
        # Each write triggers a transition, which could hide that the DC missed the fault.
        if self.random.random() < 0.3:
            self.stop_clients.set()
        yield from self.run_steps(steps)

        self.log("the faults end")
        lab.run("heal")
        for node in lab.nodes:
            lab.run("thaw", node)
        time.sleep(1)
        self.stop_clients.set()
        problem = wait_until_resolved(self.repair_and_find_problem)

        yield from self.check_logs()
        after = lab.processes()
        unaffected = set(lab.nodes) - self.affected - self.fenced
        for node, daemon in itertools.product(unaffected, DAEMONS):
            if before.get((node, daemon)) != after.get((node, daemon)):
                yield f"{daemon} exited on {node} without a fault"
        if problem:
            yield f"no recovery {problem}"
        else:
            yield from self.check_acknowledged_changes(unaffected)
