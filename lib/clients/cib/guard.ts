import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { Caller, Service } from '../../ipc/service.js';
import type { ClientEnvironment, LiveClient } from './client.js';
import { findElements } from './find.js';
import { openLive } from './live.js';

/**
 * What a client asks for, told as requests to the CIB: one who may not make these may not have it. They
 * are tried, and change nothing. @throws CibError for what is no request, or takes root in any case
 */
export type Equivalent = (body: unknown) => readonly Request[];

/** A user's requests that wait to be checked. */
interface Line {
  length: number;
  last: Promise<void>;
}

const LONGEST_LINE = 256;

/**
 * A service that gives users no more than the CIB's ACLs do: what daemons know and do would be a way
 * around them. Without ACLs, and for whom they do not bind, everything is as it was.
 */
export function guarded(service: Service, equivalent: Equivalent, env: ClientEnvironment, program: string): Service {
  const lines = new Map<string, Line>();
  const check = async (body: unknown, user: string): Promise<void> => {
    const requests = equivalent(body);
    const client = await openLive({ ...env, CIB_user: user }, program, { command: program });
    try {
      if (await isBound(client))
        for (const request of requests) await tryOut(client, await withNodeId(request, env, program));
    } finally {
      await client.close();
    }
  };
  /** One of a user's at a time: each takes a connection to the CIB, which counts as root's there. */
  const inTurn = (body: unknown, { user }: Caller): Promise<void> => {
    const line = lines.get(user) ?? { length: 0, last: Promise.resolve() };
    if (line.length >= LONGEST_LINE) throw new CibError('EBUSY', `too many pending requests from user ${user}`);
    lines.set(user, line);
    line.length++;
    const checked = line.last.then(() => check(body, user));
    const leave = (): void => {
      if (--line.length === 0) lines.delete(user);
    };
    line.last = checked.then(leave, leave);
    return checked;
  };
  return {
    request: (body, caller) =>
      caller.privileged
        ? service.request(body, caller)
        : inTurn(body, caller).then(() => service.request(body, caller)),
    gone: (caller) => service.gone?.(caller),
  };
}

/** Whom ACLs bind cannot watch the CIB. */
export async function isBound(client: LiveClient): Promise<boolean> {
  try {
    const unsubscribe = await client.subscribe(() => {});
    unsubscribe();
    return false;
  } catch (error) {
    if (error instanceof CibError && error.code === 'EACCES') return true;
    throw error;
  }
}

async function tryOut(client: LiveClient, request: Request): Promise<void> {
  await client.call(
    request.operation === 'query' ? request : { ...request, options: { ...request.options, dryRun: true } },
  );
}

/** Stands for hearing what nodes do. */
export const READING_STATES: Request = { operation: 'query', xpath: '/cib/status/node_state[@uname]' };

/** Stands for changing what is not named. */
export const WRITING_STATUS: Request = {
  operation: 'modify',
  section: 'status',
  input: new Element('status', { 'may-this-be-changed': 'true' }),
};

const placeholderId = (node: string): string => `state-${node}`;

/** The permission to fence a node or change its history. Without an id, `guarded` looks it up. */
export function writingState(node: string, id = placeholderId(node)): Request {
  const state = new Element('node_state', { id, uname: node, 'may-this-be-changed': 'true' });
  const input = new Element('status', {}, [state]);
  return { operation: 'modify', section: 'status', input, options: { canCreate: true } };
}

/** Permissions can select a node by id. It is looked up with the daemon's rights, because a denial hides it. */
async function withNodeId(request: Request, env: ClientEnvironment, program: string): Promise<Request> {
  const state = request.input?.child('node_state');
  const node = state?.get('uname');
  if (node === undefined || state?.id !== placeholderId(node)) return request;
  const client = await openLive({ ...env, CIB_user: undefined }, program, { command: program });
  try {
    const [found] = await findElements(client, `/cib/status/node_state[@uname=${xpathLiteral(node)}]`, true);
    return writingState(node, found?.id);
  } finally {
    await client.close();
  }
}
