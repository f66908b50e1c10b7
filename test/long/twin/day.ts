/** Plays the steps of one seed on both clusters, up to the first difference. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from '../../simulator/random.js';
import { Cluster, type Stack } from './cluster.js';
import { Configuration } from './configuration.js';
import { documentationOf } from './documented.js';
import { bringBack, crashDaemon, FAULTS } from './faults.js';
import { OPERATIONS } from './operations.js';
import { compare, type Difference, type Limits } from './oracle.js';
import type { Profile } from './profile.js';
import type { Day, Draw, Step } from './step.js';

const STEPS = Number(process.env['STEPS'] ?? 17);
/** A slow machine is not a difference. */
const SECOND_LOOK_SECONDS = 20;

const WEIGHTED = Object.values({ ...OPERATIONS, ...FAULTS }).flatMap(([weight, draw]) =>
  Array<Draw>(weight).fill(draw),
);

export interface Result {
  /** `broken`: the clusters could not be compared. */
  readonly verdict: Difference['verdict'] | 'agrees' | 'documented' | 'broken';
  readonly text: string;
}

function firstStep({ nodes, services }: Configuration): Step {
  const act = async (cluster: Cluster) => {
    await cluster.startAll();
    await cluster.waitForIdle();
    await cluster.configure();
  };
  const resources = services.map(
    ({ name, shape, cloneMeta }) => `${cloneMeta['globally-unique'] === 'true' ? 'unique ' : ''}${shape} ${name}`,
  );
  return { text: `start ${nodes.join(' ')} with ${resources.join(', ')}`, act };
}

/** The last step crashes a daemon. Whether Pacemaker then fences is a race, which would cut an earlier step's day short. */
function drawStep(day: Day, number: number): Step {
  if (number === 0) return firstStep(day.configuration);
  const hasQuorum = day.reference.members.length >= day.configuration.voters.length - 1;
  const draw = number === STEPS ? crashDaemon : day.random.pick(WEIGHTED);
  return (hasQuorum ? draw : bringBack)(day) ?? drawStep(day, number);
}

/** Under `stop-orphan-resources=false`, a deleted service is meant to keep running. Its placement is still compared. */
function limitsOf({ configuration, options }: Day, name: string): Limits {
  const isKept =
    options['stop-orphan-resources'] === 'false' && !configuration.services.some((each) => each.name === name);
  const { length } = configuration.nodes;
  return isKept ? { active: length, promoted: length } : configuration.limitsOf(name);
}

async function playSteps(day: Day, ours: Cluster, log: string[]): Promise<Result> {
  const { reference, configuration } = day;
  const onBoth = (work: (cluster: Cluster) => Promise<void>) => Promise.all([reference, ours].map(work));
  const difference = () => compare(reference.observe(), ours.observe(), (name) => limitsOf(day, name));
  for (let number = 0; number <= STEPS; number++) {
    const { text, act, minSeconds } = drawStep(day, number);
    log.push(`${new Date().toISOString()} ${number}. ${text}`);
    await onBoth(async (cluster) => {
      await cluster.perform(act);
      await cluster.waitForIdle(minSeconds);
    });
    if (difference()) await onBoth((cluster) => cluster.waitForIdle(SECOND_LOOK_SECONDS));
    const found = difference();
    const runsAll = ({ records }: Cluster) => configuration.services.every(({ name }) => name in records.running());
    if (number === 0 && found?.verdict !== 'worse' && ![reference, ours].every(runsAll))
      return { verdict: 'broken', text: `the services did not start: ${found?.text ?? 'on either cluster'}` };
    if (!found) continue;
    const quote = documentationOf({
      difference: found,
      step: text,
      theirs: reference.observe(),
      ours: ours.observe(),
      hasFullDisk: day.fullDisk !== undefined,
      regainsQuorum: reference.regainsQuorum,
    });
    const summary = `step ${number} (${text}): ${found.text}`;
    return quote
      ? { verdict: 'documented', text: `${summary}: "${quote}"` }
      : { verdict: found.verdict, text: summary };
  }
  return { verdict: 'agrees', text: `${STEPS} steps` };
}

/** @param logs receives the list of steps, and both clusters' files unless they agree */
export async function playDay(
  seed: number,
  profile: Profile,
  pacemaker: Stack,
  metronome: Stack,
  logs: string,
): Promise<Result> {
  // Not TMPDIR, which may be below a directory of which each host has its own copy.
  const directory = mkdtempSync('/tmp/twin-');
  chmodSync(directory, 0o755);
  const random = new Random(seed);
  const configuration = new Configuration(random, profile);
  const reference = new Cluster(join(directory, 'pacemaker'), pacemaker, configuration);
  const ours = new Cluster(join(directory, 'metronome'), metronome, configuration);
  const day: Day = { random, configuration, reference, options: {}, nodeAttributes: {}, nextCrash: seed };
  const log: string[] = [];
  const result = await playSteps(day, ours, log).catch((error): Result => ({ verdict: 'broken', text: error.stack }));
  rmSync(logs, { recursive: true, force: true });
  mkdirSync(logs, { recursive: true });
  writeFileSync(join(logs, 'steps'), [...log, `${result.verdict}: ${result.text}\n`].join('\n'));
  for (const cluster of [reference, ours]) await cluster.end(result.verdict === 'agrees' ? undefined : logs);
  rmSync(directory, { recursive: true, maxRetries: 10 });
  return result;
}
