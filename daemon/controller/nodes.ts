import { FEATURE_SET } from '../../cib/document/empty.js';
import type { Request } from '../../cib/operations/request.js';
import { Element } from '../../cib/xml/element.js';
import type { GroupMember, Member, MembershipView } from '../clients/membership/membership.js';
import type { LogEffect } from '../host/logging/log.js';

/** A node as controllers know it. Times are seconds since 1970-01-01 UTC. */
export interface NodeRecord {
  readonly id: number;
  readonly name: string;
  /** Since when the cluster layer has it; 0 if it is gone. */
  member: number;
  /** Since when its controller is there; 0 if it is not. */
  online: number;
  /** It takes part in the cluster. */
  join: 'member' | 'down';
  /**
   * A node that is expected to be down need not be fenced when it goes. Of one whose controller was
   * never seen nothing is known: what the CIB says stays, if anything.
   */
  expected: 'member' | 'down' | undefined;
}

/** Seen as a member, without saying since when: then it is not waited for. */
const NO_TIME = 1;

/** The nodes that were seen since this controller started. All controllers keep the same account. */
export class ClusterNodes {
  private readonly byId = new Map<number, NodeRecord>();
  /** Since when controllers are there: it may be known before the name of the node. */
  private readonly onlineSince = new Map<number, number>();
  private readonly purged = new Set<string>();

  constructor(private readonly time: () => number) {}

  get(id: number): NodeRecord | undefined {
    return this.byId.get(id);
  }

  byName(name: string): NodeRecord | undefined {
    return this.all().find((node) => node.name.toLowerCase() === name.toLowerCase());
  }

  all(): NodeRecord[] {
    return [...this.byId.values()];
  }

  /** Whether a node is known, or has been removed for good. */
  isAccountedFor({ id, name }: Member): boolean {
    return this.byId.has(id) || this.purged.has(name);
  }

  /** Forget a node, unless it is still there. */
  purge(name: string): void {
    const node = this.byName(name);
    this.purged.add(name);
    if (node?.member === 0 && node.online === 0) this.byId.delete(node.id);
  }

  /** @returns the nodes that came or went */
  see({ members }: MembershipView): NodeRecord[] {
    const present = new Set(members.map(({ id }) => id));
    const come = members.map((member) => this.learn(member)).filter(({ member }) => member === 0);
    for (const node of come) node.member = this.time();
    const gone = this.all().filter(({ id, member }) => member !== 0 && !present.has(id));
    for (const node of gone) node.member = 0;
    return [...come, ...gone];
  }

  private learn({ id, name }: Member): NodeRecord {
    const known = this.byId.get(id);
    if (known?.name === name) return known;
    const online = this.onlineSince.get(id) ?? 0;
    const expected = online === 0 ? undefined : 'member';
    const node: NodeRecord = { id, name, member: 0, online, join: 'down', expected };
    this.byId.set(id, node);
    return node;
  }

  /** These are the controllers that are there. @returns the nodes of those that were not */
  appear(members: readonly GroupMember[]): NodeRecord[] {
    const come = members.filter(({ node }) => !this.onlineSince.has(node));
    return come.flatMap(({ node }) => {
      this.onlineSince.set(node, this.time());
      const record = this.byId.get(node);
      if (!record) return [];
      record.online = this.time();
      record.expected = 'member';
      return record;
    });
  }

  /** Controllers went. What a node was expected to be tells later whether that was right. */
  vanish(left: readonly GroupMember[]): NodeRecord[] {
    for (const { node } of left) this.onlineSince.delete(node);
    const gone = left.flatMap(({ node }) => this.byId.get(node) ?? []);
    for (const node of gone) {
      node.online = 0;
      if (node.member !== 0) node.member = NO_TIME;
      if (node.expected === 'down') node.join = 'down';
    }
    return gone;
  }
}

/** A node has come or gone. */
export function tellPresence({ name, member, expected }: NodeRecord): LogEffect {
  const state = member === 0 ? 'lost' : 'member';
  const kind = state === 'lost' && expected === 'down' ? 'left' : state;
  return { kind: 'log', level: 'notice', text: `Node ${name} state is now ${state}`, event: { kind, target: name } };
}

/** What the CIB says of a node (`node_state`). */
export const nodeState = ({ id, name, member, online, join, expected }: NodeRecord, origin: string): Element =>
  new Element('node_state', {
    id: String(id),
    uname: name,
    in_ccm: String(member),
    crmd: String(online),
    'crm-debug-origin': origin,
    join,
    ...(expected && { expected }),
  });

/** The change of the CIB that says so of several. */
export const nodeStates = (nodes: readonly NodeRecord[]): Request => ({
  operation: 'modify',
  section: 'status',
  input: new Element(
    'status',
    {},
    nodes.map((node) => nodeState(node, 'peer_update_callback')),
  ),
  options: { canCreate: true },
});

/**
 * A node that was not seen since this controller started may still be there in the CIB, as it was
 * when the cluster last ran. What it was expected to be stays, and decides whether it is fenced.
 */
export const absence = (id: number): Request => ({
  operation: 'modify',
  xpath: `/cib/status/node_state[@id='${id}']`,
  input: new Element('node_state', { id: String(id), in_ccm: '0', crmd: '0' }),
});

/** A change of what the CIB says of a remote node. */
export const remoteState = (name: string, values: Readonly<Record<string, string>>): Request => ({
  operation: 'modify',
  section: 'status',
  input: new Element('node_state', { remote_node: 'true', id: name, uname: name, ...values }),
  options: { canCreate: true },
});

/** What the CIB says of this part of the cluster as a whole. */
export const partState = (coordinator: number, isQuorate: boolean): Request => {
  const about = { 'have-quorum': isQuorate ? '1' : '0', 'dc-uuid': String(coordinator) };
  return { operation: 'modify', input: new Element('cib', { crm_feature_set: FEATURE_SET, ...about }) };
};

/** Where Pacemaker's own options are. */
const OPTIONS = 'cib-bootstrap-options';

/**
 * What the configuration tells of the cluster, and of the nodes that are in it.
 * @param unseen nobody knows what runs there: the scheduler has to hear of them, to fence them (`startup-fencing`)
 */
export function clusterConfiguration(
  about: Readonly<Record<string, string>>,
  nodes: readonly NodeRecord[],
  unseen: readonly Member[],
): Request {
  const known = Object.entries(about).filter(([, value]) => value !== '');
  const pairs = known.map(([name, value]) => new Element('nvpair', { id: `${OPTIONS}-${name}`, name, value }));
  const members = nodes.filter(({ join }) => join === 'member');
  const entries = [...members, ...unseen].map(({ id, name }) => new Element('node', { id: String(id), uname: name }));
  const change = (section: string, input: Element): Request => {
    return { operation: 'modify', section, input, options: { canCreate: true } };
  };
  const requests = [
    change('crm_config', new Element('cluster_property_set', { id: OPTIONS }, pairs)),
    change('nodes', new Element('nodes', {}, entries)),
  ];
  return { operation: 'transaction', requests };
}
