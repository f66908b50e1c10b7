/** Identifies the commit that caused a configuration difference between two scheduler inputs. */

import { clientOf } from '../../../../cib/document/release.js';
import type { Element } from '../../../../cib/xml/element.js';
import { type Fact, type FactOf, ofKind } from '../evidence.js';
import type { DecisionChange } from '../replay/replays.js';
import { removalAfter } from './holds.js';
import { origin, type Trace } from './trace.js';

type Commit = FactOf<'configuration'>;
/** `admin_epoch` and `epoch` */
type Revision = readonly [number, number];

const revisionOf = (cib: Element): Revision => [Number(cib.get('admin_epoch') ?? 0), Number(cib.get('epoch') ?? 0)];
const parseRevision = ({ version }: Commit): Revision => version.split('.').slice(0, 2).map(Number) as [number, number];
const compare = (a: Revision, b: Revision): number => a[0] - b[0] || a[1] - b[1];

/** A node may log its commit after the DC has reacted to it. */
const MAX_LOG_DELAY_MS = 5000;

/** The logged commits between two scheduler inputs. */
export function commitsBetween({ transition, before, after }: DecisionChange, events: readonly Fact[]): Commit[] {
  const from = revisionOf(before.cib);
  const to = revisionOf(after.cib);
  const logged = ofKind(events, 'configuration').filter((commit) => {
    const revision = parseRevision(commit);
    return compare(revision, from) > 0 && compare(revision, to) <= 0 && commit.at <= transition.at + MAX_LOG_DELAY_MS;
  });
  // The revision number of a discarded commit is reused.
  return [...new Map(logged.map((commit) => [parseRevision(commit).join('.'), commit])).values()];
}

/**
 * @param ids the ids of the changed element
 * @param hasAllLogs if false, an unlogged revision may be a user's commit
 * @param hold the changed element, if it is a hold
 */
export function commitOf(
  ids: readonly string[],
  inputPair: DecisionChange,
  events: readonly Fact[],
  hasAllLogs: boolean,
  hold?: Element,
): Trace {
  const { transition, before, after } = inputPair;
  const from = revisionOf(before.cib);
  const to = revisionOf(after.cib);
  const commits = commitsBetween(inputPair, events);
  const candidates = commits.filter(({ changed }) => changed?.some((id) => ids.includes(id)) ?? true);
  const last = candidates.at(-1);
  const isComplete = hasAllLogs || (from[0] === to[0] && commits.length === to[1] - from[1]);
  const user = after.cib.get('update-user');
  const client = clientOf(after.cib);
  const node = after.cib.get('update-origin');
  if (last && (last.changed || (candidates.length === 1 && isComplete))) {
    const removal = hold && removalAfter(hold, after.cib, last, events);
    if (removal) return commitTrace(removal, parseRevision(removal), last.at);
    // Pacemaker logs no user, but a CIB names the author of its own revision.
    const isOwnRevision = last.user === '' && compare(parseRevision(last), to) === 0;
    return commitTrace(
      isOwnRevision ? { user, client: last.client || client, node } : last,
      parseRevision(last),
      last.at,
    );
  }
  if (from[0] === to[0] && to[1] === from[1] + 1) return commitTrace({ user, client, node }, to, transition.at);
  const range =
    isComplete && last
      ? candidates.map((each) => parseRevision(each).join('.')).join(', ')
      : `after ${from.join('.')}, up to ${to.join('.')}`;
  const trace = origin('commit', transition.at, `one of the commits ${range}`);
  return { ...trace, gaps: ['The logs do not show which of these commits made the change'] };
}

type Author = { readonly [Name in 'user' | 'client' | 'node' | 'command' | 'comment']?: string | undefined };

function commitTrace({ user, client, node, command, comment }: Author, number: Revision, at: number): Trace {
  const revision = number.join('.');
  // Any client can call itself `rollback`, so the user must match too.
  if (client === 'rollback' && user === 'root') {
    return origin('rollback', at, `revision ${revision} rolled back an unconfirmed commit`, { revision });
  }
  const author = `${user ? ` by ${user}` : ''}${node ? ` on ${node}` : ''}`;
  const tool = command || client;
  const text = `commit ${revision}${author}${tool ? ` (${tool})` : ''}${comment ? `: "${comment}"` : ''}`;
  return origin('commit', at, text, { node, revision, user: user || undefined, comment });
}
