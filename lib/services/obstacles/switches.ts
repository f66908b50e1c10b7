/** The settings that operators switch, on the cluster, a resource or a node. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive, primitivesIn, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { targetRole } from '../../../cib/cluster/target-role.js';
import { isHeld } from '../../../cib/merge/holds.js';
import { booleanValue, isTrue } from '../../../cib/options/boolean.js';
import { clusterOptions, nodeAttributes, resourceView, sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type Edit, idOf, setMeta, startNodes } from './edits.js';
import { type Cells, type Row, row, type Scopes } from './row.js';

/** A row that also reads a configuration alone, as the plan of a file does. */
export interface Switch extends Row {
  readonly name: string;
  /** What the value does to its owner; undefined if that is nothing. */
  describe(value: string, owner: string): string | undefined;
}

const switchOf = (name: string, describe: Switch['describe'], cells: Row): Switch => ({
  ...cells,
  settings: [name],
  name,
  describe,
});

const when =
  (state: boolean, text: (owner: string) => string): Switch['describe'] =>
  (value, owner) =>
    booleanValue(value) === state ? text(owner) : undefined;

const optionSwitch = (
  name: string,
  noun: string,
  option: 'stopAll' | 'maintenanceMode',
  cells: Cells<Scopes['cluster']>,
): Switch =>
  switchOf(
    name,
    when(true, () => noun),
    row('cluster', ({ cluster }) => cluster.options[option], {
      ...cells,
      setBy: ({ cluster }) => clusterOptions(cluster.cib).definitionAt(name, { now: cluster.run.now })?.pair.id,
      excuse: () => ({ text: `${name} is set` }),
      end: () => ({
        text: `set the cluster option ${name} to false`,
        corrections: [{ kind: 'option', name, value: 'false' }],
        apply: (copy) => copy.setOption(name, 'false'),
      }),
    }),
  );

const MAINTENANCE_MODE = optionSwitch('maintenance-mode', 'maintenance mode', 'maintenanceMode', {
  kind: 'maintenance',
  text: () => 'the cluster is in maintenance mode (maintenance-mode)',
  finding: () => ({
    code: 'maintenance',
    text: 'the cluster is in maintenance mode, and recovers no resources',
    name: 'maintenance-mode',
  }),
});

const STOP_ALL = optionSwitch('stop-all-resources', 'the stop of all resources', 'stopAll', {
  kind: 'stop-all-resources',
  text: () => 'all resources are disabled (stop-all-resources)',
  label: () => ['stop-all-resources'],
});

const definitionOf = ({ originalXml, cluster }: Resource, name: string) =>
  resourceView(originalXml, cluster.cib).meta.definitionAt(name, { now: cluster.run.now });

const pairOf = (resource: Resource, name: string): Element | undefined => definitionOf(resource, name)?.pair;

const isDefault = (pair: Element | undefined): boolean => pair?.parent?.parent?.name === 'rsc_defaults';

function limitOf(resource: Resource | undefined): Role | undefined {
  const role = resource && targetRole(resource);
  return role === Role.stopped || role === Role.unpromoted ? role : undefined;
}

/** Whether only the defaults set its target-role. */
export const isLimitedByDefault = (resource: Resource): boolean =>
  limitOf(resource) !== undefined && isDefault(pairOf(resource, 'target-role'));

function limitText(resource: Resource): string {
  const limit = limitOf(resource);
  const source = [...withAncestors(resource)].findLast((each) => limitOf(each) === limit) ?? resource;
  const inherited = source === resource ? '' : `, as is that of ${source.xml.id}`;
  const role = limit === Role.stopped ? 'Stopped' : resource.meta.get('target-role');
  return `target-role of ${resource.id} is ${role}${isLimitedByDefault(resource) ? ', by rsc_defaults' : inherited}`;
}

const ROLE_NOUNS = new Map(Object.entries({ stopped: 'stop', unpromoted: 'demotion', slave: 'demotion' }));

const TARGET_ROLE = switchOf(
  'target-role',
  (value, id) =>
    ROLE_NOUNS.has(value.toLowerCase()) ? `the ${ROLE_NOUNS.get(value.toLowerCase())} of ${id}` : undefined,
  row('resource', ({ resource }) => limitOf(resource) !== undefined, {
    kind: 'target-role',
    // The id of a hold means nothing to a user.
    setBy: ({ resource }) => [pairOf(resource, 'target-role')].find((pair) => pair && !isHeld(pair))?.id,
    text: ({ resource }) => limitText(resource),
    label: ({ resource }) => isPrimitive(resource) && [limitOf(resource) === Role.stopped ? 'stop' : 'demote'],
    excuse: ({ resource }) =>
      limitOf(resource) !== limitOf(resource.parent) && {
        text: `${resource.xml.id} is ${limitOf(resource) === Role.stopped ? 'disabled' : 'demoted'}`,
        defersStart: true,
      },
    lift: (copy, { resource }) => copy.setMeta(resource, { 'target-role': 'Started' }),
    end: ({ resource }) => setMeta(idOf(resource), 'target-role', 'Started', 'start'),
  }),
);

/** The pair with which the cluster leaves a resource alone, unless the resource only shares its container's. */
function suspension(resource: Resource, name: string, normal: boolean): Element | undefined {
  const pairIn = (each: Resource | undefined): Element | undefined => {
    const { pair, value = 'default' } = (each && !each.managed && definitionOf(each, name)) || {};
    return isTrue(value) === normal || /^default$/i.test(value) ? undefined : pair;
  };
  // A guest node's connection only has a copy of its container's setting.
  const pair = resource.container?.meta.get('remote-node') === resource.id ? undefined : pairIn(resource);
  return pair === pairIn(resource.parent) ? undefined : pair;
}

