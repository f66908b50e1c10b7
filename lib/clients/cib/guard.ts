import type { Request } from '../../../cib/operations/request.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { Caller, DaemonService } from '../../ipc/service.js';
import { isSameName } from '../membership/registry.js';
import { withClient } from '../with-client.js';
import type { ClientEnvironment, LiveClient } from './client.js';
import { findElements } from './find.js';
import { dryRunning } from './forced.js';
import { openLive } from './live.js';

/**
 * Maps a client's request to the CIB requests that need the same permissions. They are only dry-run.
 * @param nodes as `readAllNodes` returns them
 * @throws CibError if the request is malformed or requires root
 */
export type Equivalent = (body: unknown, nodes: readonly Element[]) => Iterable<Request>;

/**
 * Masks the secrets in a reply to an unprivileged user.
 * @param may whether that user may send another request
 */
export type ReplyMask = (body: unknown, reply: unknown, may: (body: unknown) => Promise<boolean>) => unknown;

/** A user's requests that wait to be checked. */
interface Queue {
  length: number;
  last: Promise<void>;
}

const MAX_QUEUED = 256;

/**
 * Enforce the CIB's ACLs on another daemon's service, which would otherwise bypass them. Users to whom ACLs do not
 * apply are unaffected.
 * @param narrow replaces a request by one that names what it affects now, which then cannot grow during the check
 */
export function guarded(
  service: DaemonService,
  equivalent: Equivalent,
  env: ClientEnvironment,
  program: string,
  narrow = (body: unknown): unknown => body,
  mask: ReplyMask = (_, reply) => reply,
): DaemonService {
  const queues = new Map<string, Queue>();
  /** @returns the request to perform */
  const check = (body: unknown, user: string): Promise<unknown> =>
    withClient(openLive({ ...env, CIB_user: user }, program, { command: program }), async (client) => {
      const isRestricted = await isSubjectToAcls(client);
      const nodes = isRestricted ? await readAllNodes(client, program) : [];
      // Even without ACLs, this rejects a request that is malformed or requires root.
      const requests = equivalent(body, nodes);
      if (!isRestricted) return body;
      const narrowed = narrow(body);
      for (const needed of narrowed === body ? [requests] : [requests, equivalent(narrowed, nodes)])
        for (const request of needed)
          for (const resolved of resolveNode(request, nodes)) await dryRunning(client).call(resolved);
      return narrowed;
    });
  /** A user's checks run one at a time, because they open CIB connections that count as root's. */
  const enqueue = (body: unknown, { user }: Caller): Promise<unknown> => {
    const queue = queues.get(user) ?? { length: 0, last: Promise.resolve() };
    if (queue.length >= MAX_QUEUED) throw new CibError('EBUSY', `too many pending requests from user ${user}`);
    queues.set(user, queue);
    queue.length++;
    const checked = queue.last.then(() => check(body, user));
    const dequeue = (): void => {
      if (--queue.length === 0) queues.delete(user);
    };
    queue.last = checked.then(dequeue, dequeue);
    return checked;
  };
  const perform = async (checked: unknown, caller: Caller): Promise<unknown> => {
    const may = async (other: unknown): Promise<boolean> =>
      (await enqueue(other, caller).catch(ignoreCibError)) !== undefined;
    return mask(checked, await service.request(checked, caller), may);
  };
  return {
    request: (body, caller) =>
      caller.privileged
        ? service.request(body, caller)
        : enqueue(body, caller).then((checked) => perform(checked, caller)),
    gone: (caller) => service.gone?.(caller),
  };
}

/** Whether ACLs apply to the client. Our daemon refuses subscriptions exactly in that case. */
export async function isSubjectToAcls(client: LiveClient): Promise<boolean> {
  if (client.isRestricted) return client.isRestricted();
  try {
    const unsubscribe = await client.subscribe(() => {});
    unsubscribe();
    return false;
  } catch (error) {
    if (error instanceof CibError && error.code === 'EACCES') return true;
    throw error;
  }
}

/** The permission to observe nodes. */
export const READING_STATES: Request = { operation: 'query', xpath: '/cib/status/node_state[@uname]' };

/** The permission to change any part of the status. */
export const WRITING_STATUS: Request = {
  operation: 'modify',
  section: 'status',
  input: new Element('status', { 'may-this-be-changed': 'true' }),
};

/**
 * The permission to fence a node or change its history.
 * @param id defaults to the name, as for a remote node; `resolveNode` replaces it if the node is known
 */
export function writingState(node: string, id = node): Request {
  const state = new Element('node_state', { id, uname: node, 'may-this-be-changed': 'true' });
  const input = new Element('status', {}, [state]);
  return { operation: 'modify', section: 'status', input, options: { canCreate: true } };
}

/** The permission to change the state of every node, including those that the CIB does not list yet. */
export const writingAllStates = (nodes: readonly Element[]): Request[] =>
  [...new Set(['any', ...nodes.flatMap((node) => node.get('uname') ?? node.id ?? [])])].map((node) =>
    writingState(node),
  );

const nodeNameOf = ({ input }: Request): string | undefined => input?.child('node_state')?.get('uname');

/**
 * Give a `writingState` request the id and spelling by which permissions select its node, since the daemons ignore case.
 * @param nodes `node` and `node_state` elements
 * @returns one request per node of that name, because a user can give the name to a writable entry
 */
export function resolveNode(request: Request, nodes: readonly Element[]): Request[] {
  const name = nodeNameOf(request);
  if (name === undefined) return [request];
  // The daemons write a remote node's history to the state that has its name as the id.
  const matches = nodes.filter((node) => [node.get('uname'), node.id].some((each = '') => isSameName(each, name)));
  const namesById = new Map(matches.map((node) => [node.id, node.get('uname') ?? name]));
  return matches.length === 0 ? [request] : [...namesById].map(([id, uname]) => writingState(uname, id));
}

/**
 * The `node` and `node_state` elements of a client's CIB, read with this process's rights because ACLs may hide them
 * from the user.
 */
export const readAllNodes = ({ location }: LiveClient, program: string): Promise<Element[]> =>
  withClient(openLive({ PCMK_cib_socket: location }, program, { command: program }), async (client) => {
    const paths = ['/cib/configuration/nodes/node', '/cib/status/node_state'];
    return (await Promise.all(paths.map((path) => findElements(client, path, true)))).flat();
  });
