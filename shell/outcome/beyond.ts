/** At the prompt, a command that writes at once asks first if it would interrupt more than it names. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { firstOf } from '../../cib/order/lists.js';
import { resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { Impact } from '../../lib/editing/impact.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { cancelled } from '../levels/review.js';
import { resourcesOf } from '../levels/selector.js';
import { impactTextFor } from '../plan/impact-text.js';
import type { Session } from '../session.js';

const MAX_NAMED_SERVICES = 10;

/** The interrupted services that the words name neither themselves, nor by a node on which they run. */
function servicesBeyond(cib: Element, words: readonly string[], { effects }: Impact): string[] {
  const configuration = new Configuration(cib);
  const serviceOf = (id: string): string | undefined => {
    const found = configuration.findResource(withoutInstance(id));
    return found && resourceView(found.element).top.element.id;
  };
  const named = new Set(words.flatMap((word) => resourcesOf(configuration, word)).map(({ id }) => serviceOf(id)));
  const nodes = new Set(words.map((word) => configuration.nodeName(word) ?? word));
  const interrupted = effects.filter(({ interrupts }) => interrupts);
  for (const { subject, from } of interrupted) if (nodes.has(from ?? subject)) named.add(serviceOf(subject));
  // A bundle's replicas are not in the configuration, and a fenced node is no service.
  const bundles = configuration.objects.filter(({ element }) => element.name === 'bundle').map(({ id }) => id);
  const services = interrupted.map(
    ({ subject }) => serviceOf(subject) ?? bundles.find((id) => subject.startsWith(`${id}-`)),
  );
  return [...new Set(services)].flatMap((id) => (id === undefined || named.has(id) ? [] : id));
}

/** @throws Declined */
export async function confirmBeyond(session: Session, cib: Element, impact: Impact | undefined): Promise<void> {
  const { change } = session;
  const services = impact && !change.isPlanShown ? servicesBeyond(cib, change.named ?? [], impact) : [];
  if (!impact || services.length === 0) return;
  change.isPlanShown = true;
  session.narrate(impactTextFor(session, impact));
  const question = `This also interrupts ${firstOf(services, MAX_NAMED_SERVICES)}. Do you want to go on?`;
  if (!(await session.ask(question))) throw cancelled();
}
