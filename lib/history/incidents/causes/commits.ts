/** Which commit between two inputs made a difference of the configuration. */

import { clientOf } from '../../../../cib/document/release.js';
import type { Element } from '../../../../cib/xml/element.js';
import { type Fact, type FactOf, ofKind } from '../evidence.js';
import type { Turn } from '../replay/replays.js';
import { origin, type Trace } from './trace.js';

type Commit = FactOf<'configuration'>;
/** `admin_epoch` and `epoch` */
type Revision = readonly [number, number];

const revisionOf = (cib: Element): Revision => [Number(cib.get('admin_epoch') ?? 0), Number(cib.get('epoch') ?? 0)];
const revisionIn = ({ version }: Commit): Revision => version.split('.').slice(0, 2).map(Number) as [number, number];
const compare = (a: Revision, b: Revision): number => a[0] - b[0] || a[1] - b[1];

/** A node may log its commit after the DC has reacted to it. */
const MAX_LOG_DELAY_MS = 5000;

/**
 * @param ids of the element that differs
 * @param hasAllLogs without it, a revision that no log has may be a user's
 */
export function commitOf(ids: readonly string[], turn: Turn, events: readonly Fact[], hasAllLogs: boolean): Trace {
  const { transition, before, after } = turn;
  const [from, to] = [revisionOf(before.cib), revisionOf(after.cib)];
  const logged = ofKind(events, 'configuration').filter((commit) => {
    const revision = revisionIn(commit);
    return compare(revision, from) > 0 && compare(revision, to) <= 0 && commit.at <= transition.at + MAX_LOG_DELAY_MS;
  });
  // A revision is used again after its commit was dropped.
  const commits = [...new Map(logged.map((commit) => [revisionIn(commit).join('.'), commit])).values()];
  const suspects = commits.filter(({ changed }) => changed?.some((id) => ids.includes(id)) ?? true);
  const last = suspects.at(-1);
  const isComplete = hasAllLogs || (from[0] === to[0] && commits.length === to[1] - from[1]);
  const [user, client, node] = [after.cib.get('update-user'), clientOf(after.cib), after.cib.get('update-origin')];
  if (last && (last.changed || (suspects.length === 1 && isComplete))) {
    // Pacemaker logs no user, but a CIB names the author of its own revision.
    const isOwnRevision = last.user === '' && compare(revisionIn(last), to) === 0;
    return described(isOwnRevision ? { user, client: last.client || client, node } : last, revisionIn(last), last.at);
  }
  if (from[0] === to[0] && to[1] === from[1] + 1) return described({ user, client, node }, to, transition.at);
  const range =
    isComplete && last
      ? suspects.map((each) => revisionIn(each).join('.')).join(', ')
      : `after ${from.join('.')}, up to ${to.join('.')}`;
  const trace = origin('commit', transition.at, `one of the commits ${range}`);
  return { ...trace, gaps: ['The logs do not show which of these commits made the change'] };
}

type Author = { readonly [Name in 'user' | 'client' | 'node' | 'command' | 'comment']?: string | undefined };

function described({ user, client, node, command, comment }: Author, number: Revision, at: number): Trace {
  const revision = number.join('.');
  // Any client can take that name, but only as its own user.
  if (client === 'rollback' && user === 'root') {
    return origin('rollback', at, `revision ${revision} rolled back an unconfirmed commit`, { revision });
  }
  const author = `${user ? ` by ${user}` : ''}${node ? ` on ${node}` : ''}`;
  const tool = command || client;
  const text = `commit ${revision}${author}${tool ? ` (${tool})` : ''}${comment ? `: "${comment}"` : ''}`;
  return origin('commit', at, text, { node, revision, user: user || undefined, comment });
}
