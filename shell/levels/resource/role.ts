import { CibError } from '../../../cib/result/error.js';
import { isPromotable } from '../../../tools/configuration/workspace/meta.js';
import { SETTINGS_OUTPUT } from '../../answer/tools.js';
import { many, word } from '../../grammar/argument.js';
import { fromWorld } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import { failure, succeeded } from '../../result.js';
import type { Session } from '../../session.js';
import { roleName, vocabularyOf } from '../../syntax/vocabulary.js';
import { showTool } from '../../tool.js';
import { resource } from '../arguments.js';
import { resourcesOf, setMeta } from './meta.js';

const RESOURCES = many(resource, 1);

export const START = command({
  name: 'start',
  summary: 'Start resources',
  help: 'Sets target-role to Started. A group member gets its own setting only if it must differ from the group.',
  examples: ['start vip', 'start vip web'],
  grammar: RESOURCES,
  waits: true,
  run: async (ids, session) => succeeded(await setMeta(session, ids, 'target-role', 'Started')),
});

export const STOP = command({
  name: 'stop',
  summary: 'Stop resources',
  help: 'Sets target-role to Stopped.',
  examples: ['stop web'],
  grammar: RESOURCES,
  waits: true,
  run: async (ids, session) => succeeded(await setMeta(session, ids, 'target-role', 'Stopped')),
});

export const RESTART = command({
  name: 'restart',
  summary: 'Restart resources',
  help: 'Stops all of them with their dependants, waits, starts them and waits again. A stopped resource is started. Tags and glob patterns are accepted.',
  grammar: RESOURCES,
  waits: true,
  async run(ids, session) {
    if ((await session.cib()).backend !== 'live') {
      throw new CibError('ENOTCONN', 'waiting for resources to stop needs a running cluster on this node');
    }
    const workspace = await session.workspace();
    const unknown = ids.find((id) => resourcesOf(workspace, id).length === 0);
    if (unknown !== undefined) throw new CibError('ENXIO', `resource ${unknown} does not exist`);
    // Without a coordinator they would be stopped by nobody, and stay so when there is one.
    if ((await session.coordinator()) === undefined) throw new CibError('ENOTCONN', "can't find DC");
    return restart(session, [...new Set(ids.flatMap((id) => resourcesOf(workspace, id)).map(({ id }) => id))]);
  },
});

async function restart(session: Session, ids: readonly string[]): Promise<CommandResult | undefined> {
  const [{ activeResources, currentState }, { lookup }, { settle }] = await Promise.all([
    import('../../../tools/configuration/state.js'),
    import('../../../tools/resources/lookup.js'),
    import('../../settle.js'),
  ]);
  const clusterNow = async () => (await currentState(await session.cib(), session.now())).cluster;
  const cluster = await clusterNow();
  const resources = ids.map((id) => lookup(cluster, id, 'basename'));
  const unmanaged = ids.find((_, at) => resources[at]?.managed === false);
  if (unmanaged !== undefined) return failure(`cannot restart ${unmanaged}: it is unmanaged`);
  const [first = ''] = ids;
  // crm_resource restores the previous target-role, but takes only one running resource.
  if (ids.length === 1 && resources[0]?.id === first && activeResources(cluster).has(first)) {
    session.say('info', `ordering ${first} to restart`);
    return succeeded(await showTool(session, 'crm_resource', ['--restart', '--resource', first]));
  }
  const problems: string[] = [];
  // The start follows even a failed stop, so that nothing is left disabled.
  for (const [verb, role] of [
    ['stop', 'Stopped'],
    ['start', 'Started'],
  ] as const) {
    session.say('info', `ordering ${ids.join(', ')} to ${verb}`);
    if (!(await setMeta(session, ids, 'target-role', role))) return { failed: true };
    await settle(session);
    const active = activeResources(await clusterNow());
    for (const id of ids) if (active.has(id) !== (verb === 'start')) problems.push(`${id} did not ${verb}`);
  }
  return problems.length > 0 ? failure(...problems) : undefined;
}

async function setRole(session: Session, id: string, role: string) {
  const workspace = await session.workspace();
  const found = workspace.findResource(id);
  if (!found || !isPromotable(found.element)) return failure(`${id} is not a promotable resource`);
  const name = roleName(role, vocabularyOf(workspace.cib.get('validate-with')));
  const change = ['--meta', '--resource', id, '--set-parameter', 'target-role', '--parameter-value', name];
  return succeeded(await showTool(session, 'crm_resource', change));
}

const promotable = word(fromWorld('<rsc>', (world) => world.idsWhere(isPromotable)));

export const PROMOTE = command({
  name: 'promote',
  summary: 'Promote a promotable clone',
  grammar: promotable,
  waits: true,
  output: SETTINGS_OUTPUT,
  run: (id, session) => setRole(session, id, 'Promoted'),
});

export const DEMOTE = command({
  name: 'demote',
  summary: 'Demote all instances of a promotable clone',
  grammar: promotable,
  waits: true,
  output: SETTINGS_OUTPUT,
  run: (id, session) => setRole(session, id, 'Unpromoted'),
});
