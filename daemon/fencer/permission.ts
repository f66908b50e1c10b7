import type { Request } from '../../cib/operations/request.js';
import { READING_STATES, writingState } from '../../lib/clients/cib/guard.js';
import type { FencerRequest } from '../../lib/clients/fencer/live.js';
import { checkRequest } from '../../lib/ipc/shape.js';
import { FENCER_REQUESTS } from './request.js';

/**
 * What a request to the fencer would be to the CIB, for users whom ACLs bind: who may write the state of a
 * node may fence it, or vouch that it is down, and who may read states may hear of what was done.
 */
export function equivalentRequests(body: unknown): readonly Request[] {
  const request = checkRequest<FencerRequest>(body, FENCER_REQUESTS);
  switch (request.kind) {
    case 'fence':
      return [writingState(request.request.target)];
    case 'confirm':
      return [writingState(request.target)];
    case 'run':
      return ['any', request.target ?? 'any'].map((node) => writingState(node));
    case 'history':
    case 'pending':
    case 'devices':
    case 'listen':
      return [READING_STATES];
    default:
      return [writingState('any')];
  }
}
