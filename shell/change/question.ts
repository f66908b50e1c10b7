/** The one question before a change that does harm. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { firstOf } from '../../cib/order/lists.js';
import { type Effect, type Impact, MAX_NAMED_SERVICES } from '../../lib/editing/impact.js';

/** What a change does that its user has not asked for. */
export interface Harm {
  /** The enabled services that stay down. */
  readonly outages: readonly string[];
  readonly interruptions: readonly Effect[];
}

export const isHarmful = ({ outages, interruptions }: Harm): boolean => outages.length + interruptions.length > 0;

/** A resource is named by its service, unless the verb requests what happens to another part of that. */
function interruptedBy({ effects }: Pick<Impact, 'effects'>, { outages, interruptions }: Harm): string[] {
  const own = new Set(
    effects.flatMap((each) => (each.interrupts && !interruptions.includes(each) ? each.service : [])),
  );
  const names = interruptions
    .filter(({ service = '' }) => !outages.includes(service))
    .map(({ subject, service }) => (service && !own.has(service) ? service : withoutInstance(subject)));
  return [...new Set(names)];
}

/** Without harm to services, as before a loss of quorum, the caller has said why it asks. */
export function questionAbout(impact: Pick<Impact, 'effects'>, harm: Harm, closing = 'Do you want to go on?'): string {
  const interrupted = interruptedBy(impact, harm);
  const hasRequested = impact.effects.some((each) => each.interrupts && !harm.interruptions.includes(each));
  const clauses = [
    harm.outages.length > 0 && `leaves ${firstOf(harm.outages, MAX_NAMED_SERVICES)} down`,
    interrupted.length > 0 && `${hasRequested ? 'also ' : ''}interrupts ${firstOf(interrupted, MAX_NAMED_SERVICES)}`,
  ].filter(Boolean);
  return `${clauses.length > 0 ? `This ${clauses.join(', and ')}. ` : ''}${closing}`;
}
