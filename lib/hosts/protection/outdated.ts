/**
 * Remembers the corosync.conf that a skipped node still has, so that a later change is judged against it. Each
 * reachable node keeps a record, since the next command may run on any of them.
 */

import { ignoreCibError } from '../../../cib/result/error.js';
import { tryParseJson } from '../../os/json.js';
import { fits } from '../../shape/check.js';
import { byName, text } from '../../shape/shape.js';
import type { Step } from '../driver.js';
import { everywhere, ifReachable } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { quorumSettings, skippedNodes } from './divergence.js';
import type { SetupChange } from './effects.js';
import { votesOf } from './nodes.js';
import type { ClusterSetup, OutdatedFiles } from './setup.js';

/** By the node that keeps it. A damaged record counts as empty. */
export async function readOutdated(
  { hosts }: HostEngine,
  nodes: readonly string[],
): Promise<Map<string, OutdatedFiles>> {
  const records = await Promise.all(nodes.map((node) => ifReachable(hosts.readOutdated(node))));
  return new Map(
    nodes.map((node, at) => {
      const record = tryParseJson(records[at] || '{}');
      return [node, fits(record, byName(text())) ? record : {}];
    }),
  );
}

/** A record stays until a command sees that the node has the cluster's votes, or no longer belongs to it. */
function outdatedAfter(present: ClusterSetup, planned: ClusterSetup): OutdatedFiles {
  const skipped = skippedNodes(present, planned);
  const listed = votesOf(planned.configuration).nodes.map(({ name }) => name);
  const wanted = quorumSettings(planned.configuration);
  const entries = planned.nodes.flatMap((node) => {
    const { name, access, recordedFile } = node;
    const file = access === 'reachable' ? node.file : (recordedFile ?? node.file);
    const isSuspect = listed.includes(name) && (recordedFile !== undefined || skipped.includes(node));
    return isSuspect && file && quorumSettings(file) !== wanted ? [[name, file] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** Adds to the records before the plan's steps, and removes from them only once those have succeeded. */
export function withRecordSteps(
  { hosts }: HostEngine,
  present: ClusterSetup,
  effects: readonly SetupChange[],
  steps: readonly Step[],
): Step[] {
  const planned = effects.reduce((setup, effect) => effect(setup), present);
  const final = outdatedAfter(present, planned);
  const stored = new Map(present.records);
  const write = (nodes: readonly string[], recordOf: (old: OutdatedFiles) => OutdatedFiles): Step[] => {
    const textOf = (record: OutdatedFiles = {}): string => JSON.stringify(record);
    const changes = new Map<string, string>();
    for (const node of nodes) {
      const record = recordOf(stored.get(node) ?? {});
      if (textOf(record) !== textOf(stored.get(node))) changes.set(node, textOf(record));
      stored.set(node, record);
    }
    const run = () =>
      everywhere([...changes.keys()], (node) => ifReachable(hosts.writeOutdated(node, changes.get(node) ?? '')));
    return changes.size > 0 ? [{ name: 'corosync', effect: 'none', run }] : [];
  };
  const members = planned.nodes.flatMap(({ name, access, file }) => (access === 'reachable' && file ? name : []));
  // A failure of this step must not roll a finished change back, and a record that stays only makes the guard stricter.
  const tolerant = ({ run, ...step }: Step): Step => ({ ...step, run: async () => run?.().catch(ignoreCibError) });
  const first = write([...stored.keys()], (old) => ({ ...old, ...final }));
  return [...first, ...steps, ...write(members, () => final).map(tolerant)];
}
