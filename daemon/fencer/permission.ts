import type { Request } from '../../cib/operations/request.js';
import type { Element } from '../../cib/xml/element.js';
import { READING_STATES, writingAllStates, writingState } from '../../lib/clients/cib/guard.js';
import { FENCER_REQUEST } from '../../lib/clients/fencer/live.js';
import { checkRequest } from '../../lib/shape/request.js';

/**
 * Maps a fencer request to CIB requests for the ACL check. Fencing a node or confirming that it is down needs write
 * access to its state; reading the history needs read access to node states.
 */
export function equivalentRequests(body: unknown, nodes: readonly Element[]): readonly Request[] {
  const request = checkRequest(body, FENCER_REQUEST);
  switch (request.kind) {
    case 'fence':
      return [writingState(request.request.target)];
    case 'confirm':
      return [writingState(request.target)];
    case 'run':
      return ['any', request.target ?? 'any'].map((node) => writingState(node));
    case 'forget-history':
      return request.target === undefined
        ? writingAllStates(nodes)
        : ['any', request.target].map((node) => writingState(node));
    case 'history':
    case 'pending':
    case 'devices':
    case 'listen':
      return [READING_STATES];
    default:
      return [writingState('any')];
  }
}
