/**
 * Some fence devices switch the same machine whichever node they are told to fence. Such a device may fence only the
 * node that the configuration gives it, and without one it counts as no device.
 */
import { parseScore } from '../number/score.js';
import { isTrue } from '../options/boolean.js';
import { isRelocation } from '../references/relocation.js';
import { type ConfiguredConstraint, constraintsIn, type ResourceView, sectionEntries } from '../view/view.js';
import type { Element } from '../xml/element.js';

type Parameters = Readonly<Record<string, string>>;

/** What an agent's metadata says about its targets. */
export interface TargetTraits {
  /** It has `port_as_ip`, without which it ignores the target and switches the machine at its address. */
  readonly isAddressed: boolean;
  readonly hasList: boolean;
}

/** The scheduler and predictions read no metadata, so they know only these agents of fence-agents 4.12. */
const ADDRESSED_AGENTS = /^fence_(?:alom|amt|i?drac|ilo[2-5]?(?:_ssh)?|ilo_mp|imm|ipmilan(?:plus)?|redfish|rs[ab])$/;

export const assumedTraits = (agent: string): TargetTraits => ({
  isAddressed: ADDRESSED_AGENTS.test(agent),
  hasList: false,
});

const isFixed = (value: string | undefined): value is string => !/^(?:dynamic)?$/i.test(value ?? '');

/** The agent gets this value instead of the target's name. */
export const fixedPort = (parameters: Parameters): string | undefined =>
  [parameters['plug'], parameters['port']].find(isFixed);

export function selectsTarget(agent: string, parameters: Parameters, isAddressed: boolean): boolean {
  const argument = parameters['pcmk_host_argument'] ?? 'plug';
  // The plugins of cluster-glue get their target as an argument.
  if (!agent.startsWith('fence_') || !(/^(?:plug|port|none)$/i.test(argument) || isFixed(parameters[argument])))
    return true;
  return fixedPort(parameters) === undefined && (!isAddressed || isTrue(parameters['port_as_ip']));
}

export const hasHostList = (parameters: Parameters): boolean =>
  ['pcmk_host_list', 'pcmk_host_map'].some((name) => (parameters[name] ?? '').trim() !== '');

const parametersOf = (device: ResourceView): Parameters => Object.fromEntries(device.parameters.values());
const nodesIn = (cib: Element): Element[] => sectionEntries(cib, 'nodes', 'node');

const isInLevel = (cib: Element, { id }: ResourceView): boolean =>
  sectionEntries(cib, 'fencing-topology').some((level) => level.get('devices')?.split(',').includes(id));

function namesNode(cib: Element, device: ResourceView): boolean {
  const port = fixedPort(parametersOf(device))?.toLowerCase();
  return port !== undefined && nodesIn(cib).some((node) => node.get('uname')?.toLowerCase() === port);
}

/** The node that a constraint forbids at all times. The ban of a move says nothing about the device's wiring. */
function bannedNode({ element, node, score, rules: [rule, ...others] }: ConfiguredConstraint): string | undefined {
  if (isRelocation(element) || parseScore((rule ? rule.get('score') : score) ?? '0') !== -1_000_000) return undefined;
  if (!rule) return node;
  const [test, ...more] = rule.elements();
  const isPlain = others.length + more.length === 0 && test?.get('attribute') === '#uname';
  return isPlain && test.get('operation') === 'eq' ? test.get('value') : undefined;
}

/** With two nodes, a device that one of them must not use is the one that fences it, unless a level or port says more. */
export function targetByBan(cib: Element, device: ResourceView): string | undefined {
  const members = nodesIn(cib).filter((node) => node.get('type') !== 'remote');
  if (members.length !== 2 || isInLevel(cib, device) || namesNode(cib, device)) return undefined;
  const banned = constraintsIn(cib, 'location')
    .filter(({ dependent }) => dependent.id === device.id || dependent.id === device.top.id)
    .map((constraint) => bannedNode(constraint)?.toLowerCase());
  const [target, other] = members
    .flatMap((node) => node.get('uname') ?? [])
    .filter((name) => banned.includes(name.toLowerCase()));
  return other === undefined ? target : undefined;
}

/** Whether the configuration gives a device no target. That matters only if it cannot select one. */
export const isUnassigned = (cib: Element, device: ResourceView): boolean =>
  !['pcmk_host_list', 'pcmk_host_map'].some((name) =>
    device.parameters.definitions(name).some(({ value }) => value.trim() !== ''),
  ) &&
  !isInLevel(cib, device) &&
  !namesNode(cib, device) &&
  targetByBan(cib, device) === undefined;

export function lacksTarget(cib: Element, device: ResourceView, traits?: TargetTraits): boolean {
  const agent = device.agent?.type ?? '';
  const { isAddressed, hasList } = traits ?? assumedTraits(agent);
  const parameters = parametersOf(device);
  if (selectsTarget(agent, parameters, isAddressed)) return false;
  const check = parameters['pcmk_host_check']?.toLowerCase() ?? (hasList ? 'dynamic-list' : 'none');
  // The answer to `list` names all ports, and not only the fixed one.
  return !(check === 'dynamic-list' && fixedPort(parameters) === undefined) && isUnassigned(cib, device);
}

export const missingTargetText = (id: string): string =>
  `${id} switches one machine whichever node is to be fenced, so it fences no node until it has a target`;

export const missingTargetFix = (id: string): string => `crm resource param ${id} set pcmk_host_list NODE`;
