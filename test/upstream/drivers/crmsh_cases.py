"""Runs crmsh's basic set of test cases, through its evaltest.sh, and its CIB tests.

A test is one command with its output, named by its line in the expected output, or else a case's resulting CIB.
"""
import difflib
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from xml.etree import ElementTree

from common import Results, diff, run_suite, without_spaces

TESTS = Path("crmsh/test").resolve()
CASES = TESTS / "testcases"
CRM_CONF = Path("/etc/crm/crm.conf")
# crmsh continues a script after an error, and stores a primitive as it is typed.
LIKE_CRMSH = "[core]\nkeep_going = yes\nsafe_operations = no\n"
# Our crm reads these installed files, and the expected output comes from newer versions than Debian 12's.
NEWER_FILES = {
    "crmsh/scripts": "/usr/share/crmsh/scripts",
    "resource-agents/heartbeat/Delay": "/usr/lib/ocf/resource.d/heartbeat/Delay",
}
NOT_COMPARED = re.compile("|".join([
    r"^\s*$",
    # crmsh reports the programs that it runs. Our crm does that work in its own process.
    r"^\.EXT",
    # SUSE builds Pacemaker with a default stickiness.
    r"^rsc_defaults build-resource-defaults:|^\s+resource-stickiness=1$",
    # crmsh lists these cluster scripts only if their systemd units are installed.
    r"cryptctl|haproxy|^System management:",
]))
# The warnings and advice that our crm prints in addition to crmsh's. An error never belongs here.
ADDITIONAL = re.compile("|".join([
    # verify gives advice on missing monitors.
    r"INFO: \d+: [\w, -]+ ha(s|ve) no monitor, .* \[resource-unmonitored\]",
    r"WARNING: \d+: \w+ has no monitor for the promoted role, .* \[primary-unmonitored\]",
    # verify and commit pass on the scheduler's deprecation warnings.
    r"WARNING: \d+: \w+: Support for rules with node attribute expressions in op or op_defaults is deprecated .*",
    # The cluster ignores a resource's operations beside an id-ref.
    r"WARNING: \d+: \w+: its own operations are ignored, because it refers to [\w-]+",
    # The members of a set that is not sequential relate only to other sets.
    r"WARNING: \d+: \w+: this colocation has no effect, because its only set is not sequential: .*",
    # resource meta checks the name, as configure does. The case sets one that the cluster does not know.
    r"WARNING: \w+: unknown attribute 'm0'",
    # The command succeeds, but another setting keeps its value from taking effect.
    r"WARNING: (maintenance|target-role) of \w+ is overridden by \S+ in set .*",
    r"WARNING: to remove (maintenance|target-role) from [\w, ]+, repeat the command with --yes",
    # A deletion also changes what applies to a resource that the command does not name.
    r"WARNING: (\d+: )?side effect on [\w, ]+: (target-role=\w+|colocation \w+|order \w+) no longer applies",
]))
# evaltest.sh pipes only standard output, so that errors could overtake it. Descriptor 3 gets its progress.
ENGINE = 'crm() { command crm "$@" 2>&1; }; . ./evaltest.sh 3>/dev/null'


