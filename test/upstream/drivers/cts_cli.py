"""Runs the default groups of Pacemaker's cts-cli, and compares their output test by test."""
import io
import re
import sys
import traceback
from collections import Counter
from contextlib import redirect_stdout
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import ModuleType
from unittest.mock import Mock

from common import Results, diff, run_suite, without_spaces

TREE = Path("pacemaker").resolve()
LAST_LINE_OF_TEST = re.compile(r"\* (?:Passed|Failed \(rc=[^)]*\)): +\S+ +- (.*)")


def import_suite() -> ModuleType:
    """Stubs the modules that need a built Pacemaker, including the validation of XML output."""
    for name in ("_library", "_cts", "_cts.environment", "_cts.errors", "_cts.validate"):
        sys.modules[f"pacemaker.{name}"] = Mock()
    sys.modules["pacemaker"] = Mock(__path__=[str(TREE / "python/pacemaker")], __spec__=None)
    suite = ModuleType("cts")
    suite.__file__ = str(TREE / "cts/cts-cli.in")
    SourceFileLoader("cts", suite.__file__).exec_module(suite)

    # The output describes each exit status in the words of a C function.
    function = (TREE / "lib/common/results.c").read_text().split("\ncrm_exit_str(")[1]
    descriptions = dict(re.findall(r'case CRM_EX_(\w+):\s*return "([^"]*)";', function))
    suite.ExitStatus.__str__ = lambda status: descriptions.get(status.name, status.name)
    return suite


def split_tests(group: str, output: str) -> dict[str, list[str]]:
    tests = {}
    seen: Counter[str] = Counter()
    lines = []
    for line in output.split("\n"):
        lines.append(line)
        if match := LAST_LINE_OF_TEST.match(line):
            name = f"{group}: {match[1]}"
            seen[name] += 1
            tests[name if seen[name] == 1 else f"{name} #{seen[name]}"] = lines
            lines = []
    return tests


def expected_output(group: str) -> dict[str, list[str]]:
    return split_tests(group, (TREE / f"cts/cli/regression.{group}.exp").read_text())


def compare(expected: list[str], actual: list[str]) -> str | None:
    return None if without_spaces(expected) == without_spaces(actual) else diff(expected, actual)


def run_group(group: str, names: list[str]) -> Results:
    regression = next(each() for each in cts.regression_classes if each().name == group)
    try:
        with redirect_stdout(io.StringIO()):
            regression.run()
    except Exception:
        return [(name, traceback.format_exc(limit=-3)) for name in names]
    actual = split_tests(group, "\n".join(regression._output))
    return [(name, compare(lines, actual.get(name, []))) for name, lines in expected_output(group).items()]


cts = import_suite()
cts.setup_environment(valgrind=False)
run_suite({group: list(expected_output(group)) for group in cts.default_tests}, run_group)
