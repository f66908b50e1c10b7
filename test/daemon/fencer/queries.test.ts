import t from 'tap';
import { LocalDevices } from '../../../daemon/fencer/local.js';
import { Fencers, type Setup } from './fencers.js';

t.test('a query that is mapped to fencing fails without running the agent', async (t) => {
  for (const action of ['monitor', 'list', 'status']) {
    const effects: unknown[] = [];
    const reasons: string[] = [];
    const local = new LocalDevices('n1', { effect: (effect) => effects.push(effect), log: () => {}, random: () => 0 });
    const parameters = { [`pcmk_${action}_action`]: 'Reboot' };
    local.register({ id: 'power', agent: 'fence_power', parameters }, 'cib');
    local.described('fence_power', undefined, 0);
    const request = { action, target: 'n2', timeout: 20, delay: 0, client: 'test' };
    local.start(request, ['power'], ({ reason }) => reasons.push(reason), 0);
    local.dispatch(local.deadline ?? 0);
    t.same(effects, [{ kind: 'describe', agent: 'fence_power' }], action);
    t.match(reasons, [/must not fence/]);
  }
});

t.test('the retry of a monitor keeps its timeout while the device is busy', async (t) => {
  const effects: unknown[] = [];
  const local = new LocalDevices('n1', { effect: (effect) => effects.push(effect), log: () => {}, random: () => 0 });
  local.register({ id: 'power', agent: 'fence_power', parameters: {} }, 'cib');
  local.described('fence_power', undefined, 0);
  const request = { delay: 0, client: 'test' };
  local.start({ ...request, action: 'monitor', timeout: 20 }, ['power'], () => {}, 0);
  local.start({ ...request, action: 'reboot', target: 'n2', timeout: 60 }, ['power'], () => {}, 0);
  local.ended(1, { status: 'done', exitStatus: 1, reason: '', output: '' }, 2000);
  local.ended(2, { status: 'done', exitStatus: 0, reason: '', output: '' }, 50_000);
  t.match(effects.at(-1), { run: 3, action: 'monitor', timeout: 17_000 });
});

const OK = { status: 'done', exitStatus: 0, reason: '', output: '' } as const;

/** A device that has begun a request at time 0. */
function busyDevice(first: object, parameters = {}) {
  const effects: string[] = [];
  const results: string[] = [];
  const effect = (each: { kind: string; run?: number; action?: string; timeout?: number }) =>
    effects.push([each.kind, each.run, each.action, each.timeout].filter(Boolean).join(' '));
  const local = new LocalDevices('n1', { effect, log: () => {}, random: () => 0 });
  local.register({ id: 'power', agent: 'fence_power', parameters }, 'cib');
  local.described('fence_power', { actions: ['reboot'], unfences: false, onTarget: [], targetParameter: undefined }, 0);
  const start = (more: object, now: number) => {
    const request = { action: 'monitor', timeout: 600, delay: 0, client: 'test', ...more };
    local.start(request, ['power'], ({ status }) => results.push(`${request.action} ${status}`), now);
  };
  start(first, 0);
  effects.length = 0;
  return { local, effects, results, start };
}

const REBOOT = { action: 'reboot', target: 'n2', timeout: 60 };
const SEARCH = { action: 'list', timeout: 60, isForFencing: true };

t.test('fencing cancels a hung query, which then runs again', async (t) => {
  for (const hung of [{ action: 'monitor' }, { action: 'status' }, { action: 'list' }, { ...SEARCH, timeout: 600 }]) {
    const { local, effects, results, start } = busyDevice(hung);
    start({ action: 'monitor' }, 500);
    start(REBOOT, 1000);
    t.same([effects, local.deadline], [[], 5000], 'a query has time to end by itself');
    local.tick(5000);
    local.tick(5500);
    t.same([effects.splice(0), local.deadline], [['cancel-run 1'], undefined], 'the fencing waits for the process');
    // An agent may exit with 0 on SIGTERM, after half of its output.
    local.ended(1, OK, 6000);
    t.same(effects.splice(0), ['run 2 reboot 60000'], 'it goes before the other queries');
    local.ended(2, OK, 9000);
    t.same(effects, [`run 3 ${hung.action} 600000`], 'with its whole timeout');
    t.same(results, ['reboot done'], 'the cancellation is no result');
  }
});

