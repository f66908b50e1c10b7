import { CibError } from '../../../cib/result/error.js';
import { withSignalCleanup } from '../../../daemon/host/before-signal.js';
import type { Presence } from '../../../tools/configuration/state.js';
import { many } from '../../grammar/argument.js';
import { whenLeft } from '../../interruption.js';
import { command } from '../../level.js';
import { failure } from '../../result.js';
import type { Session } from '../../session.js';
import { resource } from '../arguments.js';
import { resourcesOf, setMeta } from './meta.js';

export const RESTART = command({
  name: 'restart',
  summary: 'Restart resources',
  help: 'Stops the resources with their dependants, waits, and lets what ran before start again. Their configuration ends as it was, also after an error or Ctrl-C, so a stopped member of a group stays stopped. Tags and glob patterns select running resources. A stopped resource that is named itself is started.',
  grammar: many(resource, 1),
  waits: true,
  async run(words, session) {
    if ((await session.cib()).backend !== 'live') {
      throw new CibError('ENOTCONN', 'waiting for resources to stop needs a running cluster on this node');
    }
    const workspace = await session.workspace();
    const unknown = words.find((word) => resourcesOf(workspace, word).length === 0);
    if (unknown !== undefined) throw new CibError('ENXIO', `resource ${unknown} does not exist`);
    // Without a DC they would not be stopped now, but as soon as there is one.
    if ((await session.coordinator()) === undefined) throw new CibError('ENOTCONN', "can't find DC");
    const ids = [...new Set(words.flatMap((word) => resourcesOf(workspace, word)).map(({ id }) => id))];
    const { active, unmanagedIn } = await stateOf(session);
    const running = ids.filter((id) => active.has(id));
    const toStart = ids.filter((id) => !active.has(id) && words.includes(id));
    const selected = [...running, ...toStart];
    for (const id of selected) {
      const part = unmanagedIn(id);
      if (part !== undefined) return failure(`cannot restart ${id}: ${part === id ? 'it' : part} is unmanaged`);
    }
    if (selected.length === 0) return failure(`cannot restart ${ids.join(', ')}: not running`);
    for (const id of ids.filter((each) => !selected.includes(each))) {
      session.say('info', `${id} is not running, and stays stopped`);
    }
    const problems = [...(await restart(session, running, active)), ...(await start(session, toStart))];
    return problems.length > 0 ? failure(...problems) : undefined;
  },
});

interface State {
  readonly active: ReadonlyMap<string, Presence>;
  /** The id of a resource or of an active part of it that the cluster would not stop or start. */
  unmanagedIn(id: string): string | undefined;
}

async function stateOf(session: Session): Promise<State> {
  const [{ activeResources, currentState }, { within }] = await Promise.all([
    import('../../../tools/configuration/state.js'),
    import('../../../cib/cluster/model/relations.js'),
  ]);
  const { cluster } = await currentState(await session.cib(), session.now());
  const all = cluster.resources.flatMap((top) => [...within(top)]);
  const unmanagedIn = (id: string): string | undefined =>
    all
      .filter(({ xml }) => xml.id === id)
      .flatMap((named) => [...within(named)])
      .find(({ managed, xml, activeNodes }) => !managed && (xml.id === id || activeNodes.length > 0))?.xml.id;
  return { active: activeResources(cluster), unmanagedIn };
}

/** Wait until the cluster is idle. @returns what is active then */
async function settled(session: Session): Promise<State['active']> {
  await (await import('../../settle.js')).settle(session);
  return (await stateOf(session)).active;
}

/** @returns the problems, a line each */
async function restart(session: Session, ids: readonly string[], before: State['active']): Promise<string[]> {
  if (ids.length === 0) return [];
  session.say('info', `ordering ${ids.join(', ')} to restart`);
  const stopped = await whileHeld(session, ids, () => settled(session));
  const after = await settled(session);
  const countIn = (active: State['active'], id: string): number => active.get(id)?.nodes.size ?? 0;
  const missing = [...before.keys()].filter(
    (id) => Math.max(countIn(stopped, id), countIn(after, id)) < countIn(before, id),
  );
  return [
    ...ids.filter((id) => stopped.has(id)).map((id) => `${id} did not stop`),
    ...missing.map((id) =>
      after.has(id)
        ? `${id} runs on ${countIn(after, id)} of ${countIn(before, id)} nodes again`
        : `${id} did not start again: see \`crm resource why ${id}\``,
    ),
  ];
}

/** Keep resources stopped while `act` runs, and no longer, however it ends. */
async function whileHeld<T>(session: Session, ids: readonly string[], act: () => Promise<T>): Promise<T> {
  const { Hold } = await import('../../../tools/resources/restart/hold.js');
  const hold = new Hold(await session.cib(), ids);
  let released: Promise<void> | undefined;
  const release = (): Promise<void> => {
    released ??= hold.release().catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      const advice = `run \`crm resource start ${ids.join(' ')}\``;
      session.say('error', `could not let ${ids.join(', ')} start again (${error.message}): ${advice}`);
    });
    return released;
  };
  whenLeft(release);
  return withSignalCleanup(async () => {
    try {
      await hold.apply();
      return await act();
    } finally {
      await release();
    }
  }, release);
}

async function start(session: Session, ids: readonly string[]): Promise<string[]> {
  if (ids.length === 0) return [];
  session.say('info', `ordering ${ids.join(', ')} to start`);
  const active = (await setMeta(session, ids, 'target-role', 'Started')) ? await settled(session) : undefined;
  return ids.filter((id) => !active?.has(id)).map((id) => `${id} did not start: see \`crm resource why ${id}\``);
}
