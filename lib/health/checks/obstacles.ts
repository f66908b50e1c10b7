/** Temporary settings that are easily forgotten, and can block a recovery. */

import { failures } from '../../../cib/cluster/failcounts.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, primitivesOf, printableId, topResource, withinAll } from '../../../cib/cluster/model/relations.js';
import { faultText, remedyText, secretFaults } from '../../../cib/cluster/secret-faults.js';
import { INFINITY_SCORE, parseScore } from '../../../cib/number/score.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import { resourceView, transientAttributes } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { crm, setProperty } from '../../protection/fixes.js';
import { accountOf } from '../../services/account.js';
import { missingIn } from '../../services/down.js';
import { finding, type HealthFinding } from '../codes.js';
import { configuredId, guestContainerOf, hostsOf } from '../survey.js';

export interface Obstacle {
  readonly finding: HealthFinding;
  /** Its name in messages. */
  readonly name: string;
  /** Selects the elements of the CIB that it consists of. */
  matches(element: Element): boolean;
}

export const obstaclesIn = (cluster: Cluster): Obstacle[] => [
  ...constraints(cluster),
  ...secrets(cluster),
  ...failCounts(cluster),
  ...nodeModes(cluster),
  ...nodeHealth(cluster),
  ...unmanaged(cluster),
];

const isOfNode = (element: Element | undefined, node: Node): boolean =>
  element !== undefined && (element.get('uname') === node.name || isOfNode(element.parent ?? undefined, node));

function* constraints({ cib, locations }: Cluster): Iterable<Obstacle> {
  for (const xml of cib.child('configuration')?.child('constraints')?.elements('rsc_location') ?? []) {
    const id = xml.id ?? '';
    if (!isRelocation(xml) && !id.startsWith('cluster-patch-ban-')) continue;
    const origin = isRelocation(xml) ? 'a move or ban' : 'a patch run';
    const ids = [...xml.walk()].map((each) => each.id);
    // An expired constraint applies to no node.
    if (!locations.some((each) => ids.includes(each.id) && each.nodes.length > 0)) continue;
    const resource = xml.get('rsc') ?? '';
    yield {
      finding: finding('leftover-constraint', `${id}, left by ${origin}, still restricts ${resource}`, {
        resource,
        fix: crm('configure', 'delete', id),
      }),
      name: id,
      matches: (element) => element.id === id,
    };
  }
}

