/** Says so if the cluster will not act on a request, because it does not manage the resource. */

import { ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Goal } from '../../lib/waiting/waiting.js';
import type { Session } from '../session.js';
import { reportingOf } from './options.js';

const SUSPENSIONS: readonly (string | undefined)[] = ['maintenance', 'maintenance-mode', 'is-managed'];

const maySuspend = (element: Element): boolean =>
  element.name === 'nvpair' && SUSPENSIONS.includes(element.get('name'));

export async function warnOfDeferred(session: Session, goals: readonly Goal[]): Promise<void> {
  // These show the deferred actions in their plan.
  if (reportingOf(session) === 'prompt' || reportingOf(session) === 'follow') return;
  const client = await session.cib();
  // The change is written, so an error here must not fail its command.
  const cib = await queryCib(client).catch(ignoreCibError);
  if (!cib?.some(maySuspend)) return;
  const { missedGoal, stateIn, unmanagedPart } = await import('../../lib/waiting/waiting.js');
  const cluster = (await stateIn(cib, client, session.now()).catch(ignoreCibError))?.cluster;
  for (const goal of goals) {
    if (!cluster || goal.kind === 'standby' || missedGoal(cluster, goal) === undefined) continue;
    const part = unmanagedPart(cluster, goal.id);
    const request = {
      start: 'start',
      stop: 'stop',
      move: 'move',
      ban: 'move',
      promote: 'promotion',
      demote: 'demotion',
    };
    if (part !== undefined)
      session.say(
        'warning',
        `the ${request[goal.kind]} of ${goal.id} is deferred while ${part} is unmanaged or in maintenance mode`,
      );
  }
}
