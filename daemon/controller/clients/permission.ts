import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { READING_STATES, writingState } from '../../../lib/clients/cib/guard.js';
import type { ControllerRequest } from '../../../lib/clients/controller/controller.js';
import { type Check, checkRequest, isFlag, isName, isValue, optional, record } from '../../../lib/ipc/shape.js';

const TARGET_FIELDS = { node: optional(isName), remote: optional(isName) };

const REQUESTS: Readonly<Record<ControllerRequest['kind'], Check>> = {
  status: record({ node: optional(isName) }),
  nodes: record({ node: optional(isName) }),
  forget: record({ ...TARGET_FIELDS, resource: isName, failureOnly: optional(isFlag) }),
  fail: record({
    ...TARGET_FIELDS,
    resource: isName,
    agent: record({ standard: isName, provider: optional(isValue), type: isName }),
  }),
  purge: record({ node: optional(isName), removed: isName }),
  shutdown: record({ node: optional(isName) }),
};

/** @throws CibError `EPROTO` for a malformed request */
export const readRequest = (body: unknown): ControllerRequest => checkRequest<ControllerRequest>(body, REQUESTS);

/**
 * Maps a controller request to CIB requests for the ACL check: a read or write of the affected node states.
 * @throws CibError `EPROTO`; `EACCES` for a request that needs root, whatever the ACLs allow
 */
export function equivalentRequests(body: unknown, localNode: string): readonly Request[] {
  const request = readRequest(body);
  if (request.kind === 'purge') return [writingState(request.removed)];
  const { kind, node = localNode } = request;
  if (kind === 'shutdown') throw new CibError('EACCES');
  return [request.kind === 'forget' || request.kind === 'fail' ? writingState(request.remote ?? node) : READING_STATES];
}
