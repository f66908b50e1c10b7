import t from 'tap';
import { UNKNOWN_AGENT } from '../../../daemon/fencer/device.js';
import { LocalDevices } from '../../../daemon/fencer/local.js';

t.test('a query that is mapped to fencing fails without running the agent', async (t) => {
  for (const action of ['monitor', 'list', 'status']) {
    const effects: unknown[] = [];
    const reasons: string[] = [];
    const local = new LocalDevices('n1', { effect: (effect) => effects.push(effect), log: () => {}, random: () => 0 });
    const parameters = { [`pcmk_${action}_action`]: 'Reboot' };
    local.register({ id: 'power', agent: 'fence_power', parameters }, UNKNOWN_AGENT, 'cib');
    const request = { action, target: 'n2', timeout: 20, delay: 0, client: 'test' };
    local.start(request, ['power'], ({ reason }) => reasons.push(reason), 0);
    local.dispatch(local.deadline ?? 0);
    t.same(effects, [], action);
    t.match(reasons, [/must not fence/]);
  }
});
