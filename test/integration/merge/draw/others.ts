/** Commands that are aimed at objects other than resources. */
import type { Context, Edit } from './context.js';
import { byId, modify, remove } from './resources.js';

const set = (c: Context, attribute: string, value: string) => modify(c.target.name, byId(c), `${attribute}="${value}"`);

const memberOf = (c: Context, name: string): string => c.pick(c.inside(name)).id as string;

const resourceSet = (c: Context): string =>
  `${byId(c)}/resource_set[resource_ref/@id='${memberOf(c, 'resource_ref')}']`;

const expression = (c: Context): string =>
  `${byId(c)}//expression[@attribute='${c.pick(c.inside('expression')).get('attribute')}']`;

const CONSTRAINT: readonly Edit[] = [
  (c) => `pcs constraint delete ${c.id}`,
  (c) => `crm configure delete ${memberOf(c, 'resource_ref')}`,
  (c) => modify('resource_set', resourceSet(c), `${c.word('sequential require-all')}="${c.word('true false')}"`),
  (c) => remove(`${byId(c)}//resource_ref[@id='${memberOf(c, 'resource_ref')}']`),
];

const LOCATION: readonly Edit[] = [
  (c) => set(c, 'score', c.score()),
  (c) => set(c, 'node', c.node()),
  (c) => set(c, 'rsc', c.resource()),
  (c) => set(c, 'resource-discovery', c.word('never exclusive')),
  (c) => modify('rule', `${byId(c)}/rule`, c.word(`score="${c.score()}" boolean-op="and" boolean-op="or"`)),
  (c) => modify('expression', expression(c), `value="${c.number()}"`),
  (c) => remove(expression(c)),
];

const attribute = (c: Context): string => c.word('rack site room');

const NODE: readonly Edit[] = [
  (c) => `crm node attribute ${c.id} set ${attribute(c)} ${c.number()}`,
  (c) => `crm node attribute ${c.id} delete ${attribute(c)}`,
  (c) => `crm node utilization ${c.id} set cpu ${c.number()}`,
  (c) => `crm node ${c.word('standby online')} ${c.id}`,
  (c) => `crm configure node ${c.id} attributes ${attribute(c)}=${c.number()}`,
  (c) => `crm configure node 3: n3 attributes rack=${c.number()}`,
  (c) => `crm_attribute --node ${c.id} --name standby --update ${c.word('true false')}`,
  (c) => `pcs node attribute ${c.id} ${attribute(c)}=${c.number()}`,
  (c) => `pcs node ${c.word('standby unstandby')} ${c.id}`,
  (c) => `crm_attribute --node ${c.id} --name ${attribute(c)} --update ${c.number()}`,
];

/**
 * @param statement in crm syntax
 * @param pcs the command that sets a value
 */
function options(section: string, statement: string, pcs: string, names: string): Edit[] {
  return [
    (c) => `crm configure ${statement} ${c.word(names)}=${c.number()}`,
    (c) => `crm configure ${statement} s${statement[0]}: ${c.word(names)}=${c.number()}`,
    (c) => `pcs ${pcs} ${c.word(names)}=${c.word('1 2 3 ')}`,
    (c) => `crm_attribute --type ${section} --node n1 --name ${c.word(names)} --update ${c.number()}`,
    (c) => `crm_attribute --type ${section} --node n1 --name ${c.word(names)} --delete`,
  ];
}

const TAG: readonly Edit[] = [
  (c) => `pcs tag update ${c.id} add ${c.resource()}`,
  (c) => `pcs tag update ${c.id} add ${c.resource()} --before ${memberOf(c, 'obj_ref')}`,
  (c) => `pcs tag update ${c.id} remove ${memberOf(c, 'obj_ref')}`,
  (c) => `pcs tag delete ${c.id}`,
  (c) => `crm configure location ${c.fresh('l')} ${c.id} 100: ${c.node()}`,
];

const level = (c: Context): string => `//fencing-level[@target='${c.node()}'][@index='${c.word('1 2')}']`;

