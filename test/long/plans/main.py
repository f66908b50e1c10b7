"""main.py SEED...: changes a random cluster for each seed, and prints a verdict on each plan as a line of JSON.

Instead of a seed, `company:N` puts a node of examples/company.crm in standby and back, N times.

The oracle is the agents' own log. A command that plans nothing and causes nothing has no verdict.

  exact      the plan names exactly the interrupted instances, and the final placement
  uncertain  promotion scores have chosen another primary; the plan names every interruption, and declares the rest
             uncertain with `alternatives` or `unknown`
  wrong      anything else
"""
import json
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from random import Random

from draw import FENCE_DEVICE, GROUPS, NODES, draw_cluster, draw_commands

STEPS = 8
COMMAND_TIMEOUT_SECONDS = 300

# A resource and its node.
Instance = tuple[str, str]
Roles = dict[Instance, str]


def run(line: str, stdin: str = "") -> subprocess.CompletedProcess:
    return subprocess.run(
        shlex.split(line), input=stdin, capture_output=True, text=True, timeout=COMMAND_TIMEOUT_SECONDS
    )


def require(line: str, stdin: str = "") -> None:
    result = run(line, stdin)
    if result.returncode != 0:
        sys.exit(f"{line} failed: {result.stderr}")


def wait_for_idle() -> None:
    """Waits twice, because a new promotion score can start another transition."""
    for _ in range(2):
        time.sleep(0.3)
        require("crm_resource --wait")


def read_roles(directory: Path) -> Roles:
    return {tuple(path.name.split("@")): path.read_text().strip() for path in (directory / "state").iterdir()}


def resource_of(effect: dict) -> str:
    return effect["subject"].split(":")[0]


def apply_plan(before: Roles, effects: list[dict]) -> tuple[set[Instance], Roles]:
    """The instances that a plan interrupts, and the roles after it."""
    interrupted = set()
    after = dict(before)
    for effect in effects:
        source = resource_of(effect), effect.get("from")
        if effect["what"] in ("Stop", "Move", "Restart", "Recover", "Demote"):
            interrupted.add(source)
        if effect["what"] in ("Stop", "Move"):
            after.pop(source, None)
    for effect in effects:
        if effect["what"] in ("Start", "Move") or (effect["what"] == "Demote" and effect.get("to")):
            after[resource_of(effect), effect.get("to")] = "Started"
    for effect in effects:
        if effect["what"] == "Promote":
            after[resource_of(effect), effect.get("to")] = "Promoted"
    return interrupted, after


def primaries_in(roles: Roles) -> set[str]:
    return {node for (_, node), role in roles.items() if role == "Promoted"}


def format_instances(instances: set[Instance]) -> str:
    return " ".join(f"{resource}@{node}" for resource, node in sorted(instances)) or "none"


def judge(directory: Path, command: str) -> tuple[str, str] | None:
    """Previews and runs a command. Returns the verdict, and how the result differs from the plan."""
    before = read_roles(directory)
    preview = run(f"crm -o json --dry-run {command}")
    (directory / "actions").write_text("")
    real = run(f"crm {command}")
    wait_for_idle()
    if (preview.returncode == 0) != (real.returncode == 0):
        return "wrong", f"the dry run exited with {preview.returncode}, and the command with {real.returncode}"
    if real.returncode != 0:
        return None

    impact = (json.loads(preview.stdout).get("result") or {}).get("impact") or {}
    effects = [each for each in impact.get("effects", []) if not each["blocked"] and each["subject"] != "power"]
    actions = [line.split() for line in (directory / "actions").read_text().splitlines()]
    if not effects and not actions:
        return None

    planned, expected = apply_plan(before, effects)
    interrupted = {(resource, node) for action, resource, node in actions if action in ("stop", "demote")} & set(before)
    after = read_roles(directory)
    if planned == interrupted and expected == after:
        return "exact", ""

    unexpected = {instance for instance, role in after.items() if role != expected.get(instance)}
    alternatives = {(resource_of(effect), node) for effect in effects for node in effect.get("alternatives", [])}
    is_declared = "unknown" in impact or (unexpected and unexpected <= alternatives)
    difference = (
        f"interrupted but not planned: {format_instances(interrupted - planned)}; "
        f"planned but not interrupted: {format_instances(planned - interrupted)}; "
        f"unexpected node or role: {format_instances(unexpected)}"
    )
    primaries = {node for action, _, node in actions if action == "promote"} | primaries_in(after)
    has_score_decided = not primaries <= primaries_in(expected)
    return "uncertain" if has_score_decided and is_declared and interrupted <= planned else "wrong", difference


