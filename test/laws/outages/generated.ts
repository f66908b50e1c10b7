/** The promise of `Fix:`, for the outages that the cases of the law of the promises lead to. */
import { type Case, CLONES, SERVICES } from '../promises/cases/case.js';
import { initialCib } from '../promises/cases/configuration.js';
import { elementsNamed } from '../promises/cases/edits.js';
import { PlayedCluster } from '../promises/cluster/played.js';
import { World } from '../promises/cluster/world.js';
import { arrange } from '../promises/play/circumstances.js';
import { Home } from '../promises/users/host.js';
import { commandsIn, fixIn, lostProtections, type } from './fix.js';

export interface Repairs {
  /** The `Fix:` lines that were typed. */
  readonly typed: string[];
  readonly faults: string[];
  readonly transcript: readonly string[];
}

const ATTRIBUTE_REPAIR = /node attribute (\S+) of (\S+) from being (\w+)/g;

async function repair(world: World, home: Home, service: string, members: readonly string[], result: Repairs) {
  const run = (line: string) => type(world, home, line);
  const { output } = await run(`crm resource why ${service}`);
  const fix = fixIn(output);
  const commands = commandsIn(fix ?? '');
  // Without a command, the repair is all that there is to do, as for a mistyped attribute or an unreachable node.
  if (fix === undefined || commands.length === 0 || commands.some((each) => each.startsWith('stonith_admin'))) return;
  const before = await world.query();
  world.witness.forget();
  result.typed.push(fix);
  const faults: string[] = [];
  for (const [, name = '', node = '', value] of fix.matchAll(ATTRIBUTE_REPAIR))
    world.cluster.setAttribute(node, name, value);
  for (const command of commands) if ((await run(command)).status !== 0) faults.push(`${command} has failed`);
  await world.settle();
  const { places, secondCopies } = world.witness;
  const counts = members.map((id) => places.get(id)?.length ?? 0);
  if (counts.some((count) => count === 0 || (count > 1 && !CLONES.includes(service) && members[0] !== 'far')))
    faults.push(`its members run on ${counts.join(', ')} nodes`);
  faults.push(...secondCopies, ...lostProtections(before, await world.query()).map((each) => `changed: ${each}`));
  result.faults.push(...faults.map((fault) => `${service}: ${fault}`));
}

async function repairAll(world: World, home: Home, { circumstances, change, way }: Case): Promise<Repairs> {
  const result = { typed: [], faults: [], transcript: world.transcript };
  await world.carryOut([{ kind: 'ticket', isOn: true }]);
  await world.configure(world.pristine);
  await world.settle();
  for (const circumstance of circumstances) await arrange(world, circumstance);
  await world.carryOut(change, way.spelling);
  await world.settle();
  const ids = elementsNamed(await world.query(), 'primitive', 'group', 'clone').map(({ id }) => id);
  for (const [service, members] of Object.entries(SERVICES)) {
    const isDown = members.some((id) => !world.witness.places.get(id)?.length);
    if (isDown && [service, ...members].every((id) => ids.includes(id)))
      await repair(world, home, service, members, result);
  }
  return result;
}

/** Makes the case's change as a plain edit, and then types the `Fix:` of each service that does not run. */
export async function repairsOf(given: Case): Promise<Repairs> {
  const world = new World(
    initialCib(given),
    given.configuration.hasFencing,
    (cib, events) => new PlayedCluster(cib, events),
  );
  const home = new Home();
  try {
    await world.cluster.start();
    return await world.programs.play(repairAll(world, home, given));
  } finally {
    home.remove();
  }
}
