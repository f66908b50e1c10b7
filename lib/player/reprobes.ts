/** The probe of a resource that has become managed again finds what really runs. */
import { Exit } from '../../cib/cluster/history/operation.js';
import { type Reprobe, reprobesIn, setReprobes, withoutReprobes } from '../../cib/document/reprobes.js';
import type { ActionResult } from '../simulation/execute.js';
import { eraseHistory, type Operation, record } from './history.js';
import { strayProbedBy } from './reconnection.js';
import { endStray } from './strays.js';
import { instanceKey, type World } from './world.js';

/** Removes the probes that have ended from the DC's record. */
export function endReprobes({ cib }: World, ended: readonly Reprobe[]): void {
  const status = cib.child('status');
  const recorded = ended.length > 0 ? reprobesIn(status) : undefined;
  if (recorded) setReprobes(status, withoutReprobes(recorded, ended));
}

/** @returns `failed` if the probe finds another state than the recorded one */
export function playReprobe(world: World, operation: Operation, recorded: number, mustReplace = false): ActionResult {
  const { primitive, node } = operation;
  // A failure is assumed to persist.
  if (primitive.failed && recorded !== Exit.notRunning) return 'done';
  const stray = strayProbedBy(world, operation);
  let found = world.facts.crashed.has(instanceKey(primitive, node)) ? Exit.notRunning : recorded;
  if (stray) found = stray.isPromoted ? Exit.runningPromoted : Exit.ok;
  endStray(world, primitive, node);
  if (found === recorded && !mustReplace) return 'done';
  eraseHistory(world, primitive, node);
  record(world, operation, found, Exit.notRunning);
  return found === recorded ? 'done' : 'failed';
}