def scatter_groups(random: Random, prefix: str) -> None:
    """Moves the groups to random nodes, where only stickiness holds them. A refused move leaves its group in place."""
    for group in GROUPS:
        run(f"crm resource move {prefix}{group} {random.choice(NODES)}")
    wait_for_idle()
    for group in GROUPS:
        run(f"crm resource clear {prefix}{group}")
    wait_for_idle()


def fail(directory: Path, random: Random, resource: str) -> None:
    """Records a failure of one instance, and waits for the recovery."""
    nodes = sorted(node for name, node in read_roles(directory) if name == resource)
    if nodes:
        require(f"crm_resource --fail --resource {resource} --node {random.choice(nodes)}")
        wait_for_idle()


def report(directory: Path, seed: int, command: str) -> None:
    configuration = run("crm configure show").stdout
    if result := judge(directory, command):
        verdict, difference = result
        context = configuration + (directory / "actions").read_text()
        line = dict(seed=seed, command=command, verdict=verdict, difference=difference, context=context)
        print(json.dumps(line), flush=True)


def test_cluster(directory: Path, seed: int) -> None:
    random = Random(seed)
    prefix = f"s{seed % 1000}"
    for configuration in (FENCE_DEVICE, draw_cluster(random, prefix)):
        require("crm -F configure apply -", configuration)
        wait_for_idle()
    # After a failover, stickiness holds some services away from their preferred nodes.
    node = random.choice(NODES)
    for state in ("standby", "online"):
        require(f"crm node {state} {node}")
        wait_for_idle()
    if "Promoted" not in read_roles(directory).values():
        sys.exit(f"SEED={seed}: the database was not promoted")

    for _ in range(STEPS):
        if seed % 4 != 0:
            scatter_groups(random, prefix)
        for command in draw_commands(random, prefix, {resource for resource, _ in read_roles(directory)}):
            if command.startswith("fail "):
                fail(directory, random, command.split()[1])
            else:
                report(directory, seed, command)


def test_company(directory: Path, rounds: int) -> None:
    example = (Path(__file__).parents[3] / "examples/company.crm").read_text()
    require("crm -F configure apply -", re.sub(r"ocf:metronome:\w+", "ocf:test:Service", example))
    wait_for_idle()
    random = Random(rounds)
    for _ in range(rounds):
        node = random.choice(NODES)
        for state in ("standby", "online"):
            report(directory, rounds, f"node {state} {node}")


def run_on_node(directory: Path, seeds: list[str]) -> None:
    (directory / "state").mkdir()
    agent = Path(os.environ["OCF_ROOT"], "resource.d/test/Service")
    agent.parent.mkdir()
    agent.write_text(Path(__file__).with_name("agent.sh").read_text().replace("@DIRECTORY@", str(directory)))
    agent.chmod(0o755)
    for seed in seeds:
        if seed.startswith("company:"):
            test_company(directory, int(seed.split(":")[1]))
        else:
            test_cluster(directory, int(seed))


def run_in_new_lab(seeds: list[str]) -> int:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="plans-") as directory:
        os.environ.update(HOME=directory, METRONOME_LAB=f"{directory}/lab")
        try:
            require("crm lab up 3")
            script = [sys.executable, "-B", __file__, "--on-node", directory, *seeds]
            return subprocess.call(["crm", "lab", "sh", "node1", *script])
        finally:
            run("crm lab down --delete")


if sys.argv[1] == "--on-node":
    run_on_node(Path(sys.argv[2]), sys.argv[3:])
else:
    sys.exit(run_in_new_lab(sys.argv[1:]))
