import { heldOutText } from '../../cib/cluster/held-nodes.js';
import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { failedRollbacksIn, type Trial } from '../../cib/document/trial.js';
import { isTrue } from '../../cib/options/boolean.js';
import { maskedValue } from '../../cib/options/secrets.js';
import { clusterOptions, optionValue, sectionEntries, sectionIn, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { FencingAction } from '../../lib/clients/fencer/fencer.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { attributeTest, levelsIn } from '../../lib/fencing/configuration.js';
import { makeDevice, mayTarget, UNKNOWN_AGENT } from '../../lib/fencing/device.js';
import { Topology } from '../../lib/fencing/topology.js';
import { nodesOutOfSight } from '../../lib/services/account.js';
import { connectivityText, shownAttributes } from '../../lib/status/attributes.js';
import { fencingText, laterSuccess } from '../../lib/status/fencing-history.js';
import { healthOf, stateText } from '../../lib/status/node-state.js';
import { shownTickets } from '../../lib/status/tickets.js';
import { constraintViews } from './constraints.js';
import { failureViews, maskOfSecrets } from './failures.js';
import { recentEvents } from './recent.js';
import { rowsOf } from './resources.js';
import { serviceViews } from './services.js';
import type { AccessView, ClusterView, FencingView, LevelView, NodeState, NodeView, Pair, Summary } from './view.js';

/** Older fencing actions are in the logs. */
const MAX_FENCING_ACTIONS = 50;

/** A service that starts later than this after a fencing does not count as recovering from it. */
const RECOVERY_MS = 2 * 60_000;

interface ViewOptions {
  readonly trial?: Trial | undefined;
  /** When the cluster was last seen with nothing left to do. Any earlier fencing has been recovered from. */
  readonly idleAt?: number;
  /** The transition of the same CIB, with a trace of the scores. */
  readonly scheduled?: Cluster | undefined;
}

/**
 * @param cluster with its constraints unpacked
 * @param history newest first
 */
export function viewOf(
  cluster: PresentCluster,
  history: readonly FencingAction[],
  { trial, scheduled, idleAt = 0 }: ViewOptions = {},
): ClusterView {
  const secret = configuredSecrets();
  const hide = maskOfSecrets(cluster, secret);
  const failures = failureViews(cluster, hide);
  const fencing = history.slice(0, MAX_FENCING_ACTIONS).map((action) => fencingView(action, history));
  const fenced = fencing.filter(
    ({ state, action, time = 0 }) =>
      state === 'success' && action !== 'on' && time > Math.max(idleAt, cluster.run.now - RECOVERY_MS),
  );
  const unseen = nodesOutOfSight(cluster);
  const devicesFor = fenceDevicesIn(cluster);
  return {
    summary: [
      {
        ...summaryOf(cluster, secret),
        ...(unseen.length > 0 && { unseen }),
        fenced: [...new Set(fenced.map(({ target }) => target))],
      },
    ],
    nodes: cluster.nodes
      .map((node) => ({
        ...nodeView(cluster, node, secret),
        ...(node.kind !== 'guest' && { fenceDevices: devicesFor(node) }),
        ...(cluster.options.fencingAction === 'off' && { isFencedOff: true }),
      }))
      .sort((a, b) => a.id.localeCompare(b.id, 'en', NUMERIC)),
    services: serviceViews({ cluster, scheduled, failures, hide }),
    resources: rowsOf(cluster),
    failures,
    constraints: constraintViews(cluster.cib),
    fencing,
    events: recentEvents(cluster, failures, fencing),
    tickets: shownTickets(cluster).map(({ id, granted, standby }) => ({
      id,
      state: granted ? (standby ? 'standby' : 'granted') : 'revoked',
    })),
    trials: trial ? [{ id: trial.revision, user: trial.user, deadline: trial.deadline }] : [],
    failedRollbacks: failedRollbacksIn(cluster.cib),
  };
}

const NUMERIC = { numeric: true } as const;

function summaryOf({ cib, options, dc, quorate, haveFencing, run }: Cluster, secret: RegExp): Summary {
  return {
    id: 'cluster',
    name: options.text.get('cluster-name') ?? '',
    ...(dc && { dc: dc.name }),
    quorum: quorate || isTrue(cib.get('have-quorum')),
    maintenance: options.maintenanceMode,
    stopAll: options.stopAll,
    fencing: !options.fencingEnabled ? 'disabled' : haveFencing ? 'ready' : 'no device',
    revision: `${cib.get('admin_epoch') ?? 0}.${cib.get('epoch') ?? 0}`,
    options: clusterOptions(cib).reachable.map(({ name, value }) => pairOf(name, value, secret)),
    fencingLevels: fencingLevelsOf(cib),
    resourceDefaults: defaultsIn(sectionIn(cib, 'rsc_defaults'), secret),
    operationDefaults: defaultsIn(sectionIn(cib, 'op_defaults'), secret),
    access: accessOf(cib, run.now),
    templates: sectionEntries(cib, 'resources', 'template').flatMap(({ id }) => id ?? []),
  };
}

const pairOf = (name: string, value: string, secret: RegExp): Pair => ({
  name,
  value: maskedValue(name, value, secret),
});

const defaultsIn = (section: Element | undefined, secret: RegExp): Pair[] =>
  section ? settingsOf(section, 'meta_attributes').reachable.map(({ name, value }) => pairOf(name, value, secret)) : [];

function fencingLevelsOf(cib: Element): LevelView[] {
  const levels = sectionEntries(cib, 'fencing-topology', 'fencing-level');
  return levels
    .map((level) => {
      const pattern = level.get('target-pattern');
      const attribute = `${level.get('target-attribute')}=${level.get('target-value')}`;
      const nodes = pattern ? `matching ${pattern}` : `with ${attribute}`;
      const target = level.get('target') ?? (pattern ? `regexp%${pattern}` : `attrib%${attribute}`);
      const selector = [level.get('index') ?? '', 'target', target];
      const name = `${level.get('target') ?? `nodes ${nodes}`}, level ${level.get('index')}`;
      return { name, value: level.get('devices')?.replaceAll(',', ', ') ?? '', selector };
    })
    .sort((a, b) => a.name.localeCompare(b.name, 'en', NUMERIC));
}

function permissionText(permission: Element): string {
  const [kind, xpath, reference, type, attribute] = ['kind', 'xpath', 'reference', 'object-type', 'attribute'].map(
    (name) => permission.get(name),
  );
  return [kind, xpath ?? reference ?? `every ${type}`, ...(attribute ? [`with ${attribute}`] : [])].join(' ');
}

function accessOf(cib: Element, now: number): AccessView {
  const holders = (kind: string, suffix: string) =>
    sectionEntries(cib, 'acls', kind).map((holder) => ({
      name: `${holder.get('name') ?? holder.id}${suffix}`,
      value: holder
        .elements('role')
        .map(({ id }) => id)
        .join(', '),
    }));
  return {
    isEnabled: isTrue(optionValue(cib, 'enable-acl', now)),
    roles: sectionEntries(cib, 'acls', 'acl_role').map((role) => ({
      name: role.id ?? '',
      value: role.elements('acl_permission').map(permissionText).join('\n'),
    })),
    holders: [...holders('acl_target', ''), ...holders('acl_group', ' (group)')],
  };
}

/** The enabled devices that are configured for a node. Whether they work is for the health check to say. */
function fenceDevicesIn(cluster: Cluster): (node: Node) => string[] {
  const devices = primitivesOf(cluster)
    .filter(({ fenceDevice, meta }) => fenceDevice && meta.get('target-role')?.toLowerCase() !== 'stopped')
    .map((each) => {
      const configured = Object.fromEntries(parameters(each, undefined));
      return makeDevice({ id: each.xml.id ?? each.id, agent: each.agent.type, parameters: configured }, UNKNOWN_AGENT);
    });
  const topology = new Topology();
  for (const level of levelsIn(cluster.cib)) topology.add(level);
  const hasAttribute = attributeTest(sectionIn(cluster.cib, 'nodes'));
  return ({ name, kind }) => {
    const usable = new Set(devices.filter((device) => mayTarget(device, name)).map(({ id }) => id));
    const levels = topology.levelsOf(name, hasAttribute);
    const ids = levels ? new Set([...levels.values()].flat().filter((id) => usable.has(id))) : usable;
    return ids.size === 0 && kind === 'cluster' && cluster.options.haveWatchdog ? ['watchdog'] : [...ids];
  };
}

function nodeView(cluster: Cluster, node: Node, secret: RegExp): NodeView {
  const attributes = shownAttributes(node).map((shown): Pair => {
    const note = connectivityText(shown);
    return { ...pairOf(shown.name, shown.value, secret), ...(note !== '' && { note }) };
  });
  return {
    id: node.name,
    kind: node.kind,
    state: stateOf(node),
    text: stateText(node),
    held: heldOutText(cluster, node),
    isDc: node.isDc,
    standby: node.standby,
    maintenance: node.maintenance,
    health: healthOf(cluster, node),
    attributes,
    utilization: [...node.utilization].map(([name, value]) => ({ name, value })),
  };
}

function stateOf(node: Node): NodeState {
  if (node.unclean) return 'unclean';
  if (node.pending) return 'pending';
  if (!node.online) return 'offline';
  if (node.standby || node.standbyOnFail) return 'standby';
  return node.maintenance ? 'maintenance' : 'online';
}

function fencingView(action: FencingAction, history: readonly FencingAction[]): FencingView {
  // The page shows the time in the reader's zone.
  const { completedAt, ...timeless } = action;
  const { id, target, state } = action;
  const later = state === 'failed' ? laterSuccess(action, history) : undefined;
  return {
    id,
    target,
    action: action.action,
    state,
    text: fencingText(timeless, { full: true, detailed: false }, later),
    ...(completedAt !== undefined && { time: completedAt }),
    settled: later !== undefined,
  };
}
