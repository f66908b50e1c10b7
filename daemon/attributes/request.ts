import type { AttributeUpdate, FailureFilter } from '../../lib/clients/attributes/attributes.js';
import type { AttributesRequest } from '../../lib/clients/attributes/live.js';
import { type Check, isFlag, isName, isPeriod, isValue, listOf, oneOf, optional, record } from '../../lib/ipc/shape.js';

const UPDATE = record({
  name: isName,
  pattern: optional(isFlag),
  value: optional(isValue),
  node: optional(isName),
  remote: optional(isFlag),
  dampening: optional(isPeriod),
  changes: optional(oneOf('value', 'dampening', 'both')),
  private: optional(isFlag),
  set: optional(record({ type: optional(oneOf('instance_attributes', 'utilization')), id: optional(isName) })),
} satisfies Record<keyof AttributeUpdate, Check>);

const FILTER = record({
  resource: optional(isName),
  node: optional(isName),
  operation: optional(isName),
  interval: optional(isPeriod),
} satisfies Record<keyof FailureFilter, Check>);

export const ATTRIBUTES_REQUESTS: Readonly<Record<AttributesRequest['kind'], Check>> = {
  update: record({ updates: listOf(UPDATE), wait: oneOf('no', 'local', 'cluster') }),
  query: record({ name: isName, node: optional(isName) }),
  'clear-failures': record({ filter: FILTER }),
  'forget-node': record({ node: isName, purge: isFlag, only: optional(listOf(isName)) }),
  refresh: () => true,
};

/** For a client on a remote node, the local node is that remote node, not the host of its connection. */
export function fromRemoteNode(remote: string, request: AttributesRequest): AttributesRequest {
  const resolve = (node = 'localhost'): string => (node === 'localhost' ? remote : node);
  if (request.kind === 'query' && request.node !== undefined) return { ...request, node: resolve(request.node) };
  if (request.kind !== 'update') return request;
  return { ...request, updates: request.updates.map((update) => ({ ...update, node: resolve(update.node) })) };
}
