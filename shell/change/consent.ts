/** The one rule for questions: the user approves every lasting outage, and every interruption that the verb does not request. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { holderOf, resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { Effect, Impact } from '../../lib/editing/impact.js';
import { Configuration } from '../../lib/editing/workspace.js';
import type { Harm } from './question.js';

interface ResourceIntent {
  readonly kind: 'stop' | 'restart' | 'demote' | 'move' | 'ban';
  readonly id: string;
}

/** The interruption that a verb asks for. */
export type Intent = ResourceIntent | { readonly kind: 'standby'; readonly node: string };

/** Whether a verb requests what happens to a part of its resource. */
const REQUESTS: Readonly<Record<ResourceIntent['kind'], (effect: Effect) => boolean>> = {
  stop: () => true,
  ban: () => true,
  move: ({ staysDown }) => !staysDown,
  restart: ({ from, to }) => from === to,
  demote: ({ what }) => what === 'Demote',
};

function requestedBy(intents: readonly Intent[], cib: Element): (effect: Effect) => boolean {
  const configuration = new Configuration(cib);
  const drained = new Set(intents.flatMap((each) => ('node' in each ? each.node : [])));
  const verbs = new Map<string, ResourceIntent['kind']>();
  for (const intent of intents) {
    const element = 'id' in intent && configuration.findResource(withoutInstance(intent.id))?.element;
    if (!element) continue;
    const named = resourceView(holderOf(element));
    // The members of a group move together.
    for (const { id } of (['move', 'ban'].includes(intent.kind) ? named.top : named).within())
      verbs.set(id, intent.kind);
  }
  return (effect) => {
    const { subject, from = subject, service = '' } = effect;
    // No verb requests an outage until a failed fencing succeeds.
    if (effect.delayed && effect.staysDown) return false;
    const element = configuration.findResource(withoutInstance(subject))?.element;
    // The replicas of a bundle are not in the configuration.
    const verb = element
      ? (verbs.get(element.id ?? '') ?? verbs.get(resourceView(element).template?.id ?? ''))
      : verbs.get(service);
    return drained.has(from) || (verb !== undefined && REQUESTS[verb](effect));
  };
}

const keyOf = ({ what, subject, from, to, staysDown }: Effect): string =>
  JSON.stringify([what, subject, from, to, staysDown]);

/** What the user has approved of one command. */
export class Consent {
  private readonly approved = new Set<string>();

  constructor(private readonly intents: readonly Intent[] = []) {}

  /** The harm that the user has neither requested nor seen. From now on, it counts as seen. */
  take({ effects, outages = [] }: Impact, cib: Element): Harm {
    const unseen = effects.filter((effect) => effect.interrupts && !this.approved.has(keyOf(effect)));
    for (const effect of unseen) this.approved.add(keyOf(effect));
    const isRequested = unseen.length > 0 && this.intents.length > 0 ? requestedBy(this.intents, cib) : undefined;
    const stopped = new Set(unseen.map(({ service }) => service));
    return {
      outages: outages.filter((service) => stopped.has(service)),
      interruptions: unseen.filter((effect) => !isRequested?.(effect)),
    };
  }
}
