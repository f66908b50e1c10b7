"""Runs the tests of pcs's tier 1 that pcs-tests.txt lists, with our pcs as the program that they start."""
import importlib
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path
from unittest.mock import Mock

from common import Results, run_suite

TREE = Path("pcs").resolve()
PACKAGE = "pcs_test.tier1"


def listed_tests() -> dict[str, list[str]]:
    """The full names of the tests, by module."""
    modules: dict[str, list[str]] = {}
    text = Path(__file__).with_name("pcs-tests.txt").read_text()
    for module, test_class, methods in re.findall(r"^([\w.]+)\.(\w+)\n((?: .*\n)+)", text, re.M):
        modules.setdefault(module, []).extend(f"{module}.{test_class}.{method}" for method in methods.split())
    return modules


def run_pcs(command: list[str], env_extend: dict[str, str]) -> tuple[str, str, int]:
    # The tests name their mocks in PCS.SETTINGS.*, which our pcs reads as PCS_SETTINGS_*.
    env = {**os.environ, "LC_ALL": "C", **{name.replace(".", "_"): value for name, value in env_extend.items()}}
    pcs = subprocess.run(["pcs", *command[1:]], env=env, capture_output=True, errors="replace")
    # XML output repeats the tool's command line, where the tests expect its full path.
    stdout = re.sub(r'request="(?:[^" ]*/)?crm_mon ', f'request="{shutil.which("crm_mon")} ', pcs.stdout)
    return stdout, pcs.stderr, pcs.returncode


def prepare_imports() -> None:
    """The tests import constants and helpers from upstream's pcs. Its commands, daemon and settings are stubs."""
    sys.path.insert(0, str(TREE))
    for name in ("pcs.cli.common.lib_wrapper", "pcs.daemon.app", "pcs_test.settings"):
        sys.modules[name] = Mock()
    sys.modules["pcs.settings"] = Mock(
        **{f"{tool}_exec": shutil.which(tool) for tool in ("cibadmin", "crm_mon", "crm_resource")},
        corosync_log_file="/var/log/cluster/corosync.log",
        pacemaker_execs=os.path.dirname(shutil.which("cibadmin")),
    )
    from pcs_test.tools import misc, pcs_runner
    pcs_runner._run = run_pcs
    # Fixed, so that the product cannot change what the tests expect or skip.
    misc._get_current_pacemaker_version = lambda: (3, 0, 2)
    misc._get_current_pacemaker_features = lambda: ((3, 20, 5), frozenset())
    misc._get_current_cib_schema_version = lambda: (4, 0)


def enable_mocks() -> None:
    """The tests' mocks of Pacemaker's tools lack only the path of Python."""
    for template in TREE.glob("pcs_test/tools/bin_mock/pcmk/*.in"):
        script = template.with_suffix("")
        script.write_text(template.read_text().replace("@PYTHON@", sys.executable))
        script.chmod(0o755)


def run_test(name: str) -> str | None:
    result = unittest.TestResult()
    tests[name].run(result)
    problems = [text for _, text in result.errors + result.failures]
    problems += [f"Skipped: {reason}" for _, reason in result.skipped]
    return "\n".join(problems) or None


def run_module(module: str, names: list[str]) -> Results:
    if fixture := getattr(importlib.import_module(f"{PACKAGE}.{module}"), "CIB_FIXTURE", None):
        fixture.set_up()
    return ((name, run_test(name)) for name in names)


os.chdir(TREE)
prepare_imports()
enable_mocks()
groups = listed_tests()
loader = unittest.TestLoader()
tests = {name: loader.loadTestsFromName(f"{PACKAGE}.{name}") for names in groups.values() for name in names}
if loader.errors:
    sys.exit(f"Cannot load {len(loader.errors)} of the tests in pcs-tests.txt. The first error:\n{loader.errors[0]}")
run_suite(groups, run_module)
