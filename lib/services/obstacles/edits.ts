/** Changes that end an obstacle, and that several rows share. */

import { failureIndex } from '../../../cib/cluster/failcounts.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { isFailureEntry, isMaskedProbe } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, printableId } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { overrideMeta } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { Copy, Excuse } from '../cib-copy.js';
import type { Correction } from '../explain/correction.js';

export interface Edit {
  /** E.g. `take n1 out of standby`. */
  readonly text: string;
  /** What to do outside the cluster, before the corrections. */
  readonly repair?: string | undefined;
  readonly corrections: readonly Correction[];
  apply(copy: Copy): void;
}

/** The id in the configuration. */
export const idOf = ({ xml, id }: Resource): string => xml.id ?? id;

/** An edit with nothing to type. */
export const byHand = (repair: string, apply: Edit['apply']): Edit => ({
  text: repair,
  repair,
  corrections: [],
  apply,
});

/** An edit that is safe only after a repair. Views that show only its text name that too. */
export const afterRepair = (repair: string | false | undefined, edit: Edit): Edit =>
  repair ? { ...edit, repair, text: `${repair}, then ${edit.text}` } : edit;

/** @param kind the dedicated command for this setting, if there is one */
export const setMeta = (
  resource: string,
  name: string,
  value: string,
  kind?: 'start' | 'manage' | 'end-maintenance',
): Edit => ({
  text: `set ${name} of ${resource} to ${value}`,
  corrections: [kind ? { kind, resource } : { kind: 'meta', resource, name, value }],
  apply(copy) {
    const element = copy.element(resource);
    if (element) overrideMeta(element, { [name]: value });
  },
});

export const removeLocation = (id: string): Edit => ({
  text: `remove the location constraint ${id}`,
  corrections: [{ kind: 'delete-constraint', id }],
  apply: (copy) => copy.element(id)?.remove(),
});

/** Removes the elements of the nodes' states that match, on one node or all. */
function erase({ cib }: Copy, node: Node | undefined, matches: (element: Element) => boolean): void {
  const states = cib.child('status')?.elements('node_state') ?? [];
  const chosen = states.filter((state) => !node || state.get('uname') === node.name || state.id === node.id);
  for (const element of chosen.flatMap((state) => [...state.walk()]).filter(matches)) element.remove();
}

const FAILURE = /^(?:fail-count|last-failure)-(.+)#[^#]*$/;

function isFailure(element: Element, resource: string): boolean {
  if (element.name === 'nvpair')
    return withoutInstance(FAILURE.exec(element.get('name') ?? '')?.[1] ?? '') === resource;
  if (element.name !== 'lrm_rsc_op' || withoutInstance(element.parent?.id ?? '') !== resource) return false;
  const { action, failed, hasEnded } = readEntry(element);
  return isFailureEntry(element) || isMaskedProbe(element) || (action !== 'probe' && (failed || !hasEnded));
}

/** Cleans up a primitive's fail counts and failed operations, on one node or all. */
export function clearFailures(primitive: Resource, node: Node | undefined, repair = 'correct that error'): Edit {
  const name = withoutInstance(printableId(primitive));
  const resource = bundleOf(primitive)?.id ?? name;
  return {
    text: `clean up ${resource}${node ? ` on ${node.name}` : ''} after fixing the cause of the failure`,
    repair,
    corrections: [{ kind: 'cleanup', resource, node: node?.name }],
    apply: (copy) => erase(copy, node, (each) => isFailure(each, name)),
  };
}

/** Forgets the failures of some primitives. */
export function cleanUp(copy: Copy, isChosen = (_: string): boolean => true): void {
  const names = copy.original.nodes.flatMap((node) => [...failureIndex(copy.original, node).stripped.keys()]);
  for (const name of new Set(names.filter(isChosen))) erase(copy, undefined, (each) => isFailure(each, name));
}

/** Lets the cluster find that a primitive no longer runs on these nodes. */
export function stopByHand(primitive: Resource, nodes: readonly Node[], where: string): Edit {
  const resource = idOf(primitive);
  const repair = `stop ${resource} by hand on ${where}`;
  const isHistory = ({ name, id = '' }: Element): boolean =>
    name === 'lrm_resource' && withoutInstance(id) === resource;
  return {
    text: `${repair}, and probe it again`,
    repair,
    corrections: [{ kind: 'refresh', resource }],
    apply(copy) {
      for (const node of nodes) erase(copy, node, isHistory);
    },
  };
}

/** The nodes join without resources, but keep their shutdown locks. */
export const startNodes = (nodes: readonly Node[], regainsQuorum: boolean): Edit => ({
  text: `start or reconnect ${nodes.map(({ name }) => name).join(', ')}${regainsQuorum ? ' to regain quorum' : ''}`,
  corrections: [{ kind: 'start-nodes', nodes: nodes.map(({ name }) => name) }],
  apply({ cib }) {
    if (regainsQuorum) cib.set('have-quorum', '1');
    const status = cib.child('status');
    for (const { id, name } of nodes) {
      const old = status?.child('node_state', id);
      const lrm = old?.child('lrm');
      old?.remove();
      lrm?.remove();
      for (const history of lrm?.child('lrm_resources')?.elements() ?? [])
        if (!(Number(history.get('shutdown-lock')) > 0)) history.remove();
      const online = { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' };
      status?.append(new Element('node_state', { id, uname: name, ...online }, lrm ? [lrm] : []));
    }
  },
});

export const absenceOf = (node: Node, regainsQuorum = false): Excuse => ({
  text: `${node.name} is offline`,
  apply(copy) {
    startNodes([node], regainsQuorum).apply(copy);
    copy.release(node);
  },
});

/** Combines edits in sequence. */
export const together = (edits: readonly Edit[]): Edit => ({
  text: edits.map(({ text }) => text).join(' and '),
  repair: [...new Set(edits.flatMap(({ repair }) => repair ?? []))].join(' and ') || undefined,
  corrections: edits.flatMap(({ corrections }) => corrections),
  apply(copy) {
    for (const edit of edits) edit.apply(copy);
  },
});
