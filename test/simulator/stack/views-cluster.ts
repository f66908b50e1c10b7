/** The cluster of `views.ts`, and what goes wrong there. */
import { meta, pairs, primitive } from '../../harness/cib.js';
import type { Random } from '../random.js';
import { TICKET } from './configuration.js';
import { colocation, NODES, order } from './plan-changes.js';

/** The primitives of each service. */
export const PARTS: Readonly<Record<string, readonly string[]>> = {
  stores: ['store'],
  dbs: ['db'],
  ip: ['ip'],
  g: ['g0', 'g1', 'g2'],
  pools: ['p0', 'p1'],
  front: ['front'],
  other: ['other'],
};
export const SERVICES = Object.keys(PARTS);
export const CLONES = ['stores', 'dbs', 'pools'];
export const PRIMITIVES = Object.values(PARTS).flat();
export const CAPACITY = 6;
/** A failure of its monitor is not recovered. */
export const BLOCKING = 'other';

export const partsOf = (service: string): readonly string[] => PARTS[service] ?? [];

const monitor = (id: string, more = ''): string =>
  `<operations><op id="${id}-monitor" name="monitor" interval="10s" timeout="20s" ${more}/></operations>`;
const templated = (id: string): string => `<primitive id="${id}" template="light"/>`;
const needs = (id: string): string => pairs('utilization', `${id}-needs`, { cpu: 1 });

export const RESOURCES = [
  `<template id="light" class="ocf" provider="pacemaker" type="Dummy">
    ${meta('light', { 'migration-threshold': 1 })}${monitor('light')}${needs('light')}
  </template>`,
  `<clone id="stores">${meta('stores', { interleave: 'true' })}${primitive('store')}</clone>`,
  `<clone id="dbs">${meta('dbs', { promotable: 'true', interleave: 'true' })}${primitive('db')}</clone>`,
  templated('ip'),
  `<group id="g">${templated('g0')}${primitive('g1', monitor('g1'))}${templated('g2')}</group>`,
  `<clone id="pools"><group id="pool">${primitive('p0')}${primitive('p1')}</group></clone>`,
  primitive('front', needs('front')),
  primitive(BLOCKING, monitor(BLOCKING, 'on-fail="block"')),
].join('');

export function drawConstraints(random: Random): string {
  const maybe = (chance: number, xml: string): string => (random.chance(chance) ? xml : '');
  const ticketed = random.pick(['stores', 'dbs', 'g', 'front']);
  return [
    maybe(0.8, colocation('ip', 'dbs', 'with-rsc-role="Promoted"')),
    maybe(0.6, order('dbs', 'ip', 'first-action="promote" then-action="start"')),
    maybe(0.3, order('stores', 'dbs')),
    maybe(0.3, colocation('dbs', 'stores')),
    maybe(0.4, order('stores', 'g')),
    maybe(0.4, colocation('g', 'stores')),
    maybe(0.3, order('ip', 'g')),
    maybe(0.3, colocation('g', 'ip')),
    maybe(0.3, order('stores', 'pools')),
    maybe(0.3, colocation('pools', 'stores')),
    ...['ip', 'g', 'pools'].map((id) => maybe(0.3, order(id, 'front'))),
    maybe(0.3, colocation('front', 'g')),
    `<rsc_ticket id="needs-ticket" rsc="${ticketed}" ticket="${TICKET}" loss-policy="stop"/>`,
  ].join('');
}

export type Trouble =
  | { readonly kind: 'command'; readonly lines: readonly string[] }
  | { readonly kind: 'start fails'; readonly id: string; readonly nodes: readonly string[] }
  | { readonly kind: 'crash'; readonly id: string };

/** @param serial makes the id of a new constraint unique */
export function drawTrouble(random: Random, serial: number): Trouble {
  const service = random.pick(SERVICES);
  const any = random.pick([service, service, random.pick(partsOf(service))]);
  const nodes = random.shuffle([...NODES]).slice(0, random.pick([1, 2, 3, 3]));
  const command = (...lines: string[]): Trouble => ({ kind: 'command', lines });
  const location = (rest: string): Trouble => command(`configure location rule${serial} ${service} ${rest}`);
  return random.pick<Trouble>([
    command(`resource stop ${any}`),
    command(`resource stop ${any}`),
    command(...nodes.map((node) => `resource ban ${service} ${node}`)),
    command(...nodes.slice(0, 2).map((node) => `node standby ${node}`)),
    command(`site ticket revoke ${TICKET}`),
    command(`resource utilization ${random.pick(['ip', 'g1', 'front'])} set cpu ${CAPACITY + 1}`),
    command(`configure location rule${serial} dbs rule $role=Promoted -inf: defined #uname`),
    location('rule -inf: not_defined uplink'),
    location(`rule -inf: #uname ne ${nodes[0]}`),
    location('rule -inf: date lt 2999-01-01'),
    { kind: 'start fails', id: random.pick(PRIMITIVES), nodes },
    { kind: 'start fails', id: random.pick(PRIMITIVES), nodes },
    { kind: 'crash', id: random.pick(['ip', BLOCKING, 'g1', BLOCKING]) },
  ]);
}
