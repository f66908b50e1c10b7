/** Commands that control the stand-ins (simulated agents) of a lab copy. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import type { StandInRecord } from '../../../lib/agents/stand-ins/model.js';
import type { CopyStore } from '../../../lib/agents/stand-ins/store.js';
import { withClient } from '../../../lib/clients/with-client.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import { addFaults, crash, removeFaults } from '../../../lib/lab/copy/faults.js';
import type { Lab } from '../../../lib/lab/lab.js';
import { failureTargets, primitivesNamed, resourcesNamed } from '../../../lib/scenarios/observed/resources.js';
import { list, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { queryingCluster } from '../../connection.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { onlyResource } from '../selector.js';
import { labNode, openLab } from './open.js';

const RESOURCE = word(free('<rsc>'));

function openLabCopy(session: Session): { readonly lab: Lab; readonly store: CopyStore } {
  const lab = openLab(session);
  const store = lab.layout.settings.isCopy && lab.layout.copy;
  if (!store)
    throw new CibError(
      'ENOTSUP',
      "this lab has no stand-ins: create one with 'crm lab up --from FILE', or fail a resource with 'crm_resource --fail'",
    );
  return { lab, store };
}

/**
 * The lab's cluster, and the resource that a word names.
 * @throws CibError unless it names one
 */
async function loadResource(session: Session, lab: Lab, name: string): Promise<{ cluster: Cluster; id: string }> {
  const { currentState } = await import('../../../lib/waiting/waiting.js');
  const opening = queryingCluster(lab.layout.clientEnvironment(session.env));
  const { cluster } = await withClient(opening, (client) => currentState(client, session.now()));
  const id = onlyResource(new Configuration(cluster.cib), name);
  if (primitivesNamed(cluster, id).length === 0) throw new CibError('ENXIO', `the lab has no resource ${id}`);
  return { cluster, id };
}

export const FAIL = command({
  name: 'fail',
  summary: 'Make an operation of a stand-in fail',
  help:
    'Requires a lab from `up --from`. With `monitor`, the resource crashes once, and its monitor runs at once. Any ' +
    'other operation fails until `repair`; `fence` breaks a fence device. Without a node, all nodes are affected. ' +
    'In a group, the first member fails.',
  examples: ['fail monitor website', 'fail start database node2', 'fail fence power'],
  effect: 'operates',
  grammar: sequence({
    action: choice('monitor', 'start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from', 'fence'),
    subject: RESOURCE,
    node: optional(labNode),
  }),
  async run({ action, subject, node }, session) {
    const { lab, store } = openLabCopy(session);
    const nodes = node === undefined ? lab.allNodes : [lab.check(node)];
    const { cluster, id } = await loadResource(session, lab, subject);
    const all = failureTargets(cluster, id);
    const ids = [...new Set(all.map((each) => withoutInstance(each.id)))];
    const where = node === undefined ? '' : ` on ${node}`;
    if (action === 'fence' && !all[0]?.fenceDevice) throw new CibError('EINVAL', `${id} is not a fence device`);
    if (action !== 'monitor') {
      await addFaults(
        store,
        ids.map((resource) => ({ resource, action, node })),
      );
      return remarks(`Every ${action} operation of ${ids.join(', ')}${where} fails until: crm lab repair ${id}`);
    }
    const names = new Set([...ids, ...all.map((each) => each.id)]);
    const containers = store.cluster.remotes
      .filter(({ name, isBundle }) => isBundle && node !== undefined && store.hostOf(name) === node)
      .map(({ name }) => name);
    const active = [...nodes, ...containers]
      .flatMap((place) => [...names].map((name) => ({ place, name })))
      .filter(({ place, name }) => store.roleOf(place, name) !== 'stopped');
    if (active.length === 0) throw new CibError('ENXIO', `${id} is not running${where}`);
    for (const { place, name } of active) await crash(lab, store, place, name);
    return remarks(...active.map(({ place, name }) => `${name} has crashed on ${place}`));
  },
});

export const REPAIR = command({
  name: 'repair',
  summary: 'Repair the stand-ins of one resource or all resources',
  help: 'Undoes `fail`. The cluster keeps the fail counts until `resource cleanup`.',
  examples: ['repair', 'repair database'],
  effect: 'operates',
  grammar: optional(RESOURCE),
  async run(subject, session) {
    const { lab, store } = openLabCopy(session);
    const found = subject === undefined ? undefined : await loadResource(session, lab, subject);
    await removeFaults(store, found && resourcesNamed(found.cluster, found.id));
    return remarks(`The operations of ${found?.id ?? 'all resources'} succeed again`);
  },
});

function describe(record: StandInRecord): string {
  switch (record.kind) {
    case 'begin':
      return `${record.action} of ${record.resource} begins`;
    case 'end':
      return `${record.action} of ${record.resource} ends with status ${record.exit}`;
    case 'copied':
      return `${record.resource} is copied as ${record.role}`;
    case 'crashed':
      return `${record.resource} crashes`;
    case 'attribute':
      return `attribute ${record.name} is ${record.value === undefined ? 'deleted' : `set to ${record.value}`}`;
    case 'fence':
      return `${record.resource} ${record.exit === 0 ? 'fences' : 'fails to fence'} ${record.target}`;
    case 'power-off':
      return 'loses power';
    case 'alert':
      return `alert ${record.id}`;
  }
}

const ACTION_LIST = object({ actions: list('action', object({ time: text(), node: text(), text: text() })) });

export const ACTIONS = command({
  name: 'actions',
  summary: 'List the actions of the stand-ins on one node or all nodes',
  help: 'Requires a lab from `up --from`. Successful recurring monitors are not recorded.',
  effect: 'reads',
  grammar: optional(labNode),
  output: ACTION_LIST,
  run(given, session): CommandResult<ValueOf<typeof ACTION_LIST>> {
    const { lab, store } = openLabCopy(session);
    if (given !== undefined) lab.check(given);
    const actions = store.records
      .filter(({ node }) => (given ?? node) === node)
      .map((record) => ({ time: new Date(record.at).toISOString(), node: record.node, text: describe(record) }));
    return { value: { actions } };
  },
  render: { text: ({ actions }) => actions.map(({ time, node, text }) => `${time} ${node}: ${text}\n`).join('') },
});
