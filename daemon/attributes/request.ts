import type { AttributesRequest } from '../../lib/clients/attributes/live.js';

/** For a client on a remote node, the local node is that remote node, not the host of its connection. */
export function fromRemoteNode(remote: string, request: AttributesRequest): AttributesRequest {
  const resolve = (node = 'localhost'): string => (node === 'localhost' ? remote : node);
  if (request.kind === 'query' && request.node !== undefined) return { ...request, node: resolve(request.node) };
  if (request.kind !== 'update') return request;
  return { ...request, updates: request.updates.map((update) => ({ ...update, node: resolve(update.node) })) };
}
