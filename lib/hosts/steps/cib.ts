/** Edits of the CIB's fencing configuration. They do no I/O, so a step's `run` and `effect` can share them. */

import { CibError } from '../../../cib/result/error.js';
import { plainPairs } from '../../../cib/view/write.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { retrying } from '../../clients/cib/retry.js';
import { readCurrent } from '../../editing/workspace/current.js';
import { templateOf } from '../../editing/workspace/template.js';
import { writeOver } from '../../editing/workspace/write.js';
import { diskParameter, SBD_AGENTS, splitDisks } from '../../protection/sbd-devices.js';
import type { HostEngine } from '../hosts.js';

export type CibEdit = (cib: Element) => void;

export const agentOf = (device: Element): string => (templateOf(device) ?? device).get('type') ?? '';

/** The fence devices and their templates, which can hold parameters too. */
export const fenceDevices = (cib: Element | undefined, agents?: readonly string[]): Element[] =>
  [...(cib?.child('configuration')?.child('resources')?.walk() ?? [])].filter(
    (each) => (templateOf(each) ?? each).get('class') === 'stonith' && (agents?.includes(agentOf(each)) ?? true),
  );

export const parametersOf = (device: Element, name: string): Element[] =>
  plainPairs(device, 'instance_attributes', name);

/** The disks that fencing writes to. sbd may know them by other paths, or no longer read them. */
export const fencingDisks = (cib: Element | undefined): string[] =>
  fenceDevices(cib, SBD_AGENTS)
    .flatMap((device) => parametersOf(device, diskParameter(agentOf(device))))
    .flatMap((pair) => splitDisks(pair.get('value')));

/** @returns whether the edit changed the CIB */
export function applyEdit(cib: Element, edit: CibEdit): boolean {
  const before = serialize(cib);
  edit(cib);
  return serialize(cib) !== before;
}

/** Edits the CIB of this host's cluster. @returns whether it changed */
export async function editCib({ hosts }: HostEngine, edit: CibEdit): Promise<boolean> {
  const client = await hosts.openCib().catch((error) => {
    if (!(error instanceof CibError) || error.code !== 'ENOTCONN') throw error;
    throw new CibError('ENOTCONN', 'Cannot edit the CIB: start the cluster on this node, or use a node where it runs');
  });
  return retrying(
    () => readCurrent(client),
    async (current) => {
      const cib = current.cib.clone();
      edit(cib);
      return async () => (await writeOver(client, current, { cib, renames: [] }, {})) !== undefined;
    },
  );
}
