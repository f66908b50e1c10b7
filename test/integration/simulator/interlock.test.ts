/** With a fix of a double run reverted, the interlock alone must prevent the second copy, and service must go on. */
import { register } from 'node:module';
import t from 'tap';
import { BREAKS } from '../../simulator/breaks.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { PLAIN } from '../../simulator/stack/features.js';

register('../../simulator/broken-modules.js', import.meta.url);

/**
 * Mutants that run a resource twice in their scenarios, although the resource history, or a carried action, shows the
 * first copy. The interlock cannot stop those that lose a history, or that erase it after a false fencing result.
 */
const MUTANTS = [
  'recovery does not wait for fencing',
  "a resource's priority defeats an abort",
  'on-fail=ignore applies to probes',
  'results of two nodes are ordered by their clocks',
  'in flight: a late pending entry is not added to the input',
];
const RECOVERY_MS = 60_000;

async function play(name: string, seed: number, hasInterlock: boolean) {
  const index = BREAKS.findIndex((mutant) => mutant.name === name);
  const { Run }: typeof import('../../simulator/stack/run.js') = await import(
    `../../simulator/stack/run.js?break=${index}`
  );
  const { SCENARIOS }: typeof import('../../simulator/stack/scenarios.js') = await import(
    `../../simulator/stack/scenarios.js?break=${index}`
  );
  const scenario = SCENARIOS[BREAKS[index]?.scenario ?? ''];
  if (!scenario) throw new Error(`no scenario for the mutant: ${name}`);
  const options = { ...scenario.features?.options, 'start-interlock': String(hasInterlock) };
  const run = new Run(seed, { ...PLAIN, ...scenario.features, options });
  const { oracle, site } = run;
  oracle.allowsRefusals = true;
  const script = async () => {
    // A scenario's own assertions are about the fix. Only the oracle counts here.
    await scenario.play(run).catch(() => {});
    // A refused move is never completed.
    if (oracle.violation?.includes('timed out waiting')) oracle.violation = undefined;
    await run.pass(RECOVERY_MS);
  };
  const error = await run.play(script).catch((error: Error) => error.message);
  const refusals = site.log.filter((line) => line.includes('Interlock refused')).length;
  const isIdle = site.dc?.controller?.controller.state === 'S_IDLE';
  return { error, refusals, isServing: isIdle && oracle.runsAsConfigured([]) };
}

for (const name of MUTANTS)
  t.test(name, { timeout: 0 }, async (t) => {
    let doubleRuns = 0;
    for (
      let seed = FIRST_SEED;
      seed < FIRST_SEED + seedsOr(1) || (doubleRuns === 0 && seed < FIRST_SEED + 50);
      seed++
    ) {
      const without = await play(name, seed, false);
      t.equal(without.refusals, 0, 'start-interlock=false turns it off');
      if (without.error === undefined) continue;
      doubleRuns++;
      t.match(without.error, /^SEED=\d+ after \d+ ms: \w+ (?:runs|is promoted) on \w+ and \w+/);
      const { error, refusals, isServing } = await play(name, seed, true);
      t.same({ error, isServing }, { error: undefined, isServing: true }, `SEED=${seed}`);
      t.ok(refusals > 0, `${refusals} refusals`);
    }
    t.ok(doubleRuns > 0, 'the mutant runs a resource twice without the interlock');
  });