t.test('what a request cancels', async (t) => {
  const cancels = (running: object, waiting: object, parameters = {}) => {
    const { effects, start } = busyDevice(running, parameters);
    start(waiting, 30_000);
    return effects.includes('cancel-run 1');
  };
  t.ok(cancels({}, SEARCH), 'the search for a device precedes a monitor');
  t.ok(cancels({}, { ...REBOOT, action: 'on' }), 'so does unfencing');
  t.notOk(cancels(SEARCH, SEARCH), 'two searches would cancel each other for ever');
  t.notOk(cancels({}, { action: 'list' }), 'a query of a client waits');
  t.notOk(cancels({}, REBOOT, { pcmk_action_limit: '2' }), 'a slot is free');
  t.notOk(cancels({}, { ...REBOOT, delay: 10 }), 'the delay has not ended');
  for (const action of ['on', 'off', 'reboot']) t.notOk(cancels({ ...REBOOT, action }, REBOOT), `never ${action}`);
});

t.test("a running agent does not extend the time for the peers' replies, which decides the result", async (t) => {
  const fencers = new Fencers();
  const failing = { fails: 'reboot', takes_reboot: '4', pcmk_reboot_retries: '1', says: 'no route' };
  await fencers.start(1);
  fencers.configure({ devices: { a: failing, b: failing } });
  await fencers.host.timeline.play(10);
  fencers.fence({ timeout: 5000 });
  await fencers.host.timeline.play(60_000);
  t.match(fencers.log.join(), /All nodes failed, or are unable, to fence target; last error: no route/);
});

const GOOD = { pcmk_host_list: 'n3' };
const BROKEN = { ...GOOD, fails: 'reboot', pcmk_reboot_retries: '1' };

/** The switching actions and the result of a fencing with a timeout of 60 s, each after its time in seconds. */
async function fencingWith(setup: Setup): Promise<string[]> {
  const fencers = new Fencers();
  for (const id of [1, 2]) await fencers.start(id);
  fencers.configure(setup);
  await fencers.host.timeline.play(10);
  fencers.fence({ timeout: 60_000 });
  await fencers.host.timeline.play(400_000);
  return fencers.events.filter((event) => !/ list| status/.test(event)).map((event) => event.replace(/ n\d/g, ''));
}

for (const [check, action] of [
  ['dynamic-list', 'list'],
  ['status', 'status'],
]) {
  const slow = (seconds: number) => ({
    pcmk_host_check: `${check}`,
    lists: 'n3',
    [`takes_${action}`]: `${seconds}`,
    [`pcmk_${action}_timeout`]: '300',
  });
  const hung = slow(1000);

  t.test(`a hung ${action} does not hold up the other devices`, async (t) => {
    t.same(await fencingWith({ devices: { hung, good: GOOD } }), ['10 good reboot', '10 success']);
    t.same(await fencingWith({ devices: { hung, good: GOOD }, levels: ['good'] }), ['5 good reboot', '5 success']);
    t.same(
      await fencingWith({ devices: { hung, good: GOOD }, levels: ['hung', 'good'] }),
      ['60 good reboot', '60 success'],
      'the device of a level has the whole timeout',
    );
  });

  t.test(`a device with a slow ${action} is still used`, async (t) => {
    const used = async (setup: Setup) => (await fencingWith(setup)).map((event) => event.replace(/^\d+ /, ''));
    const alone = ['slow reboot', 'success'];
    t.same(await used({ devices: { slow: slow(30) } }), alone);
    t.same(await used({ devices: { slow: slow(2), good: GOOD } }), alone, 'in its turn');
    t.same(await used({ devices: { slow: slow(30), good: GOOD }, levels: ['slow', 'good'] }), alone, 'at its level');
    for (const broken of [BROKEN, { ...BROKEN, pcmk_reboot_timeout: '5' }])
      t.same(await used({ devices: { broken, slow: slow(30) } }), ['broken reboot', ...alone], 'after a failure');
  });
}
