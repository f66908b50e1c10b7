/** The settings in effect for a resource or node, each with its origin. */

import { bundleOf, cloneOf, isClone } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { CANNOT_RECUR } from '../../cib/cluster/operations/key.js';
import type { AdvisedTimeouts } from '../../cib/document/advised-timeouts.js';
import { isTrue } from '../../cib/options/boolean.js';
import { maskedValue } from '../../cib/options/secrets.js';
import {
  type Definition,
  type Moment,
  nodeAttributes,
  type ResourceView,
  type Settings,
  settingsOf,
} from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { raisedTimeouts } from '../../lib/agents/raised-timeouts.js';
import type { ValueOf } from '../../lib/shape/shape.js';
import type { SETTING } from './shape.js';

export type EffectiveSetting = ValueOf<typeof SETTING>;

export interface Reading extends Moment {
  readonly secret: RegExp | undefined;
  /** The timeouts that a primitive's agent advises, if the cluster applies them. */
  readonly advice?: AdvisedTimeouts | undefined;
}

const INNER_ELEMENTS = new Set(['nvpair', 'op', 'operations', 'instance_attributes', 'meta_attributes', 'utilization']);

function originOf({ pair }: Definition, subject: Element): Pick<EffectiveSetting, 'origin' | 'from'> {
  let owner = pair;
  while (owner.parent && INNER_ELEMENTS.has(owner.name)) owner = owner.parent;
  const { name, id } = owner;
  if (owner === subject) return { origin: 'own' };
  if (name === 'transient_attributes') return { origin: 'transient' };
  if (name === 'rsc_defaults' || name === 'op_defaults') return { origin: 'default', from: name };
  if (name === 'template' || name === 'group' || name === 'clone' || name === 'bundle')
    return { origin: name, from: id };
  return { origin: name === 'master' ? 'clone' : 'reference', from: owner.get('uname') ?? id };
}

const effective = (section: string, settings: Settings, subject: Element, reading: Reading): EffectiveSetting[] =>
  settings.names().flatMap((name) => {
    const current = settings.definitionAt(name, reading);
    const definition = current ?? settings.definitions(name)[0];
    if (!definition) return [];
    return {
      section,
      name,
      value: current ? maskedValue(name, current.value, reading.secret) : null,
      ...originOf(definition, subject),
      rule: definition.rule?.id ?? definition.rule?.get('id-ref'),
      varies: settings.get(name).kind === 'conditional',
    };
  });

/** Every primitive has these, so defaults apply to them even if they are not configured. */
const BASIC_ACTIONS = ['start', 'stop'];

function operationSettings(view: ResourceView, reading: Reading): EffectiveSetting[] {
  const { element } = view;
  const operations = view.operations.filter(({ name, intervalMs }) => intervalMs === 0 || !CANNOT_RECUR.test(name));
  const raised = raisedTimeouts(view, reading.advice, (settings) => settings.definitionAt('timeout', reading)?.value);
  const metaOf = (section: string, name: string, intervalMs = 0, op?: Element): EffectiveSetting[] => {
    const settings = effective(section, view.operationMeta(name, intervalMs), element, reading);
    const advisedMs = raised.find((each) => each.name === name && each.element === op)?.advisedMs;
    if (advisedMs === undefined) return settings;
    const advised = {
      section,
      name: 'timeout',
      value: `${advisedMs / 1000}s`,
      origin: 'agent',
      varies: false,
    } as const;
    return [...settings.filter((each) => each.name !== 'timeout'), advised];
  };
  const configured = operations.flatMap(({ name, intervalMs, role, element: op }) => {
    const isAmbiguous = operations.some((each) => each.element !== op && each.name === name && each.role === role);
    const section = ['op', name, role, isAmbiguous && op.get('interval')].filter(Boolean).join(' ');
    const implied = intervalMs > 0 ? ['name', 'role'] : ['name', 'role', 'interval'];
    const parameters = effective(section, settingsOf(op, 'instance_attributes'), element, reading);
    return [...metaOf(section, name, intervalMs, op), ...parameters].filter((each) => !implied.includes(each.name));
  });
  const others = [...new Set([...BASIC_ACTIONS, ...raised.map(({ name }) => name)])].filter(
    (action) => !operations.some(({ name }) => name === action),
  );
  return [...configured, ...others.flatMap((name) => metaOf(`op ${name}`, name))];
}

export const resourceSettings = (view: ResourceView, reading: Reading): EffectiveSetting[] => [
  ...effective('params', view.parameters, view.element, reading),
  // The scheduler reads these for no particular node.
  ...effective('meta', view.meta, view.element, { ...reading, nodeAttributes: undefined }),
  ...effective('utilization', view.local('utilization'), view.element, { ...reading, nodeAttributes: undefined }),
  ...(view.isPrimitive ? operationSettings(view, reading) : []),
];

/** The clone options that the scheduler limits, or takes from the clone or bundle instead. */
function cloneOptions(resource: Resource): Map<string, number | boolean> {
  const inner = bundleOf(resource)?.child ?? resource;
  const clone = inner && (isClone(inner) ? inner : cloneOf(inner));
  if (!clone) return new Map();
  return new Map<string, number | boolean>([
    ['clone-max', clone.cloneMax],
    ['clone-node-max', clone.cloneNodeMax],
    ['promoted-max', clone.promotedMax],
    ['master-max', clone.promotedMax],
    ['promoted-node-max', clone.promotedNodeMax],
    ['master-node-max', clone.promotedNodeMax],
    ['promotable', clone.promotable],
    ['globally-unique', clone.unique],
  ]);
}

/** Replaces the meta attributes that the scheduler overrides by the values that it uses. */
export function withOverrides(
  settings: readonly EffectiveSetting[],
  resource: Resource | undefined,
): EffectiveSetting[] {
  const options = resource && cloneOptions(resource);
  return settings.map((setting) => {
    const { section, name, value } = setting;
    const used = section === 'meta' ? options?.get(name) : undefined;
    if (used === undefined || value === null || used === (typeof used === 'number' ? Number(value) : isTrue(value)))
      return setting;
    return { section, name, value: String(used), origin: 'scheduler', varies: false };
  });
}

export const nodeSettings = (node: Element, reading: Reading): EffectiveSetting[] => [
  ...effective('attributes', nodeAttributes(node), node, reading),
  ...effective('utilization', settingsOf(node, 'utilization'), node, reading),
];
