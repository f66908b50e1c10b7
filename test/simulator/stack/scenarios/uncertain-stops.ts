/** An agent's answer cannot show that the service has stopped: it lacks its software, or gets other parameters. */
import assert from 'node:assert/strict';
import { Exit } from '../../../../cib/cluster/history/operation.js';
import type { ResourceAction } from '../../../../lib/clients/executor/executor.js';
import type { Member } from '../../../../lib/clients/membership/membership.js';
import { REMOTE } from '../configuration.js';
import { cleanUp, parameter, refresh, targetRole } from '../operator.js';
import type { Run } from '../run.js';
import type { Site } from '../site.js';
import { readStatus } from '../status.js';
import { apply, logOf, place, rolesOf, type Scenario } from './steps.js';

const features = { hasExtra: true };
/** Longer than `failure-timeout`. */
const OBSERVATION_MS = 120_000;

/** The agent of `x` exits with this status and changes nothing. Without a status, it works. */
function answer(site: Site, exitOf: (node: string, action: ResourceAction) => number | undefined, id = 'x'): void {
  site.reality.secretFailure = (node, action) => {
    const exit = action.resource === id ? exitOf(node, action) : undefined;
    return exit === undefined ? undefined : { status: 'done', exit };
  };
}

const failProbes = (site: Site, home: string, exit: number, id = 'x'): void =>
  answer(
    site,
    (node, { action, parameters }) =>
      node === home && action === 'monitor' && !parameters['CRM_meta_interval'] ? exit : undefined,
    id,
  );

/** @returns the node of `x`, which is not the DC */
async function placeAwayFromDc(run: Run): Promise<Member> {
  const [, home] = rolesOf(run.site);
  await place(run, 'x', home);
  return home;
}

async function statusOf(run: Run): Promise<string> {
  let status = '';
  void readStatus(run.site).then((text) => (status = text));
  await run.pass(1000);
  return status;
}

async function expectBlock(run: Run, home: string, id = 'x'): Promise<void> {
  assert.doesNotMatch(await logOf(run, OBSERVATION_MS), /(?:start|stop|promote) operation|is fenced/);
  const status = await statusOf(run);
  assert(status.includes(`crm_resource --cleanup --override second-copy --resource ${id} --node ${home}`), status);
}

const blockedAfter = (exit: number, lose: (run: Run, home: Member) => void): Scenario => ({
  features,
  async play(run) {
    const { site } = run;
    const home = await placeAwayFromDc(run);
    failProbes(site, home.name, exit);
    lose(run, home);
    await expectBlock(run, home.name);
    void cleanUp(site);
    await expectBlock(run, home.name);
    answer(site, () => undefined);
    assert.match(await logOf(run, 30_000), /Result of monitor operation for x on \w+: OK/);
    assert.deepEqual(site.reality.places('x'), [home.name]);
  },
});

/** `x` gets a new parameter, with which its start fails on its node. Only that parameter reaches what it has started. */
async function failAfterChange(
  run: Run,
  exits: { readonly stop?: number; readonly monitor?: number },
): Promise<string> {
  const { site } = run;
  const { name: home } = await placeAwayFromDc(run);
  let hasFailed = false;
  site.fault = (node, { resource, action }) => {
    const fails = node === home && resource === 'x' && action === 'start';
    hasFailed ||= fails;
    return fails;
  };
  answer(site, (node, { action, parameters }) => {
    if (node !== home || !hasFailed) return undefined;
    return parameters['state'] === '1' ? exits[action as keyof typeof exits] : Exit.ok;
  });
  void site.change(site.dc, parameter('x', 1));
  await run.pass(10_000, () => hasFailed);
  return home;
}

const typo = (stop: number, monitor: number): Scenario => ({
  features,
  async play(run) {
    const { site } = run;
    const home = await failAfterChange(run, { stop, monitor });
    site.reality.set(home, 'x', undefined);
    assert.doesNotMatch(await logOf(run, 20_000), /Requesting fencing/);
    assert.equal(site.reality.places('x').length, 1, 'x recovers on another node');
  },
});

/** @param retries each makes the cluster probe and stop the blocked resource again */
const blockedByTypo = (...retries: ((run: Run, home: Member) => void)[]): Scenario => ({
  features,
  async play(run) {
    const { site } = run;
    const home = await failAfterChange(run, { stop: Exit.error, monitor: Exit.error });
    for (const retry of [() => {}, ...retries]) {
      retry(run, site.nodelist.find(({ name }) => name === home) as Member);
      assert.doesNotMatch(await logOf(run, OBSERVATION_MS), /Requesting fencing/);
      assert.deepEqual(site.reality.places('x'), [home]);
      assert.match(await statusOf(run), new RegExp(`x is blocked, and may still run on ${home}`));
    }
    site.fault = () => false;
    answer(site, () => undefined);
    void cleanUp(site);
    await run.pass(20_000);
    assert.doesNotMatch(await statusOf(run), /is blocked/);
    assert.equal(site.reality.places('x').length, 1);
  },
});

/** @param meanwhile begins when the program is gone */
const missingForAMoment = (meanwhile: (run: Run) => void, expected: RegExp): Scenario => ({
  features,
  async play(run) {
    const { site } = run;
    const home = await placeAwayFromDc(run);
    answer(site, (node) => (node === home.name ? Exit.notInstalled : undefined));
    meanwhile(run);
    const log = await logOf(run, 25_000);
    answer(site, () => undefined);
    const all = `${log}\n${await logOf(run, OBSERVATION_MS)}`;
    assert.match(all, expected);
    assert.doesNotMatch(all, /Requesting fencing|Result of .*: Not installed/);
    await apply(run, targetRole('x', 'Started'));
  },
});

