import { toSeconds } from '../../../cib/cluster/interval.js';
import { indexHistory } from '../../../cib/cluster/model/history.js';
import { type AdviceByAgent, collectAdvice } from '../../../cib/cluster/operations/timeout.js';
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
import { raisedTimeouts } from '../../agents/raised-timeouts.js';

const DEFAULT_TIMEOUT_MS = 20_000;

const secondsOf = (timeout: string | undefined): number => toSeconds(tryInterval(timeout ?? '') || DEFAULT_TIMEOUT_MS);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** The members of a service stop one after another, and a primary is demoted first. */
function stopSeconds(service: ResourceView, adviceOf: AdviceByAgent): number {
  const primitives = service.within().filter(({ isPrimitive, isFenceDevice }) => isPrimitive && !isFenceDevice);
  return sum(
    primitives.flatMap((primitive) => {
      const raised = raisedTimeouts(primitive, adviceOf(primitive.template ?? primitive.element));
      return ['stop', ...(primitive.isInPromotable ? ['demote'] : [])].map((action) => {
        const advisedMs = raised.find(({ name }) => name === action)?.advisedMs;
        return advisedMs ? toSeconds(advisedMs) : secondsOf(primitive.operationMeta(action).usual('timeout'));
      });
    }),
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
  const adviceOf = collectAdvice(indexHistory(cib.child('status')));
  const secondsToStop = (service: ResourceView): number => stopSeconds(service, adviceOf);
  const stops = Math.max(
    secondsOf(defaults && settingsOf(defaults, 'meta_attributes').usual('timeout')),
    ...services.map(secondsToStop),
    sum(services.filter((service) => service.within().some(({ id }) => tied.includes(id))).map(secondsToStop)),
  );
  return stops + secondsOf(optionValue(cib, 'fencing-timeout', now));
}

export const acquireAfterNote = (seconds: number): string =>
  `Another site takes an expired ticket after ${seconds}s (acquire-after): raise that if resources get longer stop timeouts`;
