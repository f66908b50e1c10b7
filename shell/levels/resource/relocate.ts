import { primitivesIn } from '../../../cib/cluster/model/relations.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { liveSource } from '../../../lib/clients/cib/client.js';
import type { Operation, Placing, PreferredPlace } from '../../../lib/editing/operations.js';
import { operate } from '../../change/immediate.js';
import { type CommandResult, command } from '../../level.js';
import { failure, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { roleName, vocabularyOf } from '../../syntax/vocabulary.js';
import { idleCluster, waiterOf } from '../../wait.js';
import { selected, selection } from '../resource-selection.js';
import { wholeCib } from '../schedule.js';
import { pinnedResources } from './relevant.js';

async function relocate(words: readonly string[], session: Session): Promise<CommandResult> {
  const [lib, { stateIn }] = await Promise.all([
    import('../../../lib/editing/operations.js'),
    import('../../../lib/waiting/waiting.js'),
  ]);
  const client = await session.cib();
  if (!liveSource(client) && !session.previews)
    throw new CibError('ENOTCONN', 'relocate waits for the moves, and so needs a running cluster');
  if (session.options.rollbackOnFailure)
    throw new CibError('ENOTSUP', '--rollback-on-failure cannot cover the two commits of relocate');
  const ids = await selected(session, words, 'outermost');
  let places: PreferredPlace[] = [];
  let placing: (Placing & { cib: Element }) | undefined;
  let hasUnmanaged = false;
  let blocked: PreferredPlace[] = [];
  const temporary = new lib.TemporaryConstraints(client, await waiterOf(session));
  const constrain: Operation = async (base) => {
    const { cluster } = await stateIn(base, client, session.now());
    const named = ids.map((id) => lib.resourceNamed(cluster, id, 'anonymous'));
    hasUnmanaged = primitivesIn(ids.length > 0 ? named : cluster.resources).some(({ managed }) => !managed);
    const cib = lib.withoutPlacing(base, ids);
    const leaders = lib.leadersOf(cluster);
    places = await lib.preferredPlaces(client, cluster, lib.withoutStickiness(cib, ids, leaders), ids);
    if (places.length === 0 && ids.length > 0)
      blocked = await lib.preferredPlaces(client, cluster, lib.withoutStickiness(cib, [], leaders), ids);
    const promoted = roleName('Promoted', vocabularyOf(cib.get('validate-with')));
    placing = places.length > 0 ? await lib.checkRelocation(client, cib, places, promoted, session.now()) : undefined;
    temporary.edits = { base: cib, cib: placing?.cib ?? cib };
    return { cib: temporary.edits.cib };
  };
  const remark = await temporary.during(async () => {
    const intents = ids.map((id) => ({ kind: 'move', id }) as const);
    await operate(session, constrain, { intents, settings: { leases: temporary.leases } });
    // The write has only removed the constraints of an earlier relocation.
    if (places.length === 0) await temporary.settle();
    for (const id of pinnedResources(await wholeCib(session)).filter((each) => ids.length === 0 || ids.includes(each)))
      session.say('warning', `a move or ban still places ${id}: to end it, use \`crm resource clear ${id}\``);
    if (hasUnmanaged) session.say('warning', 'resources that are unmanaged or in maintenance mode are not relocated');
    if (blocked.length > 0) {
      const held = blocked.map(({ id, node }) => `${id} from ${node}`).join(', ');
      return remarks(`the stickiness of other resources keeps ${held}: name them too, or name no resource`);
    }
    if (places.length === 0) return remarks(`no ${hasUnmanaged ? 'managed ' : ''}resource prefers another node`);
    if (session.previews) return {};
    await idleCluster(session);
    // The plan id is that of the moves.
    await operate(session, (base) => ({ cib: lib.withoutPlacing(base, ids) }), { settings: { ifPlan: undefined } });
    await temporary.settle();
    return undefined;
  });
  if (remark) return remark;
  const cluster = await idleCluster(session);
  const missed = places.filter((place) => !lib.isAt(cluster, place)).map(lib.placeText);
  const problems = [
    ...(missed.length > 0 ? [`the relocation did not get ${missed.join(', ')}: see \`crm resource why\``] : []),
    ...(placing?.lostIn(cluster) ?? []),
  ];
  return problems.length > 0 ? failure(...problems) : remarks(...places.map(lib.placeText));
}

export const RELOCATE = command({
  name: 'relocate',
  later: true,
  summary: 'Return resources to their preferred nodes',
  help: 'Moves the resources, by default all, to where their constraints would place them without stickiness, as after a node has returned. A resource that prefers no node stays. The command is refused if a simulation shows that no resource would arrive, or that one would stay down. It waits for the moves, and leaves no constraint.',
  examples: ['relocate --dry-run', 'relocate web'],
  effect: 'edits',
  grammar: selection({ isOptional: true }),
  skill: 'administrator',
  run: relocate,
});
