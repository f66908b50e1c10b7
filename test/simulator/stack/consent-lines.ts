/** The cluster of `consent.ts`, and what its user and a colleague do there. */
import type { Request } from '../../../cib/operations/request.js';
import { meta, primitive } from '../../harness/cib.js';
import type { Random } from '../random.js';
import { TICKET } from './configuration.js';
import { merge } from './operator.js';
import { colocation, location, NODES, order } from './plan-changes.js';

/** The primitives of each service. A service depends only on those before it. */
export const PARTS: Readonly<Record<string, readonly string[]>> = {
  stores: ['store'],
  dbs: ['db'],
  ip: ['ip'],
  vm: ['vm'],
  g: ['g0', 'g1', 'g2'],
  h: ['h0', 'h1'],
  front: ['front'],
  other: ['other'],
};
const SERVICES = Object.keys(PARTS);

const member = (id: string): string => primitive(id, meta(id, { 'migration-threshold': 3 }));

/** There are no monitors, so that only a probe finds what was done by hand. */
export const RESOURCES = [
  `<clone id="stores">${meta('stores', { interleave: 'true' })}${primitive('store')}</clone>`,
  `<clone id="dbs">${meta('dbs', { promotable: 'true', interleave: 'true' })}${primitive('db')}</clone>`,
  primitive('vm', meta('vm', { 'allow-migrate': 'true' })),
  ...['g', 'h'].map((id) => `<group id="${id}">${PARTS[id]?.map(member).join('')}</group>`),
  ...['ip', 'front', 'other'].map(member),
].join('');

export function drawConstraints(random: Random): string {
  const maybe = (chance: number, xml: string): string => (random.chance(chance) ? xml : '');
  return [
    colocation('ip', 'dbs', 'with-rsc-role="Promoted"'),
    order('dbs', 'ip', 'first-action="promote" then-action="start"'),
    maybe(0.3, order('stores', 'dbs')),
    maybe(0.4, order('g', 'h')),
    ...['g', 'h'].flatMap((id) => [
      maybe(0.5, location(`${id}-home`, id, random.pick(NODES), random.pick(['50', '500']))),
      maybe(0.4, order('ip', id)),
      maybe(0.5, order('stores', id) + colocation(id, 'stores')),
    ]),
    ...['ip', 'vm', 'g', 'h'].map((id) => maybe(0.7, order(id, 'front'))),
    maybe(0.4, colocation('vm', 'stores')),
  ].join('');
}

/** The words that a story chooses from. */
export interface Cast {
  readonly random: Random;
  /** A group, a clone, a primitive, or a part of one. */
  readonly any: string;
  /** A primitive that runs once, and does not migrate. */
  readonly one: string;
  /** A group, and where it runs. */
  readonly group: string;
  readonly here: string;
  readonly there: string;
  readonly node: string;
}

export function drawCast(random: Random, placeOf: (id: string) => string): Cast {
  const group = random.pick(['g', 'h']);
  const here = placeOf(`${group}0`);
  return {
    random,
    any: random.pick(['stores', 'dbs', 'db', 'ip', 'vm', 'g', 'g0', 'g1', 'h', 'h1']),
    one: random.pick(['ip', 'g0', 'g1', 'h0']),
    group,
    here,
    there: random.pick(NODES.filter((node) => node !== here)),
    node: random.pick(NODES),
  };
}

export interface Story {
  /** Lines that lead to the situation. The law does not judge them. */
  readonly before?: readonly string[];
  /** Then the starts of this primitive fail on the node where it runs, until it runs elsewhere. */
  readonly fails?: string;
  /** Then somebody starts or stops this primitive on a node. */
  readonly byHand?: { readonly id: string; readonly node: string; readonly state: 'running' | 'stopped' };
  readonly lines: readonly string[];
}

const typed = (line: string, ...before: string[]): Story => ({ lines: [line], before });
const staged = (...edits: string[]): Story => ({ lines: ['configure', ...edits, 'commit'] });

