import t from 'tap';
import { LocalDevices } from '../../../daemon/fencer/local.js';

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
