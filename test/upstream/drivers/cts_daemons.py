"""Runs Pacemaker's cts-fencing, cts-attrd and cts-exec.

Some tests race with the clock, so they run one at a time. Each has namespaces of its own, in which this script runs
again with the arguments `--inside NAME`.
"""
import os
import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import ModuleType, SimpleNamespace
from unittest.mock import Mock

from common import Results, run_suite

TREE = Path("pacemaker").resolve()
SUITES = {"fencing": "FenceTests", "attrd": "AttributeTests", "exec": "ExecTests"}
# The class systemd would need systemd itself.
RESOURCE_CLASSES = ["ocf", "lsb", "service", "stonith"]
NAMESPACES = ["--net", "--mount", "--ipc", "--uts", "--pid", "--mount-proc", "--kill-child"]
START_TIMEOUT_SECONDS = 10
COMMAND_TIMEOUT_SECONDS = 40
# Every agent creates this file.
AGENT_MARKER = Path("/run/agent-called")


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True, env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"})


def stub_modules() -> None:
    """Replaces the modules that need a built Pacemaker."""
    sys.modules["pacemaker"] = Mock(__path__=[str(TREE / "python/pacemaker")], __spec__=None)
    sys.modules["pacemaker._library"] = Mock(**{"_libcrmcommon.crm_exit_str": lambda status: b"%d" % status})
    sys.modules["pacemaker._cts.environment"] = Mock(Environment=lambda _: {"have_systemd": False})
    options = SimpleNamespace(
        COROSYNC_CONFIG_FILE="/etc/corosync/corosync.conf",
        LOCAL_STATE_DIR="/var",
        RSC_TMP_DIR="/run/resource-agents",
        SCHEMA_DIR=str(TREE / "xml"),
        XMLLINT_PATH="/usr/bin/xmllint",
    )
    sys.modules["pacemaker.buildoptions"] = Mock(BuildOptions=options)
    # In new namespaces there are no old daemons to find and kill.
    sys.modules["psutil"] = Mock(process_iter=lambda _: [])


def load_suite(name: str):
    """Upstream's collection of tests, without those that run cts-fence-helper, which is a C program."""
    module = ModuleType(name)
    SourceFileLoader(name, str(TREE / f"cts/cts-{name}.in")).exec_module(module)
    collection = getattr(module, SUITES[name])
    collection._setup_rsc_classes = lambda _: list(RESOURCE_CLASSES)
    suite = collection(logdir="/run")
    for method in dir(suite):
        if method.startswith("build_"):
            getattr(suite, method)()
    suite._tests = [test for test in suite._tests if all(each["cmd"] != "cts-fence-helper" for each in test._cmds)]
    return suite


def write_api_schema() -> None:
    """Combines the newest version of each part of the schema for XML output, as upstream's build does."""
    def reference(part: str) -> str:
        versions = [path for path in (TREE / "xml/api").iterdir() if re.fullmatch(rf"{part}-[\d.]+\.rng", path.name)]
        newest = max(versions, key=lambda path: [int(number) for number in re.findall(r"\d+", path.name)])
        return f'<externalRef href="{newest.name}"/>'

    parts = re.findall(r"^API_request_base \+?= (\S+)$", (TREE / "xml/Makefile.am").read_text(), re.MULTILINE)
    (TREE / "xml/api/api-result.rng").write_text(f"""
        <element name="pacemaker-result" xmlns="http://relaxng.org/ns/structure/1.0">
          <attribute name="api-version"/>
          <attribute name="request"/>
          <optional><choice>{"".join(map(reference, parts))}</choice></optional>
          {reference("status")}
        </element>""")


def overlay(directory: str) -> Path:
    """Makes a directory writable in the sandbox."""
    layers = tempfile.mkdtemp()
    shell(f"""
        mkdir {layers}/upper {layers}/work
        mount -t overlay -o lowerdir={directory},upperdir={layers}/upper,workdir={layers}/work overlay {directory}""")
    return Path(directory)


def install_agent(target: Path, source: str, first_statement: str) -> None:
    source = source.replace("@PYTHON@", sys.executable).replace("@PCMK_OCF_ROOT@", "/usr/lib/ocf")
    target.write_text(source.replace("\n", f"\n{first_statement}\n", 1))
    target.chmod(0o755)


