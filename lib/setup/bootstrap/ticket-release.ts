import { toSeconds } from '../../../cib/cluster/interval.js';
import { tryInterval } from '../../../cib/time/interval.js';
import {
  constraintsIn,
  optionValue,
  type ResourceView,
  resourcesIn,
  sectionIn,
  settingsOf,
} from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';

const DEFAULT_TIMEOUT_MS = 20_000;

const secondsOf = (timeout: string | undefined): number => toSeconds(tryInterval(timeout ?? '') || DEFAULT_TIMEOUT_MS);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** The members of a service stop one after another, and a primary is demoted first. */
function stopSeconds(service: ResourceView): number {
  const primitives = service.within().filter(({ isPrimitive, isFenceDevice }) => isPrimitive && !isFenceDevice);
  return sum(
    primitives.flatMap((primitive) =>
      ['stop', ...(primitive.isInPromotable ? ['demote'] : [])].map((action) =>
        secondsOf(primitive.operationMeta(action).usual('timeout')),
      ),
    ),
  );
}

/**
 * The seconds that a site may need to give up the resources of a ticket: their stops, and the fencing after a stop that
 * fails. Tickets often get their resources later, so any one service counts, and so does a single default timeout.
 */
export function releaseSeconds(cib: Element, tickets: readonly string[], now: number): number {
  const tied = constraintsIn(cib, 'ticket')
    .filter(({ element }) => tickets.includes(element.get('ticket') ?? ''))
    .flatMap(({ dependent, sets }) => [dependent.id, ...sets.flatMap(({ members }) => members)]);
  const services = resourcesIn(cib).filter(({ parent }) => !parent);
  const defaults = sectionIn(cib, 'op_defaults');
  const stops = Math.max(
    secondsOf(defaults && settingsOf(defaults, 'meta_attributes').usual('timeout')),
    ...services.map(stopSeconds),
    sum(services.filter((service) => service.within().some(({ id }) => tied.includes(id))).map(stopSeconds)),
  );
  return stops + secondsOf(optionValue(cib, 'fencing-timeout', now));
}

export const acquireAfterNote = (seconds: number): string =>
  `Another site takes an expired ticket after ${seconds}s (acquire-after): raise that if resources get longer stop timeouts`;