const keepsDependants = (isGrouped: boolean): Scenario => ({
  features: { isGrouped },
  async play(run) {
    const { site } = run;
    const [home = ''] = site.reality.places('a');
    failProbes(site, home, Exit.notInstalled, 'a');
    refresh(site, 'a');
    await expectBlock(run, home, 'a');
    assert.deepEqual(site.reality.places('b'), [home]);
    await apply(run, targetRole('b', 'Stopped'));
    await apply(run, targetRole('b', 'Started'));
    assert.deepEqual(site.reality.places('b'), [], 'an operator stops it, and it does not start on a doubtful base');
    answer(site, () => undefined);
    await run.pass(30_000);
    assert.deepEqual(site.reality.places('b'), [home]);
  },
});

export const UNCERTAIN_STOPS: Readonly<Record<string, Scenario>> = {
  'a monitor that reports "not installed" for 25 s is no failure': missingForAMoment(() => {}, /^\s*$/),
  'a stop that reports "not installed" for 25 s is repeated': missingForAMoment(
    ({ site }) => void site.change(site.dc, targetRole('x', 'Stopped')),
    /Result of stop operation for x on \w+: OK/,
  ),
  'a blocked probe leaves the later members of its group running': keepsDependants(true),
  'a blocked probe leaves its dependants running': keepsDependants(false),
  'a started resource is blocked if its probe reports "not installed"': blockedAfter(Exit.notInstalled, ({ site }) =>
    refresh(site, 'x'),
  ),
  'a started resource is blocked if its probe reports an invalid parameter after a restart of the executor':
    blockedAfter(Exit.invalidParameter, ({ faults }, home) => faults.kill(home, 'executor', 0)),
  'a started resource is blocked on a remote node too': {
    features: { remote: 'movable' },
    async play(run) {
      failProbes(run.site, REMOTE, Exit.notInstalled, 'r');
      refresh(run.site, 'r');
      await expectBlock(run, REMOTE, 'r');
    },
  },
  'no other instance is promoted while the probe of the primary reports "not installed"': {
    features: { promotionScores: [30, 20, 10] },
    async play(run) {
      failProbes(run.site, 'node1', Exit.notInstalled, 'db');
      refresh(run.site, 'db');
      await expectBlock(run, 'node1', 'db');
    },
  },
  'a primary stays promoted while the probe of a replica reports "not installed"': {
    features: { promotionScores: [30, 20, 10] },
    async play(run) {
      failProbes(run.site, 'node2', Exit.notInstalled, 'db');
      refresh(run.site, 'db');
      await expectBlock(run, 'node2', 'db');
      assert.equal(run.site.reality.of('node1').get('db'), 'promoted');
    },
  },
  'a forced cleanup ends the block of a started resource': {
    features,
    async play(run) {
      const { site } = run;
      const home = await placeAwayFromDc(run);
      failProbes(site, home.name, Exit.notInstalled);
      refresh(site, 'x');
      await expectBlock(run, home.name);
      site.reality.set(home.name, 'x', undefined);
      void site.machines.get(home.id)?.controller?.request({ kind: 'forget', resource: 'x', isStopped: true });
      await run.pass(10_000);
      assert.equal(site.reality.places('x').length, 1);
    },
  },
  'the stop after a failed start stops what the new parameters have started': {
    features,
    async play(run) {
      const home = await failAfterChange(run, {});
      await run.pass(20_000);
      assert.equal(run.site.reality.places('x').length, 1, 'x runs once');
      assert(!run.site.reality.of(home).has('x'));
    },
  },
  'a typo that the stop and the probe reject fences no node': typo(Exit.invalidParameter, Exit.invalidParameter),
  'a typo that fails the stop fences no node if the probe finds nothing': typo(Exit.error, Exit.notRunning),
  'a resource is blocked if its stop and its probe both fail with the new parameters': blockedByTypo(
    ({ site }) => void cleanUp(site),
    ({ site }) => refresh(site, 'x'),
  ),
  'the block of a failed stop outlives the controller': blockedByTypo(({ faults }, home) =>
    faults.kill(home, 'controller', 0),
  ),
  'the block of a failed stop outlives the executor': blockedByTypo(({ faults }, home) =>
    faults.kill(home, 'executor', 0),
  ),
  'a failed stop gets a node fenced again once a probe has ended the block': {
    features,
    async play(run) {
      const { site } = run;
      const home = await failAfterChange(run, { stop: Exit.error, monitor: Exit.error });
      await run.pass(20_000);
      answer(site, (node, { action }) => (node === home && action === 'stop' ? Exit.error : undefined));
      void cleanUp(site);
      await run.pass(20_000);
      run.oracle.fencing.blame(home);
      run.faults.rebootsFencedNodes = false;
      void site.change(site.dc, parameter('x', 2));
      assert.match(await logOf(run, 20_000), new RegExp(`${home} is fenced`));
    },
  },
  'a node is fenced if it cannot stop what the new parameters have started': {
    features,
    async play(run) {
      const home = await failAfterChange(run, { stop: Exit.error });
      run.oracle.fencing.blame(home);
      run.faults.rebootsFencedNodes = false;
      assert.match(await logOf(run, 20_000), new RegExp(`${home} is fenced[\\s\\S]*start operation for x`));
    },
  },
};
