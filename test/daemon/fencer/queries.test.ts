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
