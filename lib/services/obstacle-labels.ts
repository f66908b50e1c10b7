/** An obstacle in one word, for the column `holds` of `get services`: its kind, and after a colon what it concerns, as in `ban:node1`. */
import { groupBy } from '../../cib/order/lists.js';

/** Without a subject, the first five concern the whole service. With one, they concern that member. */
export type LabelKind =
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

export const labelText = (kind: LabelKind, subject?: string): string =>
  subject === undefined ? kind : `${kind}:${subject}`;

/** The labels in the column of a row. */
export const labelsInColumn = (column: string | null): string[] => column?.split(',') ?? [];

export const kindOfLabel = (label: string): string => label.split(':', 1)[0] as string;

/** The nodes, members, tickets or dependencies that the labels of one kind concern. */
export const subjectsOf = (labels: readonly string[], kind: LabelKind): string[] =>
  labels.filter((label) => label.startsWith(`${kind}:`)).map((label) => label.slice(kind.length + 1));

export const hasSubject = (labels: readonly string[], kind: LabelKind): boolean => subjectsOf(labels, kind).length > 0;

export const isBanKind = (kind: string): boolean => kind === 'ban' || kind === 'ban-promoted';

const MAX_NAMED_BANS = 2;

/** For people: more bans than a few become `ban:21 nodes`. */
export const summarisedLabels = (labels: readonly string[]): string[] =>
  [...groupBy(labels, kindOfLabel)].flatMap(([kind, all]) =>
    isBanKind(kind) && all.length > MAX_NAMED_BANS ? `${kind}:${all.length} nodes` : all,
  );
