/** Commands that are aimed at resources. */
import type { Command } from '../run/command.js';
import { AGENT } from './base.js';
import type { Context, Edit } from './context.js';

/** Change attributes of the element that an XPath expression finds, as `cibadmin --modify` does by its id. */
export const modify = (element: string, xpath: string, attributes: string): Command => ({
  line: `cibadmin --modify --xml-text <${element}\tid="{{${xpath}}}"\t${attributes.replaceAll(' ', '\t')}/>`,
});

export const remove = (xpath: string): string => `cibadmin --delete --xpath ${xpath}`;

export const byId = ({ target }: Context): string => `//${target.name}[@id='${target.id}']`;

const parameter = (c: Context): string => c.word('one two three');
const metaName = (c: Context): string => c.word('priority resource-stickiness migration-threshold');

function operation(c: Context): { name: string; interval: string; xpath: string } {
  const op = c.pick(c.inside('op'));
  const name = op.get('name') as string;
  const interval = op.get('interval') as string;
  return { name, interval, xpath: `${byId(c)}//op[@name='${name}'][@interval='${interval}']` };
}

function conditionalSet(c: Context): string {
  const expression = c.pick(c.inside('expression'));
  const test = `[@attribute='${expression.get('attribute')}'][@value='${expression.get('value')}']`;
  return `${byId(c)}/*[rule/expression${test}]`;
}

const META: readonly Edit[] = [
  (c) => `crm resource meta ${c.id} set ${metaName(c)} ${c.number()}`,
  (c) => `crm resource meta ${c.id} delete ${metaName(c)}`,
  (c) => `crm resource ${c.word('stop start unmanage')} ${c.id}`,
  (c) => `pcs resource meta ${c.id} ${metaName(c)}=${c.number()}`,
  (c) => `pcs resource ${c.word('disable enable')} ${c.id}`,
  (c) => `crm_resource -r ${c.id} --meta -p ${metaName(c)} -v ${c.number()} --force`,
  (c) => ({
    line: 'cibadmin --modify --xml-pipe',
    input: `<${c.target.name} id="${c.id}" description="text${c.number()}"/>`,
  }),
];

const REFERENCES: readonly Edit[] = [
  (c) => `crm configure location ${c.fresh('l')} ${c.id} ${c.word('100 -inf')}: ${c.node()}`,
  (c) => `crm configure order ${c.fresh('o')} Mandatory: ${c.id} ${c.resource()}`,
  (c) => `crm configure colocation ${c.fresh('k')} inf: ${c.id} ${c.resource()} ${c.loose()}`,
  (c) => `crm configure tag ${c.fresh('y')} ${c.id} ${c.resource()}`,
  (c) => `crm configure role ${c.fresh('r')} write ref:${c.id}`,
  (c) => `pcs constraint location ${c.id} ${c.word('prefers avoids')} ${c.node()}`,
  (c) => `pcs constraint order ${c.resource()} then ${c.id}`,
  (c) => `pcs constraint colocation add ${c.id} with ${c.resource()}`,
  (c) => `pcs constraint ticket add site1 ${c.id}`,
  (c) => `crm_resource -r ${c.id} --ban -N ${c.node()}`,
];

const DELETE: Edit = (c) => `pcs resource delete ${c.id} --force`;

const PARAMETERS: readonly Edit[] = [
  (c) => `crm resource param ${c.id} set ${parameter(c)} ${c.number()}`,
  (c) => `crm resource param ${c.id} delete ${parameter(c)}`,
  (c) => `crm resource utilization ${c.id} set cpu ${c.number()}`,
  (c) => `crm configure set ${c.id}.${c.word('one two')} ${c.number()}`,
  (c) => `pcs resource update ${c.id} ${parameter(c)}=${c.word('1 2 3 ')} --force`,
  (c) => `crm_resource -r ${c.id} -p ${parameter(c)} -v ${c.number()}`,
];

const SETS: readonly Edit[] = [
  (c) => modify('nvpair', `${conditionalSet(c)}/nvpair`, `value="${c.number()}"`),
  (c) => modify('expression', `${conditionalSet(c)}/rule/expression`, `operation="${c.word('ne gt')}"`),
  (c) => remove(conditionalSet(c)),
  (c) => {
    const id = `set-${c.random.below(1e6)}`;
    const name = metaName(c);
    const set = `<meta_attributes id="${id}"><nvpair id="${id}-1" name="${name}" value="${c.number()}"/></meta_attributes>`;
    // It names a set, although the user means the setting.
    return {
      line: 'cibadmin --modify --xml-pipe',
      input: `<primitive id="${c.id}">${set}</primitive>`,
      replaces: true,
    };
  },
];

