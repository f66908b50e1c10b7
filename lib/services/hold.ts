/** A hold as the rows name it: its kind, and after a colon what it concerns, as in `ban:node1`. */
import { groupBy } from '../../cib/order/lists.js';

/** Without a subject, the first five hold the whole service. With one, they hold that member. */
export type HoldKind =
  | 'stop'
  | 'demote'
  | 'maintenance'
  | 'blocked'
  | 'unmanaged'
  | 'stop-all-resources'
  | 'secret'
  | 'threshold'
  | 'lock'
  | 'ban'
  | 'ban-promoted'
  | 'move'
  | 'ticket'
  | 'needs';

export const holdText = (kind: HoldKind, subject?: string): string =>
  subject === undefined ? kind : `${kind}:${subject}`;

/** The holds in the column of a row. */
export const holdsInColumn = (column: string | null): string[] => column?.split(',') ?? [];

export const kindOfHold = (hold: string): string => hold.split(':', 1)[0] as string;

/** The nodes, members, tickets or dependencies that the holds of one kind concern. */
export const subjectsOf = (holds: readonly string[], kind: HoldKind): string[] =>
  holds.filter((hold) => hold.startsWith(`${kind}:`)).map((hold) => hold.slice(kind.length + 1));

export const hasSubject = (holds: readonly string[], kind: HoldKind): boolean => subjectsOf(holds, kind).length > 0;

export const isBanKind = (kind: string): boolean => kind === 'ban' || kind === 'ban-promoted';

const MAX_NAMED_BANS = 2;

/** For people: more bans than a few become `ban:21 nodes`. */
export const summarisedHolds = (holds: readonly string[]): string[] =>
  [...groupBy(holds, kindOfHold)].flatMap(([kind, all]) =>
    isBanKind(kind) && all.length > MAX_NAMED_BANS ? `${kind}:${all.length} nodes` : all,
  );