function* secrets(cluster: Cluster): Iterable<Obstacle> {
  for (const fault of secretFaults(cluster)) {
    const { node } = fault;
    const resource = configuredId(fault.resource);
    const isFailure = (element: Element): boolean =>
      element.name === 'lrm_resource'
        ? element.id === printableId(fault.resource)
        : element.get('name')?.split(/[:#]/)[0] === `fail-count-${resource}`;
    yield {
      finding: finding('secret-missing', `${faultText(fault)}, and cannot run it: run \`${remedyText(fault)}\``, {
        node: node.name,
        resource,
      }),
      name: `the missing secret of ${resource} on ${node.name}`,
      matches: (element) => isFailure(element) && isOfNode(element, node),
    };
  }
}

function* failCounts(cluster: Cluster): Iterable<Obstacle> {
  const primitives = new Map([...primitivesOf(cluster)].map((each) => [printableId(each), each]));
  for (const primitive of primitives.values()) {
    if (primitive.removed || primitive.migrationThreshold <= 0) continue;
    const resource = configuredId(primitive);
    for (const node of cluster.nodes) {
      const { failCount } = failures(primitive, node, { effective: true });
      if (failCount < primitive.migrationThreshold) continue;
      const count = failCount >= INFINITY_SCORE ? 'INFINITY' : failCount;
      const text = `cannot run ${resource}: its fail count (${count}) has reached migration-threshold; correct the error before a cleanup`;
      const id = bundleOf(primitive)?.id ?? resource;
      // A cleanup would repeat the failed action at once. `why` knows whether a change is to be undone instead.
      const isDown = missingIn(accountOf([topResource(primitive)])).length > 0;
      const remedy = isDown
        ? { inspect: crm('resource', 'why', id) }
        : { fix: crm('resource', 'cleanup', id, node.name) };
      yield {
        finding: finding('fail-count', text, { node: node.name, resource, ...remedy }),
        name: `the fail count of ${resource} on ${node.name}`,
        matches: (element) =>
          element.get('name')?.split(/[:#]/)[0] === `fail-count-${resource}` && isOfNode(element, node),
      };
    }
  }
}

const NODE_MODES = [
  { attribute: 'standby', code: 'node-standby', verb: 'online' },
  { attribute: 'maintenance', code: 'maintenance', verb: 'ready' },
] as const;

function* nodeModes(cluster: Cluster): Iterable<Obstacle> {
  for (const node of hostsOf(cluster)) {
    for (const { attribute, code, verb } of NODE_MODES) {
      if (!isTrue(node.attributes.get(attribute))) continue;
      const state = cluster.cib.child('status')?.child('node_state', node.id);
      // Unlike `online`, `ready` changes only the permanent attribute.
      const isTransient = verb === 'ready' && state && transientAttributes(state).usual(attribute) !== undefined;
      const end = isTransient
        ? crm('node', 'status-attr', node.name, 'delete', attribute)
        : crm('node', verb, node.name);
      // The end of maintenance mode would get it fenced.
      const mustRejoin = verb === 'ready' && node.kind === 'cluster' && !node.online && node.running.length > 0;
      const problem = mustRejoin
        ? 'and has left resources running; it must rejoin before that mode ends'
        : 'so it cannot take over';
      yield {
        finding: finding(code, `is in ${attribute} mode, ${problem}`, {
          node: node.name,
          fix: mustRejoin ? crm('cluster', 'start', node.name) : end,
        }),
        name: `${attribute} mode of ${node.name}`,
        matches: (element) => element.get('name') === attribute && isOfNode(element, node),
      };
    }
  }
}

/** These have no fix: the health agent would set its attribute again. */
function* nodeHealth(cluster: Cluster): Iterable<Obstacle> {
  const { healthStrategy, healthScores } = cluster.options;
  for (const node of healthStrategy === 'none' ? [] : hostsOf(cluster)) {
    for (const [name, value] of node.attributes) {
      const score = name.startsWith('#health') ? (parseScore(value, healthScores) ?? 0) : 0;
      if (score >= 0 && !(name.startsWith('#health') && /^yellow$/i.test(value))) continue;
      const effect = score <= -INFINITY_SCORE ? ', so it cannot take over' : `, so its score is lowered by ${-score}`;
      yield {
        finding: finding('node-unhealthy', `its health attribute ${name} is ${value}${score < 0 ? effect : ''}`, {
          node: node.name,
        }),
        name: `${name}=${value} of ${node.name}`,
        matches: (element) => element.get('name') === name && isOfNode(element, node),
      };
    }
  }
}

const NORMAL_VALUES = { 'is-managed': 'true', maintenance: 'false' };

function* unmanaged({ options, resources, cib, run }: Cluster): Iterable<Obstacle> {
  if (options.maintenanceMode) {
    yield {
      finding: finding('maintenance', 'the cluster is in maintenance mode, and recovers no resources', {
        fix: setProperty('maintenance-mode', 'false'),
      }),
      name: 'maintenance-mode',
      matches: (element) => element.get('name') === 'maintenance-mode',
    };
  }
  // A guest node's connection only has a copy of its container's setting.
  const affected = withinAll(resources).filter((each) => !each.managed && !guestContainerOf(each));
  if (affected.length === 0) return;
  const seen = new Set<string>();
  for (const { originalXml } of affected) {
    const view = resourceView(originalXml, cib);
    for (const [name, normal] of Object.entries(NORMAL_VALUES)) {
      const definition = view.meta.definitionAt(name, { now: run.now });
      if (!definition || isTrue(definition.value) === isTrue(normal) || /^default$/i.test(definition.value)) continue;
      const { value, pair, set } = definition;
      const isDefault = set.parent?.name === 'rsc_defaults';
      // A container's setting is reported for the container.
      if (!isDefault && view.local('meta_attributes').get(name).kind === 'unset') continue;
      const resource = originalXml.id ?? '';
      const setting = `${name}=${value} of ${isDefault ? 'rsc_defaults' : resource}`;
      if (seen.has(setting)) continue;
      seen.add(setting);
      const details = isDefault
        ? { fix: crm('configure', 'rsc_defaults', `${name}=${normal}`) }
        : { resource, fix: crm('resource', 'meta', resource, 'set', name, normal) };
      yield {
        finding: finding('maintenance', `${setting} disables recovery`, details),
        name: setting,
        matches: (element) => element.name === 'nvpair' && element.id === pair.id,
      };
    }
  }
}
