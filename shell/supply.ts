import type { Request } from '../cib/operations/request.js';
import { CibError } from '../cib/result/error.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { withCall } from '../lib/clients/cib/forced.js';
import type { Daemons } from '../lib/command/daemons.js';
import type { Runner } from '../lib/hosts/runner.js';
import { clusterNode } from '../lib/os/cluster-node.js';
import { asTrialOfLine, needsAdmission, safeguardOf } from './change/options.js';
import { allowanceOf } from './effect.js';
import type { Session } from './session.js';

const QUERIES: readonly Request['operation'][] = ['query', 'trial', 'follow', 'ping', 'noop'];

export const isQuery = ({ operation, options }: Request): boolean =>
  QUERIES.includes(operation) || options?.dryRun === true;

/** The methods of the daemons' clients that change nothing. */
const DAEMON_QUERIES = new Set<unknown>([
  'query',
  'status',
  'nodes',
  'events',
  'history',
  'pending',
  'devices',
  'onEvent',
  'onClosed',
  'close',
]);

const DEVICE_QUERIES: readonly unknown[] = ['monitor', 'list', 'status'];

export const undeclared = ({ command, effect }: Session, act: string): CibError =>
  new CibError('EPERM', `internal error: ${command} (${effect}) may not ${act}; please report this`);

/** @throws CibError if a safeguard is given, unless the request confirms a trial that has passed it */
async function checkUnguarded(session: Session, client: CibClient, { operation }: Request): Promise<void> {
  const safeguard = safeguardOf(session);
  if (safeguard === undefined) return;
  if (operation === 'confirm') {
    const { pendingTrial } = await import('../lib/clients/cib/trial.js');
    const trial = await pendingTrial(client);
    if (!trial || trial.revision === session.latestTrial) return;
  }
  throw new CibError('ENOTSUP', `${safeguard} cannot cover a change that has no plan; nothing was changed`);
}

/**
 * Precedes every write.
 * @throws CibError unless the present command may write now
 */
function checkWrite(session: Session, backend: CibClient['backend']): void {
  const { writes } = allowanceOf(session.effect);
  if (writes === 'none' || (writes === 'copies' && backend === 'live')) throw undeclared(session, 'change the cluster');
  if (writes === 'planned' && needsAdmission(session, backend === 'shadow'))
    throw undeclared(session, 'write without a plan');
  if (backend === 'live') clusterNode.remote?.noteWrite();
}

export const suppliedCib = (session: Session, client: CibClient): CibClient =>
  withCall(client, async (given) => {
    const request = asTrialOfLine(session, given);
    if (isQuery(request)) return client.call(request);
    checkWrite(session, client.backend);
    if (allowanceOf(session.effect).writes === 'unguarded') await checkUnguarded(session, client, request);
    const reply = session.answer
      ? await (await import('./answer/writes.js')).recordedWrite(session.answer, client, request)
      : await client.call(request);
    if (request.confirmWithin !== undefined)
      session.latestTrial = (await import('../lib/editing/journal.js')).revisionOf(reply.version);
    return reply;
  });

/** @throws CibError if the command may not use the hosts */
export async function suppliedRunner(session: Session, open: () => Promise<Runner>): Promise<Runner> {
  const { hosts } = allowanceOf(session.effect);
  if (hosts === 'none') throw undeclared(session, 'run programs on the hosts');
  const refuse = (): Promise<never> => Promise.reject(undeclared(session, 'write files on the hosts'));
  return hosts === 'any' ? open() : { ...(await open()), write: refuse, copy: refuse };
}

export const suppliedDaemons = (session: Session, daemons: Daemons): Daemons =>
  checkedDaemons(daemons, () => checkWrite(session, 'live'));

/** @param check is called before each request that changes something, and refuses it by throwing */
export function checkedDaemons(daemons: Daemons, check: () => void): Daemons {
  const checked = <Client extends object>(client: Client): Client =>
    new Proxy(client, {
      get(target, name) {
        const member: unknown = Reflect.get(target, name);
        if (typeof member !== 'function') return member;
        if (DAEMON_QUERIES.has(name)) return member.bind(target);
        return async (...args: unknown[]) => {
          if (name !== 'run' || !DEVICE_QUERIES.includes(args[1])) check();
          return member.apply(target, args);
        };
      },
    });
  return {
    attributes: async () => checked(await daemons.attributes()),
    controller: async () => checked(await daemons.controller()),
    fencer: async (tag, isForced) => checked(await daemons.fencer(tag, isForced)),
  };
}
