/** A plan by service, as data, for a front end that lays it out itself. */
import { folding } from './fold.js';
import {
  countText,
  DEFERRED_HEADING,
  type Effect,
  type Impact,
  notesOf,
  TEMPORARY_HEADING,
  timedHeading,
} from './impact.js';

export interface PlanLine {
  readonly what: string;
  readonly subject: string;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly cause?: string | undefined;
  readonly notes: readonly string[];
  /** `down`: no instance or no primary remains. */
  readonly harm: 'down' | 'interruption' | 'none';
}

export interface PlanSection {
  readonly heading: string;
  readonly lines: readonly PlanLine[];
  /** The number of services with each kind of action. */
  readonly total?: string;
}

const lineOf = (effect: Effect): PlanLine => ({
  what: effect.what,
  subject: effect.subject,
  from: effect.from,
  to: effect.to,
  cause: effect.cause ?? effect.reason,
  notes: notesOf(effect),
  harm: effect.staysDown ? 'down' : effect.interrupts && !effect.blocked ? 'interruption' : 'none',
});

/** The lines are those that a terminal gets. A section without actions is omitted. */
export function sectionsOf(impact: Impact): PlanSection[] {
  const { effects, temporary = [], deferred = [], timed = [] } = impact;
  const linesOf = (some: readonly Effect[]): PlanLine[] => folding(impact)(some).map(lineOf);
  return [
    { heading: 'Planned actions', lines: linesOf(effects), total: countText(effects, true) },
    { heading: TEMPORARY_HEADING, lines: linesOf(temporary) },
    { heading: DEFERRED_HEADING, lines: linesOf(deferred) },
    ...timed.map((each) => ({ heading: timedHeading(each), lines: linesOf(each.effects) })),
  ].filter(({ lines }) => lines.length > 0);
}
