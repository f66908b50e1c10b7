import { currentRole, isActive } from '../../../cib/cluster/kinds/status.js';
import { compareNames } from '../../../cib/cluster/model/names.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Clone, Resource } from '../../../cib/cluster/model/resource.js';
import { parseRole, Role } from '../../../cib/cluster/model/role.js';
import { isDisabled } from '../../../cib/cluster/target-role.js';
import { item, list, type Outline } from '../../command/outline.js';
import { isElsewhere, isFiltered, testTree } from '../filter.js';
import { failedProbe, probeText } from '../primitive.js';
import { ALL, includesNode, isNamed, type Selection, type Show } from '../view.js';
import { type Describe, descriptionText, managementFlag } from './entry.js';

export function cloneText(clone: Clone, selection: Selection, describe: Describe): Outline[] {
  const { show } = selection;
  const below: Outline[] = [];
  const promoted: Node[] = [];
  const started: Node[] = [];
  let stopped = false;
  const instances = shownInstances(clone, selection);
  for (const instance of instances) {
    const display = presentation(clone, instance, show);
    if (display === 'alone') below.push(...describe(instance, { ...selection, resources: ALL }));
    else if (display === 'stopped') stopped = true;
    else if (display !== 'hidden') (display.role > Role.unpromoted ? promoted : started).push(display.node);
  }
  // The heading is shown if any instance is listed individually, even if its entry is empty.
  const alone = instances.some((instance) => presentation(clone, instance, show) === 'alone');
  if (show.cloneDetail) return alone ? [list(header(clone, show), below)] : [];

  const active = [
    ...addNodes(below, 'Promoted', promoted, selection),
    ...addNodes(below, startedTitle(clone), started, selection),
  ];
  if (show.inactive) {
    const lists = stoppedLists(clone, selection, active.length, stopped);
    if (lists) below.push(...lists);
    else if (active.length === 0) return [list(header(clone, show), below)];
  }
  return alone || below.length > 0 ? [list(header(clone, show), below)] : [];
}

export const shownInstances = (clone: Clone, { nodes, resources }: Selection): Resource[] => {
  const named = isNamed(resources, clone);
  return clone.children.filter((instance) => !isElsewhere(instance, nodes) && !isFiltered(instance, resources, named));
};

type Presentation = 'alone' | 'stopped' | 'hidden' | { readonly node: Node; readonly role: Role };

/** Whether an instance is listed individually, or only as a name in a node list. */
function presentation(clone: Clone, instance: Resource, show: Show): Presentation {
  const isPartlyActive = isActive(instance, false);
  if (show.cloneDetail) return 'alone';
  if (clone.unique) return isPartlyActive || !clone.removed ? 'alone' : 'hidden';
  if (show.pending && instance.pendingAction !== undefined) return 'alone';
  if (!isPartlyActive) return !instance.removed && show.inactive ? 'stopped' : 'hidden';
  const special =
    testTree(instance, ({ removed }) => removed, true) ||
    !testTree(instance, ({ managed }) => managed, false) ||
    testTree(instance, ({ failed }) => failed, true);
  if (special || !isActive(instance, true)) return 'alone';
  const node = onlyNode(instance);
  if (!node || (!node.online && node.unclean)) return 'alone';
  return { node, role: currentRole(instance) };
}

/** The node where an instance is active, if there is exactly one. */
function onlyNode(instance: Resource): Node | undefined {
  const nodes = new Set<Node>();
  for (const { children, activeNodes } of within(instance)) {
    if (children.length === 0) for (const node of activeNodes) nodes.add(node);
  }
  const [only, ...others] = nodes;
  return others.length === 0 ? only : undefined;
}

const byName = (a: Node, b: Node): number => compareNames(a.name, b.name);

/** Add a line with names of nodes, and return those that are shown. */
function addNodes(below: Outline[], title: string, nodes: readonly Node[], { nodes: only }: Selection): Node[] {
  const shown = [...nodes].sort(byName).filter((node) => includesNode(only, node));
  if (shown.length > 0) below.push(item(`${title}: [ ${shown.map(({ name }) => name).join(' ')} ]`));
  return shown;
}

function startedTitle(clone: Clone): string {
  if (!clone.promotable) return 'Started';
  return configuredRole(clone) === Role.unpromoted ? 'Unpromoted (target-role)' : 'Unpromoted';
}

/** The target role of a clone, or of its cloned resource. */
export const targetRoleText = (clone: Clone): string | undefined =>
  clone.meta.get('target-role') ?? clone.children[0]?.meta.get('target-role');

const configuredRole = (clone: Clone): Role => parseRole(targetRoleText(clone));

/** The allowed nodes without an instance, grouped by reason; undefined if there are none. */
function stoppedLists(
  clone: Clone,
  { nodes: only }: Selection,
  active: number,
  stopped: boolean,
): Outline[] | undefined {
  const states = new Map<string, string[]>();
  if (!clone.unique && clone.cloneMax > active) {
    const candidateNodes = clone.candidates.size > 0 ? [...clone.candidates.nodes] : [...clone.probed.keys()];
    for (const node of candidateNodes.sort(byName)) {
      if (clone.activeNodes.includes(node) || !includesNode(only, node)) continue;
      const probe = failedProbe(clone, node.name);
      const disabled = configuredRole(clone) === Role.stopped ? 'Stopped (disabled)' : 'Stopped';
      const state = probe ? `Stopped (${probeText(probe)})` : disabled;
      states.set(state, [...(states.get(state) ?? []), node.name]);
    }
    return states.size > 0 ? stateLists(states) : undefined;
  }
  if (!stopped) return undefined;
  states.set(
    'Stopped',
    clone.children.filter((instance) => !isActive(instance, false) && !instance.removed).map(({ id }) => id),
  );
  return stateLists(states);
}

const stateLists = (states: ReadonlyMap<string, readonly string[]>): Outline[] =>
  [...states]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([state, names]) => item(`${state}: [ ${[...names].sort(compareNames).join(' ')} ]`));

function header(clone: Clone, show: Show): string {
  const flags: string[] = [];
  if (clone.promotable) flags.push('promotable');
  if (clone.unique) flags.push('unique');
  if (isDisabled(clone)) flags.push('disabled');
  flags.push(...managementFlag(clone));
  const text = flags.length > 0 ? ` (${flags.join(', ')})` : '';
  return `Clone Set: ${clone.id} [${clone.childXml.id}]${text}${descriptionText(clone, show)}`;
}
