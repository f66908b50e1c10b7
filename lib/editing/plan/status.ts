import { maskedValue } from '../../../cib/options/secrets.js';
import { transientAttributes } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';

export interface StatusChange {
  /** The fact is removed (`-`) or added (`+`). */
  readonly mark: '-' | '+';
  readonly fact: Fact;
}

/** The changes that commands make to the status section. */
export function statusChanges(before: Element, after: Element): StatusChange[] {
  const previous = factsOf(before);
  const next = factsOf(after);
  const only = (some: Facts, others: Facts, mark: StatusChange['mark']): StatusChange[] =>
    [...some].flatMap(([key, fact]) => (others.has(key) ? [] : { mark, fact }));
  return [...only(previous, next, '-'), ...only(next, previous, '+')];
}

/** @param secret the names whose values are masked; undefined masks none */
export function statusLine({ mark, fact }: StatusChange, secret?: RegExp): string {
  const [label, name, value = ''] = fact;
  return name === undefined ? `${mark} ${label}` : `${mark} ${label}: ${name}=${maskedValue(name, value, secret)}`;
}

type Fact = readonly [label: string, name?: string, value?: string | undefined];
type Facts = ReadonlyMap<string, Fact>;

function factsOf(cib: Element): Facts {
  const status = cib.child('status');
  const tickets = status?.child('tickets')?.elements('ticket_state') ?? [];
  const facts = [...(status?.elements('node_state') ?? []).flatMap(nodeFacts), ...tickets.flatMap(ticketFacts)];
  return new Map(facts.map((fact) => [JSON.stringify(fact), fact]));
}

function nodeFacts(state: Element): Fact[] {
  const node = state.get('uname') ?? state.id;
  const attributes = transientAttributes(state);
  const histories = state.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? [];
  return [
    ...attributes.names().map((name): Fact => [`transient attribute of ${node}`, name, attributes.usual(name)]),
    ...histories.map(({ id }): Fact => [`operation history of ${id} on ${node}`]),
  ];
}

const ticketFacts = (ticket: Element): Fact[] =>
  [...ticket.attributes()]
    .filter(([name]) => name !== 'id')
    .map(([name, value]) => [`ticket ${ticket.id}`, name, value]);
