/** Limits a session's CIB, daemons and hosts to what the effect of its command allows. */

import type { Request } from '../cib/operations/request.js';
import { CibError } from '../cib/result/error.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { withCall } from '../lib/clients/cib/forced.js';
import type { Daemons } from '../lib/command/daemons.js';
import { allowanceOf } from './effect.js';
import { asTrialOfLine, needsAdmission } from './outcome/change.js';
import type { Session } from './session.js';

const QUERIES: readonly Request['operation'][] = ['query', 'trial', 'follow', 'ping', 'noop'];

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

/** @throws CibError unless the present command may write now */
function checkWrite(session: Session, backend: CibClient['backend']): void {
  const { writes } = allowanceOf(session.effect);
  if (writes === 'none' || (writes === 'copies' && backend === 'live')) throw undeclared(session, 'change the cluster');
  if (writes === 'planned' && needsAdmission(session, backend === 'shadow'))
    throw undeclared(session, 'write without a plan');
}

export const suppliedCib = (session: Session, client: CibClient): CibClient =>
  withCall(client, async (given) => {
    const request = asTrialOfLine(session, given);
    if (QUERIES.includes(request.operation) || request.options?.dryRun) return client.call(request);
    checkWrite(session, client.backend);
    if (!session.answer) return client.call(request);
    return (await import('./answer/writes.js')).recordedWrite(session.answer, client, request);
  });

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
    fencer: async (tag) => checked(await daemons.fencer(tag)),
  };
}
