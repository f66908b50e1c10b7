"""Runs a round of faults for each seed, and prints its result as a line of JSON. A failure resets the lab."""
import argparse
import json
import signal
from pathlib import Path

from lab import Lab
from rounds import Round

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("seeds", type=int, nargs="+", metavar="SEED")
parser.add_argument("--nodes", type=int, default=3)
parser.add_argument("--engine", choices=["corosync", "embedded"], default="corosync")
parser.add_argument("--keep", type=Path, metavar="DIR", help="save the logs of failed rounds and of the last")
parser.add_argument(
    "--faults", metavar="KIND[:NODE[:PROGRAM]][@PAUSE],...",
    help="inject these instead of drawn faults; NODE is 0 for the DC, 1 for the next node, and so on",
)
options = parser.parse_args()

signal.signal(signal.SIGTERM, signal.default_int_handler)
lab = None
try:
    for seed in options.seeds:
        if lab is None:
            lab = Lab(options.nodes, options.engine)
            lab.start()
        current = Round(lab, seed)
        steps = options.faults.split(",") if options.faults else current.draw_steps()
        violations = list(current.run(steps))
        result = {
            "seed": seed,
            "faults": steps,
            "violations": violations,
            "timeline": current.timeline,
            "acknowledged": len(current.acknowledged),
            "fenced": sorted(current.fenced),
        }
        print(json.dumps(result), flush=True)
        if options.keep and (violations or seed == options.seeds[-1]):
            lab.save_logs(options.keep / str(seed))
        if violations:
            lab.delete()
            lab = None
finally:
    if lab:
        lab.delete()
