import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import { clusterOptions, overridesOf, plainPairs, resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { admitLiveAction } from '../../../lib/command/live-notice.js';
import { define, isImplied } from '../../../lib/editing/edits.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import { list, maybe, number, object, oneOf, text, type ValueOf } from '../../../lib/shape/shape.js';
import { SETTINGS_OUTPUT } from '../../answer/tools.js';
import { editNow } from '../../change/immediate.js';
import { choice, optional, sequence } from '../../grammar/argument.js';
import { type Command, command } from '../../level.js';
import { succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { resource } from '../arguments.js';
import { withCluster } from '../cib/shadow.js';
import { level } from '../define.js';
import { nodeName } from '../node/names.js';
import { changeAttribute } from '../resource/attribute-change.js';
import { configurationFor, selectedForMeta, selection } from '../resource-selection.js';
import { onlyResource } from '../selector.js';

async function setMaintenanceMode(session: Session, value: string): Promise<boolean> {
  const [{ readObject }, { plainWords }] = await Promise.all([
    import('../../syntax/read.js'),
    import('../../grammar/words.js'),
  ]);
  return editNow(session, async (workspace) => {
    const draft = readObject(
      plainWords(['property', `maintenance-mode=${value}`]),
      await session.parseContextOf(workspace),
    );
    workspace.edit((editor) => define(editor, draft).changed);
    const owner = workspace.cib.child('configuration')?.child('crm_config') as Element;
    const setting = { owner, kind: 'cluster_property_set', name: 'maintenance-mode', value };
    for (const text of overridesOf(setting)) session.say('warning', text);
    return true;
  });
}

/** A member whose group implies the value loses its own. */
function changesOf(configuration: Configuration, id: string, value: string): [string, string | undefined][] {
  const element = configuration.findResource(id)?.element;
  if (!element || !isImplied(configuration, element, 'maintenance', value)) return [[id, value]];
  return plainPairs(element, 'meta_attributes', 'maintenance').length > 0 ? [[id, undefined]] : [];
}

const switchCommand = (name: 'on' | 'off', summary: string): Command<string[]> =>
  command({
    name,
    summary,
    help: 'Without a resource, applies to the whole cluster.',
    examples: [name, `${name} vip`],
    effect: 'edits',
    grammar: selection({ isOptional: true }),
    skill: 'administrator',
    output: SETTINGS_OUTPUT,
    async run(words: string[], session: Session) {
      const value = name === 'on' ? 'true' : 'false';
      if (words.length === 0) return succeeded(await setMaintenanceMode(session, value));
      const ids = await selectedForMeta(session, words, 'maintenance');
      const configuration = await configurationFor(session, words);
      const values = new Map(ids.flatMap((id) => changesOf(configuration, id, value)));
      return changeAttribute(session, { set: 'meta_attributes', name: 'maintenance' }, values);
    },
  });

const ACTIONS = [
  'start',
  'stop',
  'monitor',
  'meta-data',
  'validate-all',
  'promote',
  'demote',
  'notify',
  'reload',
  'migrate_from',
  'migrate_to',
  'recover',
] as const;

/** Actions that run only on this node, even with `ssh`, to avoid creating a second active instance. */
const LOCAL_ACTIONS = new Set(['start', 'promote', 'demote', 'recover', 'migrate_from', 'meta-data']);
/** Actions that do not need the resource to be running on this node. */
const STATELESS_ACTIONS = new Set(['start', 'monitor', 'meta-data', 'validate-all']);

/** `maintenance on` sets the attribute on the clone of a primitive, and members inherit it. */
function isInMaintenance(cib: Element, id: string, now: Date): boolean {
  const moment = { now: now.getTime() };
  if (isTrue(clusterOptions(cib).at('maintenance-mode', moment))) return true;
  const element = new Configuration(cib).findResource(id)?.element;
  return element !== undefined && isTrue(resourceView(element).meta.at('maintenance', moment));
}

/** The action is real, so maintenance mode in a shadow copy alone does not protect the resource. */
async function checkInMaintenance(session: Session, cib: Element, id: string): Promise<void> {
  if (!isInMaintenance(cib, id, session.now())) throw new CibError('EPERM', 'Not in maintenance mode.');
  if (!session.env['CIB_shadow']) return;
  const { output } = await withCluster(session, (client) => client.call({ operation: 'query' }));
  if (output && isInMaintenance(output, id, session.now())) return;
  throw new CibError('EPERM', `${id} is in maintenance mode only in the shadow copy, not in the cluster`);
}

async function checkRunsHere(session: Session, id: string): Promise<void> {
  const client = await session.cib();
  if (client.backend !== 'live' || session.options.force) return;
  const { activeNodes, currentState } = await import('../../../lib/waiting/waiting.js');
  const localNode = await nodeName(session);
  if (!activeNodes((await currentState(client, session.now())).cluster, id).includes(localNode))
    throw new CibError('EINVAL', `Resource ${id} must be running on this node (${localNode})`);
}

/** The action is real, so the cluster's state decides, also if a shadow copy is in use. */
async function refuseSecondCopy(session: Session, id: string, action: string): Promise<void> {
  const { currentState } = await import('../../../lib/waiting/waiting.js');
  const { refuseManualHarms } = await import('../../../lib/editing/checks.js');
  const read = (client: CibClient) => currentState(client, session.now());
  const { cluster } = await (session.env['CIB_shadow'] ? withCluster(session, read) : read(await session.cib()));
  const primitive = primitivesOf(cluster).find(({ xml }) => xml.id === id);
  if (primitive) await refuseManualHarms(primitive, await nodeName(session), action, session.gateEnv);
}

export type ActionRun = ValueOf<typeof ACTION_RUN>;
const ACTION_RUN = object({
  // Absent if the action failed.
  state: maybe(oneOf(['ok', 'not running', 'promoted'])),
  status: number('Exit status of the agent'),
  lines: list('line', text(), 'Output of the agent'),
});

const ACTION = command({
  name: 'action',
  summary: 'Run a resource agent action manually',
  help:
    'The resource or the cluster must be in maintenance mode. The action runs on this node, where the resource ' +
    'must be running for anything but start, monitor, meta-data and validate-all. With `ssh` it runs on all nodes, ' +
    'except for start, promote, demote, recover, migrate_from and meta-data. A monitor fails on a node where the resource is ' +
    'not running. A start or promotion is refused if the cluster last saw that on another node.',
  examples: ['action vip monitor', 'action vip validate-all'],
  effect: 'acts',
  grammar: sequence({ name: resource, action: choice(...ACTIONS), ssh: optional(choice('ssh')) }),
  skill: 'administrator',
  output: ACTION_RUN,
  render: { text: ({ lines }: ActionRun) => lines.map((line) => `${line}\n`).join('') },
  async run({ name, action, ssh }, session) {
    const workspace = await session.workspace();
    const id = onlyResource(workspace, name);
    const found = workspace.findResource(id);
    if (!found) throw new CibError('ENXIO', `Resource not found: ${id}`);
    if (found.kind.section !== 'resources') throw new CibError('EINVAL', `Not a resource: ${id}`);
    const { force } = session.options;
    if (!STATELESS_ACTIONS.has(action))
      await admitLiveAction(session.env, 'crm', { act: `${action} the live ${id}`, force: '--force', isForced: force });
    if (!force) await checkInMaintenance(session, workspace.cib, id);
    const { runAction } = await import('./action.js');
    if (ssh !== undefined && !LOCAL_ACTIONS.has(action)) {
      const members = workspace.ofKind('node').filter(({ element }) => element.get('type') !== 'remote');
      return runAction(found.element, action, session, members.map(({ element }) => element.get('uname') ?? '').sort());
    }
    if (ssh === undefined && !STATELESS_ACTIONS.has(action)) await checkRunsHere(session, id);
    await refuseSecondCopy(session, id, action);
    return runAction(found.element, action, session);
  },
});

export const MAINTENANCE = level({
  name: 'maintenance',
  edits: true,
  summary: 'Maintenance mode and manual agent actions',
  help: 'Puts the cluster or a resource in maintenance mode, and runs agent actions manually.',
  entries: [switchCommand('on', 'Enable maintenance mode'), switchCommand('off', 'Disable maintenance mode'), ACTION],
});