const LEVELS: readonly Edit[] = [
  (c) => `pcs stonith level add ${c.number()} ${c.node()} ${c.device()} --force`,
  (c) => `pcs stonith level remove ${c.word('1 2')} target ${c.node()}`,
  (c) => `pcs stonith delete ${c.device()} --force`,
  (c) => modify('fencing-level', level(c), c.word(`devices="${c.device()}" index="3"`)),
];

const recipient = (c: Context): string =>
  `{{${byId(c)}/recipient[@value='${c.pick(c.inside('recipient')).get('value')}']}}`;

const ALERT: readonly Edit[] = [
  (c) => `pcs alert update ${c.id} ${c.word('path=/bin/two path=/bin/three description=text')}`,
  (c) => `pcs alert update ${c.id} meta timeout=${c.time()}`,
  (c) => `pcs alert update ${c.id} options ${c.word('one two')}=${c.number()}`,
  (c) => `pcs alert recipient add ${c.id} value=/to${c.word('3 4')}`,
  (c) => `pcs alert recipient update ${recipient(c)} meta timeout=${c.time()}`,
  (c) => `pcs alert recipient update ${recipient(c)} options one=${c.number()}`,
  (c) => `pcs alert recipient update ${recipient(c)} value=/to${c.word('3 4')}`,
  (c) => `pcs alert recipient remove ${recipient(c)}`,
  (c) => `pcs alert create path=/bin/one id=${c.fresh('a')}`,
];

export const access = (c: Context): string => c.word('read write deny');

export const xpathOf = (c: Context): string => c.word('/cib //nodes //resources //constraints');

function permission(c: Context): string {
  const tests = c.pick(c.inside('acl_permission')).attributes();
  return `${byId(c)}/*${tests.map(([name, value]) => (name === 'id' ? '' : `[@${name}='${value}']`)).join('')}`;
}

const ROLE: readonly Edit[] = [
  (c) => `pcs acl permission add ${c.id} ${access(c)} xpath ${xpathOf(c)}`,
  (c) => `pcs acl permission add ${c.id} ${access(c)} id ${c.resource()}`,
  (c) => `pcs acl permission delete {{${permission(c)}}}`,
  (c) => modify('acl_permission', permission(c), `kind="${access(c)}"`),
  (c) => set(c, 'description', `text${c.number()}`),
  (c) => `pcs acl role delete ${c.id}`,
  (c) => `pcs acl user create ${c.fresh('u')} ${c.id}`,
  (c) => `crm configure acl_group ${c.fresh('v')} ${c.id}`,
];

const principal = (kind: string): Edit[] => [
  (c) => `pcs acl role assign ${c.other('acl_role')} to ${kind} ${c.id}`,
  (c) => `pcs acl role unassign ${memberOf(c, 'role')} from ${kind} ${c.id}`,
  (c) => `pcs acl ${kind} delete ${c.id}`,
];

/** By the name of the target's element. */
export const OTHER_EDITS: Readonly<Record<string, readonly Edit[]>> = {
  node: NODE,
  crm_config: options('crm_config', 'property', 'property set', 'batch-limit migration-limit node-action-limit'),
  rsc_defaults: options('rsc_defaults', 'rsc_defaults', 'resource defaults update', 'priority resource-stickiness'),
  op_defaults: options('op_defaults', 'op_defaults', 'resource op defaults update', 'timeout start-delay'),
  rsc_location: [...CONSTRAINT, ...LOCATION],
  rsc_colocation: [
    ...CONSTRAINT,
    (c) => set(c, 'score', c.score()),
    (c) => set(c, c.word('rsc with-rsc'), c.resource()),
  ],
  rsc_order: [
    ...CONSTRAINT,
    (c) => set(c, 'kind', c.word('Mandatory Optional Serialize')),
    (c) => set(c, c.word('first then'), c.resource()),
    (c) => set(c, c.word('first-action then-action'), c.word('start stop')),
  ],
  rsc_ticket: [
    ...CONSTRAINT,
    (c) => set(c, 'loss-policy', c.word('stop fence freeze')),
    (c) => set(c, 'ticket', `site${c.number()}`),
    (c) => set(c, 'rsc', c.resource()),
  ],
  tag: TAG,
  'fencing-topology': LEVELS,
  alert: ALERT,
  acl_role: ROLE,
  acl_target: principal('user'),
  acl_group: principal('group'),
};
