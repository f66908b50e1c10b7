import { transientAttributes } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';

/** The changes that commands make to the status section, as removed (`-`) and added (`+`) lines. */
export function statusChanges(before: Element, after: Element): string[] {
  const [previous, next] = [factsOf(before), factsOf(after)];
  const only = (some: ReadonlySet<string>, others: ReadonlySet<string>) =>
    [...some].filter((fact) => !others.has(fact));
  return [...only(previous, next).map((fact) => `- ${fact}`), ...only(next, previous).map((fact) => `+ ${fact}`)];
}

function factsOf(cib: Element): Set<string> {
  const status = cib.child('status');
  const tickets = status?.child('tickets')?.elements('ticket_state') ?? [];
  return new Set([...(status?.elements('node_state') ?? []).flatMap(nodeFacts), ...tickets.flatMap(ticketFacts)]);
}

function nodeFacts(state: Element): string[] {
  const node = state.get('uname') ?? state.id;
  const attributes = transientAttributes(state);
  const histories = state.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? [];
  return [
    ...attributes.names().map((name) => `transient attribute of ${node}: ${name}=${attributes.usual(name)}`),
    ...histories.map(({ id }) => `operation history of ${id} on ${node}`),
  ];
}

const ticketFacts = (ticket: Element): string[] =>
  [...ticket.attributes()].flatMap(([name, value]) => (name === 'id' ? [] : `ticket ${ticket.id}: ${name}=${value}`));