const OPERATIONS: readonly Edit[] = [
  (c) => `crm configure monitor ${c.id} ${c.word('10 30s 60s 1m')}:${c.time()}`,
  (c) => `pcs resource op add ${c.id} ${c.word('start stop')} timeout=${c.time()}`,
  (c) => `pcs resource op add ${c.id} monitor interval=${c.word('30s 60s')} timeout=${c.time()} --force`,
  (c) => ({ line: `pcs resource update ${c.id} op monitor interval=10s timeout=${c.time()} --force`, replaces: true }),
  (c) => `pcs resource op remove {{${operation(c).xpath}}}`,
  (c) => modify('op', operation(c).xpath, c.word(`timeout="${c.time()}" on-fail="restart" interval="15s"`)),
  (c) => {
    const { name, interval } = operation(c);
    return `crm configure set ${c.id}.${name}.${interval}.${c.pick([`timeout ${c.time()}`, `interval ${c.word('5s 10s 20s')}`])}`;
  },
];

const created = (c: Context, then = ''): string => {
  const id = c.fresh('p');
  return `pcs resource create ${id} ${AGENT} state=${id} one=${c.word('1 1 2')}${then} --no-default-ops --force`;
};

export const intoNewGroup = (c: Context): string =>
  `crm configure group ${c.fresh('g')} ${c.id}${c.pick(['', '', ` ${c.loose()}`])}`;

const CONTAINERS: readonly Edit[] = [
  (c) => `crm configure clone ${c.fresh('c')} ${c.id}`,
  (c) => `crm configure modgroup ${c.other('group')} add ${c.id}`,
  (c) => `pcs resource group add ${c.fresh('g')} ${c.id}`,
  (c) => `pcs resource clone ${c.id} ${c.fresh('c')} --force`,
  (c) => created(c),
];

const memberOf = (c: Context): string => c.pick(c.inside('primitive')).id as string;

const MEMBERS: readonly Edit[] = [
  (c) => `crm configure modgroup ${c.id} add ${c.loose()}`,
  (c) => `crm configure modgroup ${c.id} add ${c.loose()} ${c.word('before after')} ${memberOf(c)}`,
  (c) => `crm configure modgroup ${c.id} remove ${memberOf(c)}`,
  (c) => `crm configure delete ${memberOf(c)}`,
  (c) => `pcs resource group add ${c.id} ${c.other('primitive')} --${c.word('before after')} ${memberOf(c)}`,
  (c) => `pcs resource group add ${c.id} ${memberOf(c)} --${c.word('before after')} ${memberOf(c)}`,
  (c) => `pcs resource group remove ${c.id} ${memberOf(c)}`,
  (c) => created(c, ` --group ${c.id}`),
];

function mapping(c: Context, name: string, attribute: string): string {
  return `${byId(c)}//${name}[@${attribute}='${c.pick(c.inside(name)).get(attribute)}']`;
}

const update = (c: Context, words: string): string => `pcs resource bundle update ${c.id} ${words}`;

const BUNDLE: readonly Edit[] = [
  (c) => update(c, `container ${c.word(`replicas=${c.number()} image=two image=three`)}`),
  (c) => update(c, `network ${c.word('control-port=3122 host-netmask=24')}`),
  (c) => update(c, `port-map add port=8${c.number()}`),
  (c) => update(c, `port-map remove {{${mapping(c, 'port-mapping', 'port')}}}`),
  (c) => update(c, `storage-map add source-dir=/from${c.number()} target-dir=/to${c.number()}`),
  (c) => update(c, `storage-map remove {{${mapping(c, 'storage-mapping', 'target-dir')}}}`),
  (c) => modify('port-mapping', mapping(c, 'port-mapping', 'port'), `internal-port="9${c.number()}"`),
  (c) => modify('storage-mapping', mapping(c, 'storage-mapping', 'target-dir'), `options="${c.word('ro rw')}"`),
];

const CLONE: readonly Edit[] = [
  ...META,
  ...REFERENCES,
  DELETE,
  (c) => `pcs resource unclone ${c.id}`,
  (c) => `crm resource meta ${c.id} set clone-max ${c.number()}`,
];

/** By the name of the target's element. */
export const RESOURCE_EDITS: Readonly<Record<string, readonly Edit[]>> = {
  primitive: [...META, ...REFERENCES, ...PARAMETERS, ...SETS, ...OPERATIONS, ...OPERATIONS, ...CONTAINERS, DELETE],
  template: [
    ...OPERATIONS.slice(-2),
    (c) => `crm configure set ${c.id}.${c.word('one two')} ${c.number()}`,
    (c) => `crm configure primitive ${c.fresh('p')} @${c.id} params two=${c.number()}`,
  ],
  group: [
    ...META,
    ...REFERENCES.slice(0, 6),
    ...MEMBERS,
    ...MEMBERS,
    DELETE,
    (c) => `pcs resource ungroup ${c.id}`,
    (c) => `crm configure clone ${c.fresh('c')} ${c.id}`,
  ],
  clone: CLONE,
  master: CLONE,
  bundle: [...BUNDLE, ...BUNDLE, ...META.slice(0, 4), ...REFERENCES.slice(0, 2), DELETE],
};
