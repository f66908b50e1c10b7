import type { Request } from '../../cib/operations/request.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { AttributeUpdate } from '../../lib/clients/attributes/attributes.js';
import type { AttributesRequest } from '../../lib/clients/attributes/live.js';
import { WRITING_STATUS } from '../../lib/clients/cib/guard.js';
import { checkRequest } from '../../lib/ipc/shape.js';
import { ATTRIBUTES_REQUESTS } from './request.js';
import { writeRequest } from './status.js';

/** No attribute has this value, so setting it is always a change. */
const OTHER_VALUE = 'f3b1c7e4-may-this-be-changed';
/** Stands for all attributes of a node, and for all nodes. */
const ANY = 'any';

/**
 * The CIB requests by which a request is checked against the ACLs. A user may read or write an attribute here only if
 * the ACLs allow that in the CIB.
 * @param idOf id of a node by its name, `localhost` for this one; undefined if it is not known
 * @param nodesWith the nodes that have a value of an attribute
 * @param setOf the set of an existing attribute, where it stays whichever set an update names
 */
export function equivalentRequests(
  body: unknown,
  idOf: (node: string) => string | undefined,
  nodesWith: (name: string) => readonly string[],
  setOf: (name: string) => AttributeUpdate['set'],
): readonly Request[] {
  const request = checkRequest<AttributesRequest>(body, ATTRIBUTES_REQUESTS);
  const write = (node: string | undefined, name: string, set: AttributeUpdate['set'] = {}) => {
    const host = node ?? 'localhost';
    const { type = 'instance_attributes', id } = set;
    const value = { nodeId: idOf(host) ?? host, setType: type, setId: id, name, value: OTHER_VALUE };
    return writeRequest({ erased: [], values: [value], alerts: [] }).requests ?? [];
  };
  const read = (node: string | undefined, name: string): Request => {
    const state = node === undefined ? '' : `[@id=${xpathLiteral(idOf(node) ?? node)}]`;
    const xpath = `/cib/status/node_state${state}/transient_attributes/*/nvpair[@name=${xpathLiteral(name)}]`;
    return { operation: 'query', xpath };
  };
  switch (request.kind) {
    case 'query': {
      const { node, name } = request;
      return [node, ...(node === undefined ? nodesWith(name) : [])].map((each) => read(each, name));
    }
    case 'update':
      // A pattern may match any attribute.
      return request.updates.flatMap(({ node, name, set, pattern }) =>
        pattern ? WRITING_STATUS : write(node, name, setOf(name) ?? set),
      );
    case 'clear-failures': {
      const { node, resource = ANY } = request.filter;
      // Without a node it affects all nodes, including those that no permission names.
      return write(node ?? ANY, `fail-count-${resource}`);
    }
    case 'forget-node':
      return write(request.node, ANY);
    case 'refresh':
      return write(undefined, ANY);
  }
}
