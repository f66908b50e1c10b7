/** A CIB as lines that can be compared. It is parsed with a library, and not with the code under test. */
import { DOMParser, type Element } from '@xmldom/xmldom';

/** Elements whose id the user chooses. Other ids are generated, and may differ. */
const NAMED = [
  'primitive',
  'group',
  'clone',
  'tag',
  'obj_ref',
  'resource_ref',
  'template',
  'alert',
  'acl_target',
  'role',
];
const ORDERED = ['group', 'resource_set', 'tag'];
const SPELLINGS: Readonly<Record<string, string>> = {
  on: 'true',
  off: 'false',
  Master: 'Promoted',
  Slave: 'Unpromoted',
  '0s': '0',
};

const get = (element: Element, name: string): string => element.getAttribute(name) ?? '';
const all = (element: Element, tag: string): Element[] => [...element.getElementsByTagName(tag)];
const childrenOf = (element: Element): Element[] =>
  [...element.childNodes].filter((node): node is Element => node.nodeType === node.ELEMENT_NODE);

/** The end of a lifetime depends on when the command ran. */
function normalise(name: string, value: string): string {
  const tensOfMinutes = name === 'end' ? Math.round((Date.parse(value) - Date.now()) / 600_000) : Number.NaN;
  return Number.isNaN(tensOfMinutes) ? (SPELLINGS[value] ?? value) : `now+${10 * tensOfMinutes}min`;
}

function* configurationFacts(element: Element, path = ''): Generator<string> {
  const { tagName } = element;
  const isNamed = NAMED.includes(tagName) || get(element, 'id').startsWith('cli-');
  const words = [...element.attributes]
    .filter(({ name }) => name !== 'id' || isNamed)
    .map(({ name, value }) => `${name}=${normalise(name, value)}`);
  if (ORDERED.includes(tagName)) {
    const members = childrenOf(element).filter((child) => !child.tagName.endsWith('attributes'));
    yield `${path}/${tagName} order ${members.map((member) => get(member, 'id'))}`;
  }
  if (words.length > 0 && get(element, 'name') !== 'last-lrm-refresh')
    yield `${path}/${tagName} ${words.sort().join(' ')}`;
  const name = isNamed ? get(element, 'id') : get(element, 'uname') || get(element, 'name') || tagName;
  for (const child of childrenOf(element)) yield* configurationFacts(child, `${path}/${name}`);
}

/** The configuration without empty sets; transient attributes and fail counts; tickets; failed operations. */
export function* cibFacts(xml: string): Generator<string> {
  const cib = new DOMParser().parseFromString(xml, 'text/xml').documentElement as Element;
  for (const section of all(cib, 'configuration').flatMap(childrenOf)) yield* configurationFacts(section);
  for (const node of all(cib, 'node_state')) {
    for (const pair of all(node, 'nvpair')) {
      const name = get(pair, 'name');
      const value = get(pair, 'value');
      if (!/^(?:last-failure|#)/.test(name) && value !== '0') yield `attribute ${get(node, 'uname')} ${name} ${value}`;
    }
  }
  for (const ticket of all(cib, 'ticket_state')) {
    for (const { name, value } of ticket.attributes) if (value === 'true') yield `ticket ${get(ticket, 'id')} ${name}`;
  }
  for (const op of all(cib, 'lrm_rsc_op')) {
    if (get(op, 'id').includes('last_failure') && !['0', '8'].includes(get(op, 'rc-code')))
      yield `failed ${get(op, 'id')}`;
  }
}

export const without = (facts: readonly string[], others: readonly string[]): string[] =>
  [...new Set(facts)].filter((fact) => !others.includes(fact)).sort();
