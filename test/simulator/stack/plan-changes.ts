/** Random clusters of a usual shape, and changes of them, for `plans.ts` and `consent.ts`. */
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import { meta, pairs, primitive } from '../../harness/cib.js';
import type { Random } from '../random.js';
import type { Site } from './site.js';

export interface Change {
  readonly name: string;
  /** The primitive that it deletes or renames. */
  readonly removes?: string;
  edit(configuration: Element): void;
}

export const NODES = ['node1', 'node2', 'node3'];
export const GROUPS = ['g', 'h', 'k'];
const REFERENCES = ['id', 'rsc', 'with-rsc', 'first', 'then'];

const SCORES: Readonly<Record<string, string | undefined>> = {
  start: '5',
  demote: '5',
  promote: '10',
  stop: undefined,
};

/** The database's agent sets its promotion score after each action. */
export function letDatabaseSetScores(site: Site): void {
  site.reality.onEnd((node, { resource, action }) => {
    if (!resource.startsWith('db') || !(action in SCORES)) return;
    const machine = site.machineOf(node);
    void machine
      ?.connect(machine.system, 'attributes', 'crm_attribute')
      .then((connection) =>
        attributesOver(connection).update([{ name: `master-${resource}`, value: SCORES[action], node }]),
      );
  });
}

const find = (configuration: Element, id: string): Element | undefined =>
  [...configuration.walk()].find((each) => each.id === id);
export const order = (first: string, then: string, more = ''): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" ${more}/>`;
export const colocation = (id: string, other: string, more = ''): string =>
  `<rsc_colocation id="${id}-with-${other}" rsc="${id}" with-rsc="${other}" score="INFINITY" ${more}/>`;
export const location = (id: string, resource: string, node: string, score: string, more = ''): string =>
  `<rsc_location id="${id}" rsc="${resource}" node="${node}" score="${score}" ${more}/>`;

/** A database with its address, a cloned store, and groups that depend on them. */
export function drawCluster(random: Random): Change {
  const maybe = (chance: number, xml: string): string => (random.chance(chance) ? xml : '');
  const resources = [
    primitive('ip'),
    `<clone id="dbs">${meta('dbs', { promotable: 'true', interleave: 'true' })}${primitive('db')}</clone>`,
    `<clone id="stores">${meta('stores', { interleave: 'true' })}${primitive('store')}</clone>`,
    ...GROUPS.map(
      (id) =>
        `<group id="${id}">${primitive(`${id}0`)}${primitive(`${id}1`)}${maybe(0.5, primitive(`${id}2`))}</group>`,
    ),
  ];
  const constraints = [
    colocation('ip', 'dbs', 'with-rsc-role="Promoted"'),
    order('dbs', 'ip', 'first-action="promote" then-action="start"'),
    maybe(0.3, order('stores', 'dbs')),
    ...GROUPS.flatMap((id) => [
      maybe(0.6, location(`${id}-home`, id, random.pick(NODES), random.pick(['50', '50', '500']))),
      maybe(0.5, order('ip', id)),
      maybe(0.4, order('stores', id) + colocation(id, 'stores')),
    ]),
  ];
  return {
    name: 'create',
    edit(configuration) {
      for (const [name, parts] of Object.entries({ resources, constraints })) {
        configuration.child(name)?.remove();
        configuration.append(parseXml(`<${name}>${parts.join('')}</${name}>`));
      }
    },
  };
}

export const located = (id: string, node: string, score: string, more = ''): Change => ({
  name: `location ${id} ${score}: ${node} ${more}`,
  edit(configuration) {
    if (find(configuration, id))
      configuration.child('constraints')?.append(parseXml(location(`cli-${id}`, id, node, score, more)));
  },
});

export const unlocated: Change = {
  name: 'clear',
  edit(configuration) {
    for (const each of configuration.child('constraints')?.elements() ?? [])
      if (each.id?.startsWith('cli-')) each.remove();
  },
};

const withSetting = (id: string, block: string, name: string, value: string): Change => ({
  name: `set ${id}.${name} ${value}`,
  edit(configuration) {
    const owner = find(configuration, id);
    for (const set of owner?.elements(block) ?? []) if (set.id?.startsWith('set-')) set.remove();
    owner?.append(parseXml(pairs(block, `set-${id}`, { [name]: value })));
  },
});

export const withParameter = (id: string, random: Random): Change =>
  withSetting(id, 'instance_attributes', 'state', String(random.below(1e9)));

function remove(configuration: Element, id: string): void {
  const parent = find(configuration, id)?.parent;
  for (const each of [...configuration.walk()]) if (REFERENCES.some((name) => each.get(name) === id)) each.remove();
  if (parent?.id && !parent.child('primitive')) remove(configuration, parent.id);
}

function rename(configuration: Element, id: string): void {
  for (const each of configuration.walk())
    for (const name of REFERENCES) if (each.get(name) === id) each.set(name, `${id}x`);
}

/**
 * A change, and the one that ends it if it is temporary.
 * @param id an active primitive
 */
export function drawChanges(random: Random, id: string): Change[] {
  const node = random.pick(NODES);
  const service = random.pick([...GROUPS, 'dbs', 'stores']);
  return random.pick<Change[]>([
    ['on', 'off'].map((value) => withSetting(node.slice(-1), 'instance_attributes', 'standby', value)),
    ['Stopped', 'Started'].map((role) => withSetting(service, 'meta_attributes', 'target-role', role)),
    [located('dbs', node, 'INFINITY', 'role="Promoted"'), unlocated],
    [located(service, node, '-INFINITY'), unlocated],
    [withParameter(id, random)],
    [{ name: `rename ${id}`, removes: id, edit: (configuration) => rename(configuration, id) }],
    [{ name: `delete ${id}`, removes: id, edit: (configuration) => remove(configuration, id) }],
  ]);
}
