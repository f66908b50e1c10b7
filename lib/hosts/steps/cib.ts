/** Edits of the CIB's fencing configuration. They do no I/O, so a step's `run` and `effect` can share them. */

import { CibError } from '../../../cib/result/error.js';
import { type Definition, resourceView, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { changeCib } from '../../editing/workspace.js';
import { diskParameter, SBD_AGENTS, splitDisks } from '../../protection/sbd-devices.js';
import type { HostEngine } from '../hosts.js';

export type CibEdit = (cib: Element) => void;

export const agentOf = (device: Element): string => resourceView(device).agent?.type ?? '';

/** The fence devices and their templates, which can hold parameters too. */
export const fenceDevices = (cib: Element | undefined, agents?: readonly string[]): Element[] =>
  [...(cib?.child('configuration')?.child('resources')?.walk() ?? [])].filter(
    (each) => resourceView(each).isFenceDevice && (agents?.includes(agentOf(each)) ?? true),
  );

/** The parameter's definitions without a rule, also in a template or by reference. */
export const parametersOf = (device: Element, name: string): Definition[] =>
  settingsOf(device, 'instance_attributes')
    .definitions(name)
    .filter(({ rule }) => !rule);

/** The disks that fencing writes to. sbd may know them by other paths, or no longer read them. */
export const fencingDisks = (cib: Element | undefined): string[] =>
  [
    ...new Set(
      fenceDevices(cib, SBD_AGENTS).flatMap((device) =>
        parametersOf(device, diskParameter(agentOf(device))).map(({ value }) => value),
      ),
    ),
  ].flatMap(splitDisks);

/** @returns whether the edit changed the CIB */
export function applyEdit(cib: Element, edit: CibEdit): boolean {
  const before = serialize(cib);
  edit(cib);
  return serialize(cib) !== before;
}

/**
 * Edits the CIB of this host's cluster.
 * @returns whether it changed
 */
export async function editCib({ hosts }: HostEngine, edit: CibEdit): Promise<boolean> {
  const client = await hosts.openCib().catch((error) => {
    if (!(error instanceof CibError) || error.code !== 'ENOTCONN') throw error;
    throw new CibError('ENOTCONN', 'Cannot edit the CIB: start the cluster on this node, or use a node where it runs');
  });
  return changeCib(client, edit);
}