def run(*command: str | Path, stdin: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command, input=stdin, cwd=TESTS, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace")


def expected_output(case: str) -> str:
    return (CASES / f"{case}.exp").read_text(errors="replace")


def actual_output(case: str) -> str:
    # The expected output presumes these options.
    CRM_CONF.write_text(f"{LIKE_CRMSH}has_ra_advised_op = yes\nhas_fa_advised_op = yes\n")
    if (setup := CASES / f"{case}.pre").exists():
        run(setup)
    output = re.sub(r"<cib[^>]*>", "<cib>", run("bash", "-c", ENGINE, stdin=(CASES / case).read_text()).stdout)
    if (teardown := CASES / f"{case}.post").exists():
        run(teardown)
    for stem in ("common", case):
        if os.access(program := CASES / f"{stem}.filter", os.X_OK):
            output = run(program, stdin=output).stdout
        if (patterns := CASES / f"{stem}.excl").exists():
            output = run("grep", "-aEvf", patterns, stdin=output).stdout
    return output


def without_additional(actual: str, expected: str) -> str:
    """A line that crmsh also prints is still compared."""
    known = set(expected.split("\n"))
    return "\n".join(line for line in actual.split("\n") if line in known or not ADDITIONAL.fullmatch(line))


def split_steps(case: str, output: str) -> dict[str, list[str]]:
    steps: dict[str, list[str]] = {}
    name = f"{case}:1"
    for number, line in enumerate(output.split("\n"), 1):
        if line.startswith((".TRY", ".INP")):
            name = f"{case}:{number}"
        if not NOT_COMPARED.search(line):
            steps.setdefault(name, []).append(line)
    return steps


def compare_steps(expected: dict[str, list[str]], actual: list[list[str]]) -> Results:
    """Aligns the steps as diff does, so that a missing one does not fail all that follow."""
    names = list(expected)
    results: dict[str, str | None] = dict.fromkeys(names)
    keys = [[without_spaces(step) for step in steps] for steps in (expected.values(), actual)]
    for change, start, end, first, last in difflib.SequenceMatcher(None, *keys, autojunk=False).get_opcodes():
        ours = actual[first:last]
        if change == "insert":
            results[names[max(start - 1, 0)]] = diff([], sum(ours, []))
        elif change != "equal":
            for index, name in enumerate(names[start:end]):
                lines = ours[index] if len(ours) == end - start else sum(ours, [])
                results[name] = f"{expected[name][0]}\n{diff(expected[name], lines)}"
    return results.items()


def canonical_cib(xml: str) -> list[str]:
    """Ignores layout, comments, the order of attributes, and the attributes of the root."""
    root = ElementTree.fromstring(ElementTree.canonicalize(xml.strip(), strip_text=True))
    root.attrib.clear()
    ElementTree.indent(root)
    return ElementTree.tostring(root, "unicode").split("\n")


def compare_cibs(expected: str, actual: str) -> str | None:
    try:
        return diff(canonical_cib(expected), canonical_cib(actual)) or None
    except ElementTree.ParseError as error:
        return f"Invalid XML: {error}\n{actual}"


def run_cib_test(name: str) -> str | None:
    CRM_CONF.write_text(LIKE_CRMSH)
    cib = shutil.copyfile(TESTS / "cibtests/shadow.base", Path.home() / "cib.xml")
    os.environ["CIB_file"] = str(cib)
    crm = run("crm", stdin=(TESTS / f"{name}.input").read_text())
    if crm.returncode != 0:
        return f"crm exited with status {crm.returncode}\n{crm.stdout}"
    return compare_cibs((TESTS / f"{name}.exp.xml").read_text(), cib.read_text())


def run_case(case: str, _names: list[str]) -> Results:
    os.environ.update({name: tempfile.mkdtemp() for name in ("HOME", "CIB_shadow_dir", "OUTDIR")})
    if case.startswith("cibtests/"):
        return [(case, run_cib_test(case))]
    expected, actual = expected_output(case), actual_output(case)
    if case.endswith("-xml"):
        document = re.search(r"<\?xml.*?</cib>", actual, re.S)
        return [(case, compare_cibs(expected, document[0] if document else actual))]
    steps = split_steps(case, without_additional(actual, expected))
    return compare_steps(split_steps(case, expected), list(steps.values()))


def tests_of(case: str) -> list[str]:
    is_cib = case.startswith("cibtests/") or case.endswith("-xml")
    return [case] if is_cib else list(split_steps(case, expected_output(case)))


for pinned, installed in NEWER_FILES.items():
    subprocess.run(["mount", "--bind", pinned, installed], check=True)
os.environ.update(LC_ALL="C", TERM="dumb", COLUMNS="80")
cases = (CASES / "basicset").read_text().split()
cases += sorted(f"cibtests/{file.stem}" for file in TESTS.glob("cibtests/*.input"))
# The cases share crm.conf and their working directory.
run_suite({case: tests_of(case) for case in cases}, run_case, jobs=1)
