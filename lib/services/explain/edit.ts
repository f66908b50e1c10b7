import { withoutInstance } from '../../../cib/cluster/find.js';
import { isFailureEntry, isMaskedProbe } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import type { Colocation, Ticket } from '../../../cib/cluster/model/constraint.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isRelocation, moveIds } from '../../../cib/references/relocation.js';
import { assign, constraintView, resourcesIn, sectionEntries, sectionIn, settingsOf } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { sanitizeId } from '../../../cib/xml/name.js';
import { SimulatedCluster } from '../../simulation/simulated-cluster.js';
import type { Correction } from './correction.js';

/** A candidate change to a CIB. */
export interface Edit {
  /** E.g. `remove the constraint ban-web`. */
  readonly text: string;
  readonly corrections: readonly Correction[];
  /**
   * Applies the change to a copy.
   * @returns false if there is nothing to change
   */
  apply(cib: Element): boolean;
}

/** @returns whether there is an owner */
function setPair(owner: Element | undefined, kind: string, name: string, value: string): boolean {
  if (!owner) return false;
  assign(owner, kind, name, value, {
    position: owner.children.length,
    set: () => new Element(kind, { id: `${owner.id ?? 'cib'}-${kind}-suggested` }),
    pair: (set, name) => new Element('nvpair', { id: sanitizeId(`${set.id}-${name}`), name, value }),
  });
  return true;
}

/** @param kind the dedicated command for this setting, if there is one */
export const setMeta = (
  resource: string,
  name: string,
  value: string,
  kind?: 'start' | 'manage' | 'end-maintenance',
): Edit => ({
  text: `set ${name} of ${resource} to ${value}`,
  corrections: [kind ? { kind, resource } : { kind: 'meta', resource, name, value }],
  apply: (cib) => setPair(resourcesIn(cib).find(({ id }) => id === resource)?.element, 'meta_attributes', name, value),
});

/** The constraint with this ID, or the one that contains a rule or set with it. */
export const constraintOf = (cib: Element, id: string): Element | undefined =>
  sectionEntries(cib, 'constraints').find((constraint) => constraint.some((each) => each.id === id));

const PROTECTS_DATA = ", but only if the replica is up to date: DRBD's fence handler has set it to protect the data";

export const removeConstraint = ({ id = '', name }: Element): Edit => ({
  text: `remove the ${name.slice('rsc_'.length)} constraint ${id}${id.startsWith('drbd-fence-') ? PROTECTS_DATA : ''}`,
  corrections: [{ kind: 'delete-constraint', id }],
  apply: (cib) => removeAll(sectionEntries(cib, 'constraints').filter((each) => each.id === id)),
});

/** No single command does this, and a constraint with sets has no two resources to swap. */
export const reverseColocation = ({ id, dependent, primary }: Colocation): Edit => ({
  text: `swap the resources of the colocation constraint ${id}, so that ${primary.id} follows ${dependent.id}`,
  corrections: [],
  apply(cib) {
    const constraint = constraintOf(cib, id);
    const written = constraint && constraintView(constraint);
    if (written?.dependent.id !== dependent.id) return false;
    written.element.set(written.dependent.attribute, primary.id).set(written.primary.attribute, dependent.id);
    return true;
  },
});

/** Removes the constraints of `move` and `ban`. */
export const clearRelocations = (resource: string): Edit => ({
  text: `clear the moves and bans of ${resource}`,
  corrections: [{ kind: 'clear', resource }],
  apply: (cib) =>
    removeAll(sectionEntries(cib, 'constraints').filter((each) => isRelocation(each) && each.get('rsc') === resource)),
});

const isInstanceOf = (name: string, resource: string): boolean => withoutInstance(name) === resource;
const FAILURE = /^(?:fail-count|last-failure)-(.+)#[^#]*$/;

/** Cleans up a primitive's fail counts and failed operations, on one node or all. */
export const clearFailures = (resource: string, node: string | undefined): Edit => ({
  text: `clean up ${resource}${node === undefined ? '' : ` on ${node}`} after fixing the cause of the failure`,
  corrections: [{ kind: 'cleanup', resource, node }],
  apply(cib) {
    const states = (cib.child('status')?.elements('node_state') ?? []).filter(
      (state) => node === undefined || state.get('uname') === node || state.id === node,
    );
    return removeAll(states.flatMap((state) => [...state.walk()]).filter((each) => isFailure(each, resource)));
  },
});

function isFailure(element: Element, resource: string): boolean {
  if (element.name === 'nvpair') return isInstanceOf(FAILURE.exec(element.get('name') ?? '')?.[1] ?? '', resource);
  if (element.name !== 'lrm_rsc_op' || !isInstanceOf(element.parent?.id ?? '', resource)) return false;
  const { action, failed, hasEnded } = readEntry(element);
  return isFailureEntry(element) || isMaskedProbe(element) || (action !== 'probe' && (failed || !hasEnded));
}

