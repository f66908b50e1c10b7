import { restrictedValue } from '../../cib/acl/passwords.js';
import type { Request } from '../../cib/operations/request.js';
import type { Element } from '../../cib/xml/element.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { AttributeUpdate, AttributeValue } from '../../lib/clients/attributes/attributes.js';
import { ATTRIBUTES_REQUEST, type AttributesRequest } from '../../lib/clients/attributes/live.js';
import { type Equivalent, type ReplyMask, WRITING_STATUS } from '../../lib/clients/cib/guard.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import { checkRequest } from '../../lib/shape/request.js';
import { type Attribute, type AttributeTable, clearedFailures, namesOf, namesSetOn } from './attribute.js';
import { writeRequest } from './status.js';

/** No attribute has this value, so setting it is always a change. */
const OTHER_VALUE = 'f3b1c7e4-may-this-be-changed';
/** Placeholder name for checking access to all attributes of a node, or to all nodes. */
const ANY = 'any';

/** The attribute manager's state that decides what a request affects. */
export interface KnownAttributes {
  readonly table: AttributeTable;
  /** Id of a cluster node by its name, `localhost` for this one; undefined if it is not known. */
  idOf(node: string): string | undefined;
}

type Target = Pick<Attribute, 'name' | 'setType' | 'setId'>;

/**
 * The CIB requests by which a request is checked against the ACLs. A user may read or write an attribute here only if
 * the ACLs allow that in the CIB.
 */
export const equivalentRequests =
  (known: KnownAttributes): Equivalent =>
  (body, nodes) =>
    new Permissions(known, nodes).neededFor(checkRequest(body, ATTRIBUTES_REQUEST));

/** Limits the clearing of fail counts, or of a node's attributes, to those that exist now. */
export const narrowedRequest =
  (known: KnownAttributes) =>
  (body: unknown): unknown => {
    const request = checkRequest(body, ATTRIBUTES_REQUEST);
    if (request.kind === 'forget-node') return { ...request, only: namesSetOn(known.table, request.node) };
    if (request.kind !== 'clear-failures') return body;
    const updates = clearedFailures(known.table, request.filter).flatMap(({ name, node: selected }) =>
      [...(known.table.get(name)?.values ?? [])]
        .filter(([node, { value }]) => value !== undefined && isSameName(node, selected ?? node))
        .map(([node, { remote }]) => ({ name, node, remote })),
    );
    return { kind: 'update', updates, wait: 'no' } satisfies AttributesRequest;
  };

/** As in the CIB, a user who may not write a password reads a mask. */
export const maskedReply: ReplyMask = async (body, reply, may) => {
  if (checkRequest(body, ATTRIBUTES_REQUEST).kind !== 'query') return reply;
  const shown: AttributeValue[] = [];
  for (const each of reply as readonly AttributeValue[]) {
    const { name, node } = each;
    const value = restrictedValue(name, each.value);
    const write: AttributesRequest = { kind: 'update', updates: [{ name, node, value: OTHER_VALUE }], wait: 'no' };
    shown.push(value === each.value || (await may(write)) ? each : { ...each, value });
  }
  return shown;
};

class Permissions {
  constructor(
    private readonly known: KnownAttributes,
    private readonly nodes: readonly Element[],
  ) {}

  /** Lazy, so that a pattern is evaluated only for a user who may use one. */
  *neededFor(request: AttributesRequest): Iterable<Request> {
    const { table } = this.known;
    switch (request.kind) {
      case 'query': {
        const { node, name } = request;
        if (node === undefined) yield readRequest(undefined, name);
        for (const each of node === undefined ? this.nodesWith(name) : [node])
          for (const id of this.idsOf(each)) yield readRequest(id, name);
        return;
      }
      case 'update':
        for (const update of request.updates) yield* this.neededForUpdate(update);
        return;
      case 'clear-failures': {
        const { node, resource = ANY } = request.filter;
        // A request without a node affects all nodes, including nodes that no ACL permission mentions.
        yield* writeRequests(this.idsOf(node ?? ANY), this.targetOf(`fail-count-${resource}`));
        for (const { name } of clearedFailures(table, request.filter)) yield* this.neededForDeletion(name, node);
        return;
      }
      case 'forget-node':
        yield* writeRequests(this.idsOf(request.node), this.targetOf(ANY));
        for (const name of table.keys()) yield* this.neededForDeletion(name, request.node);
        return;
      case 'refresh':
        yield* writeRequests(this.idsOf('localhost'), this.targetOf(ANY));
    }
  }

  private *neededForUpdate(update: AttributeUpdate): Iterable<Request> {
    const { table } = this.known;
    // A pattern may also match attributes that are created after this check.
    if (update.pattern) yield WRITING_STATUS;
    for (const name of namesOf(table, update)) {
      const allNodeIds = affectsAllNodes(update, table.get(name)) ? this.nodes.flatMap(({ id }) => id ?? []) : [];
      yield* writeRequests([...this.idsOf(update.node ?? 'localhost'), ...allNodeIds], this.targetOf(name, update.set));
    }
  }

  /** @param node undefined for all nodes */
  private neededForDeletion(name: string, node: string | undefined): readonly Request[] {
    const ids = this.nodesWith(name).flatMap((each) => this.idsOf(each));
    const selected = node === undefined ? ids : this.idsOf(node).filter((id) => ids.includes(id));
    return writeRequests(selected, this.targetOf(name));
  }

  private nodesWith(name: string): string[] {
    const values = [...(this.known.table.get(name)?.values ?? [])];
    return values.filter(([, { value }]) => value !== undefined).map(([node]) => node);
  }

  /** The possible ids for a node name. A remote node's id is its name, which is matched case-insensitively. */
  private idsOf(node: string): string[] {
    const remote = this.nodes.map(({ id }) => id).filter((id = '') => isSameName(id, node));
    const ids = [this.known.idOf(node), ...remote].filter((id) => id !== undefined);
    return ids.length > 0 ? ids : [node];
  }

  /** An existing attribute stays in its set, whichever set an update names. */
  private targetOf(name: string, set?: AttributeUpdate['set']): Target {
    return this.known.table.get(name) ?? { name, setType: set?.type ?? 'instance_attributes', setId: set?.id };
  }
}

/** All nodes share an attribute's dampening, privacy and set. Only the dampening can change after its creation. */
function affectsAllNodes(update: AttributeUpdate, existing: Attribute | undefined): boolean {
  const { changes = 'value', dampening, set } = update;
  if (existing) return changes !== 'value' && dampening !== undefined && dampening !== existing.dampening;
  return Boolean(dampening || update.private || set?.id || set?.type === 'utilization');
}

function writeRequests(nodeIds: readonly string[], { name, setType, setId }: Target): readonly Request[] {
  const values = [...new Set(nodeIds)].map((nodeId) => ({ nodeId, setType, setId, name, value: OTHER_VALUE }));
  return writeRequest({ erased: [], values, alerts: [] }).requests ?? [];
}

function readRequest(nodeId: string | undefined, name: string): Request {
  const state = nodeId === undefined ? '' : `[@id=${xpathLiteral(nodeId)}]`;
  const xpath = `/cib/status/node_state${state}/transient_attributes/*/nvpair[@name=${xpathLiteral(name)}]`;
  return { operation: 'query', xpath };
}