function managementSwitch(
  name: string,
  normal: boolean,
  { noun, state, command }: { noun: string; state: string; command: 'manage' | 'end-maintenance' },
  cells: Cells<Scopes['resource']>,
): Switch {
  const value = String(normal);
  const resetDefault = (id: string | undefined): Edit => ({
    text: `set the default of ${name} to ${value}`,
    corrections: [{ kind: 'default', name, value }],
    apply({ cib }) {
      for (const each of sectionIn(cib, 'rsc_defaults')?.walk() ?? []) if (each.id === id) each.set('value', value);
    },
  });
  return switchOf(
    name,
    when(!normal, (id) => `the ${noun} of ${id}`),
    row('resource', ({ resource }) => !resource.managed && [{ pair: suspension(resource, name, normal) }], {
      ...cells,
      setBy: ({ resource }) => pairOf(resource, name)?.id,
      excuse: ({ resource, pair }) => pair && { text: `${resource.xml.id} is ${state}` },
      finding({ resource, pair }) {
        if (!pair) return undefined;
        const setting = `${name}=${definitionOf(resource, name)?.value} of ${isDefault(pair) ? 'rsc_defaults' : idOf(resource)}`;
        return { code: 'maintenance', text: `${setting} disables recovery`, name: setting, isShared: isDefault(pair) };
      },
      lift: (copy, { resource }) => copy.setMeta(resource, { [name]: value }),
      end: ({ resource, pair }) =>
        pair && (isDefault(pair) ? resetDefault(pair.id) : setMeta(idOf(resource), name, value, command)),
    }),
  );
}

const MAINTENANCE = managementSwitch(
  'maintenance',
  false,
  { noun: 'maintenance', state: 'in maintenance mode', command: 'end-maintenance' },
  {
    kind: 'maintenance',
    text({ cluster, resource: { id, blocked, maintenance, activeNodes } }) {
      const node = activeNodes.find((each) => each.maintenance);
      if (node) return !blocked && `${id} is active on ${node.name}, which is in maintenance`;
      return !blocked && maintenance && !cluster.options.maintenanceMode && `${id} is in maintenance`;
    },
    label: ({ resource }) => isPrimitive(resource) && resource.maintenance && ['maintenance'],
  },
);

const isUnmanaged = ({ maintenance, blocked }: Resource): boolean => !maintenance && !blocked;

const UNMANAGED = managementSwitch(
  'is-managed',
  true,
  { noun: 'unmanaged state', state: 'unmanaged', command: 'manage' },
  {
    kind: 'unmanaged',
    text: ({ cluster, resource }) =>
      isUnmanaged(resource) &&
      !resource.activeNodes.some(({ maintenance }) => maintenance) &&
      (cluster.haveFencing || !cluster.options.fencingEnabled) &&
      `${resource.id} is unmanaged (is-managed=false)`,
    // An unmanaged container starts no member, even one that is managed by its own setting.
    label: ({ resource }) =>
      isUnmanaged(resource) &&
      (isPrimitive(resource) || primitivesIn([resource]).every(({ managed }) => managed)) && ['unmanaged'],
  },
);

export const SWITCHES: readonly Switch[] = [MAINTENANCE_MODE, STOP_ALL, TARGET_ROLE, UNMANAGED, MAINTENANCE];

function attributePair({ cib, run }: Cluster, { id }: Node, name: string): Element | undefined {
  const element = sectionIn(cib, 'nodes')?.child('node', id);
  return element && nodeAttributes(element).definitionAt(name, { now: run.now })?.pair;
}

const nodeSwitch = (name: 'standby' | 'maintenance', cells: Omit<Cells<Scopes['node']>, 'kind'>): Switch =>
  switchOf(
    name,
    when(true, (node) => `the ${name} of ${node}`),
    row('node', ({ node }) => isTrue(node.attributes.get(name)), {
      ...cells,
      kind: name,
      setBy: ({ cluster, node }) => attributePair(cluster, node, name)?.id,
      state: () => `in ${name}`,
      lift: (copy, { node }) => copy.release(node, name),
    }),
  );

const STANDBY = nodeSwitch('standby', {
  excuse: ({ node }) => ({ text: `${node.name} is in standby` }),
  finding: ({ node }) => ({
    code: 'node-standby',
    text: 'is in standby mode, so it cannot take over',
    name: `standby mode of ${node.name}`,
  }),
  end: ({ node }) => ({
    text: `take ${node.name} out of standby`,
    corrections: [{ kind: 'end-standby', node: node.name }],
    apply: (copy) => copy.release(node, 'standby'),
  }),
});

/** The end of its maintenance mode would get it fenced. */
const mustRejoin = ({ kind, online, running }: Node): boolean => kind === 'cluster' && !online && running.length > 0;

const NODE_MAINTENANCE = nodeSwitch('maintenance', {
  excuse: ({ node }) => ({ text: `${node.name} is in maintenance mode`, suspends: true }),
  finding: ({ node }) => ({
    code: 'maintenance',
    text: `is in maintenance mode, ${mustRejoin(node) ? 'and has left resources running; it must rejoin before that mode ends' : 'so it cannot take over'}`,
    name: `maintenance mode of ${node.name}`,
  }),
  end({ cluster, node }) {
    if (mustRejoin(node)) return startNodes([node], false);
    const isTransient = attributePair(cluster, node, 'maintenance')?.parent?.parent?.name === 'transient_attributes';
    return {
      text: `take ${node.name} out of maintenance`,
      corrections: [{ kind: 'end-node-maintenance', node: node.name, isTransient }],
      apply: (copy) => copy.release(node, 'maintenance'),
    };
  },
});

export const NODE_SWITCHES: readonly Switch[] = [STANDBY, NODE_MAINTENANCE];