/** @returns whether there was any */
function removeAll(elements: readonly Element[]): boolean {
  for (const element of elements) element.remove();
  return elements.length > 0;
}

/** Deletes a permanent or transient node attribute. */
export const clearNodeAttribute = (node: string, name: string, text: string, correction: Correction): Edit => ({
  text,
  corrections: [correction],
  apply(cib) {
    const owners = [...sectionEntries(cib, 'nodes'), ...(cib.child('status')?.elements() ?? [])]
      .filter((each) => each.get('uname') === node)
      .map((each) => each.child('transient_attributes') ?? each);
    const definitions = owners.flatMap((owner) => settingsOf(owner, 'instance_attributes').definitions(name));
    return removeAll(definitions.map(({ entry }) => entry));
  },
});

/** An attribute that no node has in the configuration is maintained by an agent. */
const isTransientAttribute = (cib: Element, name: string): boolean =>
  !sectionIn(cib, 'nodes')?.some((each) => each.get('name') === name);

export function clearHealthAttribute(original: Element, node: string, name: string): Edit {
  const attribute = `the health attribute ${name} of ${node}`;
  const edit = clearNodeAttribute(node, name, `delete ${attribute}`, { kind: 'delete-attribute', node, name });
  if (!isTransientAttribute(original, name)) return edit;
  return { ...edit, text: `fix the problem that ${attribute} reports`, corrections: [] };
}

export function setNodeAttribute(original: Element, node: string, name: string, value: string): Edit {
  const isTransient = isTransientAttribute(original, name);
  return {
    text: isTransient
      ? `fix what keeps the node attribute ${name} of ${node} from being ${value}`
      : `set the node attribute ${name} of ${node} to ${value}`,
    // Overwriting an agent's value would defeat the rule's purpose.
    corrections: isTransient ? [] : [{ kind: 'set-attribute', node, name, value }],
    apply(cib) {
      const section = isTransient ? cib.child('status') : sectionIn(cib, 'nodes');
      const entry = section?.elements().find((each) => each.get('uname') === node);
      const owner = isTransient
        ? (entry?.child('transient_attributes') ?? entry?.append(new Element('transient_attributes')))
        : entry;
      return setPair(owner, 'instance_attributes', name, value);
    },
  };
}

export const setOption = (name: string, value: string): Edit => ({
  text: `set the cluster option ${name} to ${value}`,
  corrections: [{ kind: 'option', name, value }],
  apply: (cib) => setPair(sectionIn(cib, 'crm_config'), 'cluster_property_set', name, value),
});

/** Granting a ticket does not end its standby, and pcs has no command that does. */
export const enableTicket = ({ id: ticket, granted, standby }: Ticket): Edit => ({
  text: standby
    ? `${granted ? '' : 'grant and '}activate the ticket ${ticket} (crm_ticket --ticket ${ticket} --activate)`
    : `grant the ticket ${ticket}`,
  corrections: granted ? [] : [{ kind: 'grant', ticket }],
  apply(cib) {
    const simulated = new SimulatedCluster(cib, 0);
    simulated.setTicket(ticket, 'granted', true);
    simulated.setTicket(ticket, 'standby', false);
    return true;
  },
});

/** Bind a resource to a node, as `crm_resource --move` does. */
export const moveTo = (resource: string, node: string, isPromoted: boolean): Edit => ({
  text: `move ${isPromoted ? 'the promoted role of ' : ''}${resource} to ${node}`,
  corrections: [{ kind: isPromoted ? 'move-promoted' : 'move', resource, node }],
  apply(cib) {
    const id = moveIds(resource).constraint;
    constraintOf(cib, id)?.remove();
    const move = { id, rsc: resource, node, score: 'INFINITY', ...(isPromoted && { role: 'Promoted' }) };
    return sectionIn(cib, 'constraints')?.append(new Element('rsc_location', move)) !== undefined;
  },
});

/** The nodes join without resources, but keep their shutdown locks. */
export const startNodes = (nodes: readonly Node[], regainsQuorum: boolean): Edit => ({
  text: `start or reconnect ${nodes.map(({ name }) => name).join(', ')}${regainsQuorum ? ' to regain quorum' : ''}`,
  corrections: [{ kind: 'start-nodes', nodes: nodes.map(({ name }) => name) }],
  apply(cib) {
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
    return nodes.length > 0;
  },
});

/** Combines edits in sequence. */
export const together = (edits: readonly Edit[]): Edit => ({
  text: edits.map(({ text }) => text).join(' and '),
  corrections: edits.flatMap(({ corrections }) => corrections),
  apply: (cib) => edits.filter((edit) => edit.apply(cib)).length > 0,
});
