import type { ReportChange } from '../step.js';

/** The replacement for a retired option or attribute. */
export interface Replacement {
  readonly what: string;
  /** The new name. If absent, the option is dropped. */
  readonly as?: string;
  /** The destination, unless it already has the new name. If absent, the option stays in its set. */
  readonly under?: 'op_defaults' | 'rsc_defaults' | 'meta_attributes' | 'per-resource-meta_attributes';
  /** Only for these values (for operations: these operation names). */
  readonly when?: readonly string[];
  /** Applies only to a single value with this prefix, which is removed. */
  readonly prefix?: string;
  /** The new value. */
  readonly value?: string;
  /** Appended to the message, and raises its level from debug to info. */
  readonly advice?: string;
  readonly level?: 'warning';
}

export interface ReplacementTable {
  /** The prefix of messages. */
  readonly heading: string;
  readonly entries: readonly Replacement[];
}

/** The entry for a name. An entry for the specific value takes precedence. */
export function find(table: ReplacementTable, what: string, subject: string): Replacement | undefined {
  const named = table.entries.filter((entry) => entry.what === what);
  return named.find((entry) => isSpecific(entry) && applies(entry, subject)) ?? named.find((e) => !isSpecific(e));
}

const isSpecific = ({ when, prefix }: Replacement): boolean => when !== undefined || prefix !== undefined;

function applies({ when, prefix }: Replacement, subject: string): boolean {
  // For compatibility, consecutive alternatives joined by `|` also match.
  if (when && `|${when.join('|')}|`.includes(`|${subject}|`)) return true;
  return prefix !== undefined && subject.startsWith(prefix) && !subject.includes(',');
}

/** @param about identifies the option's owner, usually by id */
export function announce(table: ReplacementTable, about: string, replacement: Replacement, report: ReportChange): void {
  const { advice } = replacement;
  const level = replacement.level ?? (advice === undefined ? 'debug' : 'info');
  report(level, `${table.heading}: ${about ? `${about}: ` : ''}${describe(replacement)}`);
  if (advice !== undefined) report(level, `${table.heading}: ... ${advice}`);
}

function describe({ what, as, under, when, prefix, value }: Replacement): string {
  let text = `dropping ${what}`;
  if (as !== undefined) {
    if (under !== undefined) text = `moving ${what} under ${under} as ${as} unless already defined there`;
    else text = `${as === what ? 'keeping' : 'renaming'} ${what} as ${as}`;
  }
  if (value !== undefined) text += `, redefined as ${value}${when ? ',' : ''}`;
  if (when) text += ` for matching ${when.join('|')}`;
  else if (prefix !== undefined) text += ` for matching ${prefix} prefix that will, meanwhile, get dropped`;
  return text;
}
