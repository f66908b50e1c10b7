"""Runs a driver's tests, and reports to main.mjs in lines of JSON: first all names, then each result."""
import difflib
import json
import multiprocessing
import sys
from collections.abc import Callable, Iterable
from functools import partial

# Each test's name, with its diff or traceback, or None if it passed.
Results = Iterable[tuple[str, str | None]]
# Takes a group and its selected tests. It may run the others too.
GroupRunner = Callable[[str, list[str]], Results]

PROCESSES = multiprocessing.get_context("fork")
OUTPUT_LOCK = PROCESSES.Lock()


def without_spaces(lines: list[str]) -> tuple[str, ...]:
    return tuple("".join(line.split()) for line in lines)


def diff(expected: list[str], actual: list[str]) -> str:
    return "\n".join(difflib.unified_diff(expected, actual, "upstream", "metronome", lineterm=""))


def report(message: object) -> None:
    with OUTPUT_LOCK:
        print(json.dumps(message), file=sys.__stdout__, flush=True)


def report_group(run_group: GroupRunner, group: str, names: list[str]) -> None:
    sys.stdout = sys.stderr
    for name, failure in run_group(group, names):
        if name in names:
            report({"name": name, "failure": failure})


def run_suite(groups: dict[str, list[str]], run_group: GroupRunner, jobs: int | None = None) -> None:
    """Runs the groups that have a selected test, each in a new process because tests change the environment."""
    report([name for names in groups.values() for name in names])
    selected = {group: [name for name in names if sys.argv[1] in name] for group, names in groups.items()}
    work = [(group, names) for group, names in selected.items() if names]
    with PROCESSES.Pool(jobs, maxtasksperchild=1) as pool:
        pool.starmap(partial(report_group, run_group), work, chunksize=1)