const prefersHere = ({ group, here }: Cast): string => `configure location pull ${group} 5000: ${here}`;
const needsTicket = ({ group }: Cast): string[] => [
  `site ticket grant ${TICKET}`,
  `configure rsc_ticket needs ${TICKET}: ${group} loss-policy=stop`,
];
const avoidsMarked = ({ group }: Cast): string => `configure location avoid ${group} rule -inf: defined marked`;
/** An edit that has no effect until the cluster manages the group again. */
const deferred = ({ random, group, here }: Cast): string =>
  random.pick([`resource stop ${group}`, `resource ban ${group} ${here}`, `resource param ${group}0 set state x`]);
const edit = ({ one }: Cast): string => `configure set ${one}.params.state edited`;

/** By command. */
export const STORIES: Readonly<Record<string, readonly ((cast: Cast) => Story)[]>> = {
  'resource start': [
    (c) =>
      typed(
        `resource start ${c.group}`,
        `resource stop ${c.group}`,
        `configure colocation apart -inf: stores ${c.group}`,
      ),
  ],
  'resource stop': [(c) => typed(`resource stop ${c.any}`), (c) => typed(`resource stop ${c.one} vm`)],
  'resource restart': [(c) => typed(`resource restart ${c.any}`), (c) => typed(`resource restart ${c.one}`)],
  'resource promote': [() => typed('resource promote dbs', 'resource demote dbs')],
  'resource demote': [() => typed('resource demote dbs')],
  'resource manage': [(c) => typed(`resource manage ${c.group}`, `resource unmanage ${c.group}`, deferred(c))],
  'resource unmanage': [(c) => typed(`resource unmanage ${c.any}`)],
  'resource maintenance': [
    (c) => typed(`resource maintenance ${c.group} off`, `resource maintenance ${c.group} on`, deferred(c)),
  ],
  'resource move': [
    (c) => typed(`resource move ${c.group} ${c.there}`),
    (c) => typed(`resource move ${c.random.pick(['vm', 'dbs', 'g1', 'ip'])} ${c.node}`),
    (c) =>
      typed(
        `resource move ${c.group} ${c.there}`,
        `resource move other ${c.there}`,
        'resource clear other',
        `configure colocation apart -inf: other ${c.group}`,
      ),
    (c) => typed(`resource move --clear ${c.group} ${c.there}`),
  ],
  'resource ban': [(c) => typed(`resource ban ${c.any} ${c.node}`), (c) => typed(`resource ban ${c.group} ${c.here}`)],
  'resource clear': [(c) => typed(`resource clear ${c.group}`, prefersHere(c), `resource ban ${c.group} ${c.here}`)],
  'resource relocate': [
    (c) =>
      typed(`resource relocate ${c.random.pick([c.group, ''])}`, `configure location home ${c.group} 50: ${c.there}`),
  ],
  'resource cleanup': [
    (c) => ({ ...typed(`resource cleanup ${c.random.pick([c.group, ''])}`, prefersHere(c)), fails: `${c.group}0` }),
  ],
  'resource refresh': [
    (c) => ({
      ...typed(`resource refresh ${c.random.pick([c.group, c.any, ''])}`, prefersHere(c)),
      fails: `${c.group}0`,
    }),
    (c) => ({
      ...typed(`resource refresh ${c.random.pick([c.group, ''])}`),
      byHand: { id: `${c.group}0`, node: c.here, state: 'stopped' },
    }),
    (c) => ({
      ...typed(`resource refresh ${c.random.pick([c.group, ''])}`),
      byHand: { id: `${c.group}1`, node: c.there, state: 'running' },
    }),
  ],
  'resource param': [(c) => typed(`resource param ${c.random.pick([c.one, 'db', 'store'])} set state edited`)],
  'resource meta': [
    (c) => typed(`resource meta ${c.any} set target-role Stopped`),
    () => typed('resource meta stores set clone-max 1'),
  ],
  'resource utilization': [
    (c) => typed(`resource utilization ${c.one} set cpu 1`, 'configure property placement-strategy=utilization'),
  ],
  'resource failcount': [
    (c) => typed(`resource failcount ${c.group}0 set ${c.here} 5 start 0`),
    (c) => ({ ...typed(`resource failcount ${c.group}0 delete ${c.here}`, prefersHere(c)), fails: `${c.group}0` }),
  ],
  'resource trace': [(c) => typed(`resource trace ${c.one} start`)],
  'resource untrace': [(c) => typed(`resource untrace ${c.one} start`, `resource trace ${c.one} start`)],
  'node standby': [
    (c) => typed(`node standby ${c.here}`),
    (c) => typed(`node standby ${c.node} reboot`),
    (c) => typed(`node standby ${c.here} off`, prefersHere(c), `node standby ${c.here}`),
  ],
  'node online': [
    (c) => typed(`node online ${c.here}`, prefersHere(c), `node standby ${c.here} ${c.random.pick(['reboot', ''])}`),
  ],
  'node maintenance': [
    (c) => typed(`node maintenance ${c.node}`),
    (c) => typed(`node maintenance ${c.here} off`, `node maintenance ${c.here}`, deferred(c)),
  ],
  'node ready': [(c) => typed(`node ready ${c.here}`, `node maintenance ${c.here}`, deferred(c))],
  'node delete': [() => typed('node delete ghost --force', 'configure node ghost')],
  'node attribute': [(c) => typed(`node attribute ${c.here} set marked 1`, avoidsMarked(c))],
  'node utilization': [
    (c) =>
      typed(
        `node utilization ${c.here} set cpu 0`,
        ...NODES.map((node) => `node utilization ${node} set cpu 1`),
        `resource utilization ${c.group}0 set cpu 1`,
        'configure property placement-strategy=utilization',
      ),
  ],
  'node status-attr': [(c) => typed(`node status-attr ${c.here} set marked 1`, avoidsMarked(c))],
  'maintenance on': [(c) => typed(`maintenance on ${c.random.pick([c.any, ''])}`)],
  'maintenance off': [
    (c) => typed('maintenance off', 'maintenance on', deferred(c)),
    (c) => typed(`maintenance off ${c.group}`, `maintenance on ${c.group}`, deferred(c)),
  ],
  'site ticket': [
    (c) => typed(`site ticket ${c.random.pick(['revoke', 'delete'])} ${TICKET} --force`, ...needsTicket(c)),
    (c) => typed(`site ticket standby ${TICKET}`, ...needsTicket(c)),
  ],
  'configure commit': [
    (c) => staged(`set ${c.one}.params.state edited`),
    (c) => staged(`location away ${c.any.replace(/^db$/, 'dbs')} -inf: ${c.node}`, 'set other.meta.priority 1'),
    (c) => staged(`rename ${c.one} renamed`),
  ],
  'configure set': [(c) => typed(edit(c))],
  'configure delete': [(c) => typed(`configure delete ${c.one}`)],
  'cib undo': [(c) => typed('cib undo', edit(c))],
};

export type Interference = { readonly name: string } & ({ readonly request: Request } | { readonly standby: string });

/** @param touched the services in the plan that awaits an answer */
export function drawInterference(random: Random, touched: readonly string[]): Interference {
  const first = random.pick(touched.length > 0 ? touched : SERVICES);
  const then = random.pick(['other', random.pick(SERVICES.slice(SERVICES.indexOf(first) + 1)) ?? 'other']);
  const node = random.pick(NODES);
  const id = `colleague-${random.below(1e6)}`;
  const ban = location(id, first, node, '-INFINITY');
  const ties = [
    `<rsc_order id="${id}" first="${first}" then="${then}"/>`,
    `<rsc_colocation id="${id}" rsc="${then}" with-rsc="${first}" score="INFINITY"/>`,
  ];
  if (random.chance(0.2)) return { name: `standby of ${node} until its reboot`, standby: node };
  const xml = first === then || random.chance(0.2) ? ban : random.pick(ties);
  return { name: xml, request: merge('constraints', `<constraints>${xml}</constraints>`) };
}
