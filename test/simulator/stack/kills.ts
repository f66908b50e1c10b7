/** Kills each daemon of each node at each step of a start, a failover, a commit and a shutdown. */
import assert from 'node:assert/strict';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { type Choices, exploreAsync } from '../../harness/choices.js';
import { PLAIN } from './features.js';
import { DAEMONS } from './machine.js';
import { merge, parameter } from './operator.js';
import { Run } from './run.js';
import { place, rolesOf } from './scenarios/steps.js';

const SEED = 1;
const FEATURES = { ...PLAIN, agentsSurvive: true, hidesStarts: true, alertMs: 3000 };
const VICTIMS = [...DAEMONS, 'launcher'] as const;
/** Without a fault, each episode is over by then. */
const EPISODE_MS = 15_000;
/** Runs every so many combinations in the integration suite. */
export const QUICK_STRIDE = 61;

/**
 * Prepares its cluster.
 * @returns what begins it, and may return a check for the time after the fault
 */
type Episode = (run: Run, node: Member) => Promise<() => (() => Promise<void>) | void>;

const EPISODES: Readonly<Record<string, Episode>> = {
  async start(run, node) {
    const { site } = run;
    site.machines.get(node.id)?.shutDown();
    await run.until('it has stopped', () => !site.machines.has(node.id));
    await run.pass(5000);
    site.settings.set(node.name, { PCMK_node_start_state: 'standby' });
    return () => site.boot(node);
  },
  async failover({ faults }, node) {
    return () => faults.crash(node.name);
  },
  async commit(run, node) {
    const { site } = run;
    const marker = merge('crm_config', '<cluster_property_set id="committed"/>');
    return () => {
      let isAcknowledged = false;
      const request = { operation: 'transaction', requests: [parameter('a', 1), marker] } as const;
      void site.change(site.machines.get(node.id), request).then((isMade) => (isAcknowledged = isMade));
      return async () => {
        const copies: boolean[] = [];
        for (const machine of site.machines.values())
          void site.query(machine).then((cib = '') => copies.push(cib.includes('id="committed"')));
        await run.pass(2000);
        const expected = isAcknowledged || copies[0];
        assert.deepEqual(copies, [expected, expected, expected], 'all nodes agree, and keep an acknowledged change');
      };
    };
  },
  async shutdown({ site }, node) {
    return () => site.machines.get(node.id)?.shutDown();
  },
};

interface Kill {
  readonly episode: string;
  readonly victim: (typeof VICTIMS)[number];
  /** 0 is the DC, and 2 the node that the episode is about. */
  readonly role: number;
  /** The number of steps that come first. A step is a moment at which a daemon logs something. */
  readonly step: number;
}

/** @returns the number of steps, if `step` is beyond the last */
export async function playKill({ episode, victim, role, step }: Kill): Promise<number> {
  const run = new Run(SEED, FEATURES);
  const { site, faults } = run;
  let steps = 0;
  await run.play(async () => {
    const roles = rolesOf(site);
    const node = roles[2];
    const target = roles[role] as Member;
    await place(run, 'a', node);
    faults.rebootsFencedNodes = false;
    const check = (await (EPISODES[episode] as Episode)(run, node))();
    let read = site.log.length;
    const isDue = () => {
      if (site.log.length > read) steps++;
      read = site.log.length;
      return steps >= step;
    };
    if (step > 0) await run.pass(EPISODE_MS, isDue);
    if (steps < step) return;
    site.note(`*** ${target.name}: kill ${victim} at step ${step} of a ${episode}`);
    if (victim === 'launcher') site.machines.get(target.id)?.launcher?.crash();
    else faults.kill(target, victim, 0);
    await run.pass(EPISODE_MS);
    faults.rebootsFencedNodes = true;
    await run.recover();
    await check?.();
  });
  return steps;
}

/**
 * @param stride runs every so many combinations
 * @returns the number of runs
 * @throws the first violation
 */
export async function exploreKills(stride: number): Promise<number> {
  const lengths = new Map<string, number>();
  for (const episode of Object.keys(EPISODES))
    lengths.set(episode, await playKill({ episode, victim: 'cib', role: 0, step: Number.POSITIVE_INFINITY }));
  let combinations = 0;
  let runs = 0;
  await exploreAsync(async (choices: Choices) => {
    const [episode, length] = choices.pick([...lengths]);
    // In a failover, the third node is off.
    const role = choices.below(episode === 'failover' ? 2 : 3);
    const kill = { episode, role, victim: choices.pick(VICTIMS), step: choices.below(length + 1) };
    if (combinations++ % stride !== 0) return;
    runs++;
    await playKill(kill);
  });
  return runs;
}