def install_programs() -> None:
    # The overlay uncovers the programs that sandbox.sh has hidden. Corosync stays, and ours replace the others.
    sbin = overlay("/usr/sbin")
    for command in Path("/tmp/checkout/dist/bin").iterdir():
        if not command.name.startswith("corosync"):
            (sbin / command.name).unlink(missing_ok=True)
            (sbin / command.name).symlink_to(command)
    os.environ["PATH"] = "/usr/sbin:/usr/bin:/sbin:/bin"

    # The fence agent's behaviour depends on its name.
    scripts = "".join((TREE / f"cts/cts-{name}.in").read_text() for name in SUITES)
    fence_agent = (TREE / "cts/support/fence_dummy.in").read_text()
    for name in set(re.findall(r"\bfence_dummy\w*", scripts)):
        install_agent(sbin / name, fence_agent, f"open('{AGENT_MARKER}', 'a').close()")
    ocf = overlay("/usr/lib/ocf/resource.d")
    for agent in (ocf / "heartbeat/Dummy", ocf / "pacemaker/Dummy"):
        install_agent(agent, agent.read_text(), f": >>{AGENT_MARKER}")
    install_agent(Path("/etc/init.d/LSBDummy"), (TREE / "cts/support/LSBDummy.in").read_text(), f": >>{AGENT_MARKER}")


def with_timeout(function: Callable) -> Callable:
    def on_alarm(*_) -> None:
        raise TimeoutError(f"{function.__name__} took more than {COMMAND_TIMEOUT_SECONDS} s")

    def limited(*args):
        signal.signal(signal.SIGALRM, on_alarm)
        signal.alarm(COMMAND_TIMEOUT_SECONDS)
        try:
            return function(*args)
        finally:
            signal.alarm(0)

    return limited


def expects_agent_call(command: dict) -> bool:
    awaits_result = re.search("-c exec .* op_status:(Done|Timed out)", command["args"])
    return command["expected_exitcode"] == 0 and awaits_result is not None


def run_inside(name: str) -> list[str]:
    """Runs a test, and returns its problems. Upstream's code prints the details."""
    shell("""
        ip link set lo up
        hostname ctshost
        for directory in /run /dev/shm /etc/corosync /var/lib /var/log; do
            mount --no-mtab -t tmpfs -o size=256m tmpfs $directory
        done
        mkdir -p /run/lock /var/lib/corosync /var/log/pacemaker
        for directory in blackbox cib cores pengine; do
            mkdir -p /var/lib/pacemaker/$directory
        done""")
    suite_name, test_name = name.split(".", 1)
    suite = load_suite(suite_name)
    test = next(each for each in suite._tests if each.name == test_name)
    problems = []
    stop_daemons = with_timeout(test.clean_environment)

    def check_and_stop_daemons() -> None:
        if test._daemon_process.poll() is not None:
            problems.append(f"{test._daemon_location} exited during the test")
        stop_daemons()

    test.timeout = START_TIMEOUT_SECONDS
    test.run_cmd = with_timeout(test.run_cmd)
    test.clean_environment = check_and_stop_daemons
    if hasattr(suite, "_corosync"):
        suite._corosync.start()
    try:
        test.run()
    finally:
        print(Path(test.logpath).read_text(errors="replace"))

    if test.exitcode != 0:
        problems.append(test._result_txt)
    # cts-exec believes its helper, which is our program too.
    if any(map(expects_agent_call, test._cmds)) and not AGENT_MARKER.exists():
        problems.append("No agent was called")
    return problems


def run_group(_suite: str, names: list[str]) -> Results:
    for name in names:
        command = ["unshare", *NAMESPACES, sys.executable, "-u", "-X", "utf8", __file__, "--inside", name]
        result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
        yield name, None if result.returncode == 0 else result.stdout


# The results go to the original standard output, where upstream's code must not print.
sys.stdout = sys.stderr
stub_modules()
if len(sys.argv) == 3:
    sys.exit("\n".join(run_inside(sys.argv[2])) or 0)
write_api_schema()
install_programs()
run_suite({name: [f"{name}.{test.name}" for test in load_suite(name)._tests] for name in SUITES}, run_group, jobs=1)
