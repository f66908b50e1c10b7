import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { SavedInputs } from '../../../daemon/scheduler/inputs.js';
import { SchedulerService } from '../../../daemon/scheduler/service.js';
import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';

t.test('deprecations and legacy names are logged once, other findings with every transition', async (t) => {
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'options', { 'stonith-enabled': 'false', 'pe-error-series-max': 0 }),
    resources:
      primitive('a', meta('a', { 'is-managed': 'default', priority: '#default' })) +
      primitive('b', meta('b', { 'target-role': 'bogus' })),
  });
  const lines: string[] = [];
  const service = new SchedulerService(new SavedInputs(t.testdir()), (_level, text) => lines.push(text));
  const logged = async (transition: number): Promise<string> => {
    await service.request({ cib, now: 0, transition });
    return lines.splice(0).join('\n');
  };
  const first = await logged(1);
  const second = await logged(2);
  for (const once of [/setting is-managed/, /'#default'/, /legacy name 'stonith-enabled'/]) {
    t.match(first, once);
    t.notMatch(second, once);
  }
  for (const each of [first, second]) t.match(each, /bogus/);
});

t.test('a saved input has its time, and is saved again if time changes the actions', async (t) => {
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'o', { 'fencing-enabled': 'false', 'no-quorum-policy': 'ignore' }),
    nodes: '<node id="1" uname="node1"/>',
    resources: primitive('a'),
    constraints: `<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">
      <date_expression id="d" operation="lt" end="2000-01-01"/></rule></rsc_location>`,
    status: '<node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>',
  });
  for (const text of [cib, cib.replace('<cib ', '<cib execution-date="7" ')]) {
    const dates: (string | undefined)[] = [];
    const inputs = new SavedInputs('');
    inputs.save = async (_series, saved) => void dates.push(parseXml(saved).get('execution-date'));
    const service = new SchedulerService(inputs, () => {});
    for (const now of [1500, 9000, 1e12]) await service.request({ cib: text, now, transition: 1 });
    t.same(dates, ['1', '1000000000']);
  }
});

t.test("an input that waits to be saved does not keep the scheduler's result in memory", async (t) => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  const waiting: { failed: unknown; options: WeakRef<object> }[] = [];
  const inputs = new SavedInputs('');
  inputs.save = async (_series, _text, options, failed) => void waiting.push({ failed, options: new WeakRef(options) });
  const service = new SchedulerService(inputs, () => {});
  for (const id of ['a', 'b'])
    await service.request({ cib: cibWith({ resources: primitive(id) }), now: 0, transition: 1 });
  await nextTurn();
  collectGarbage();
  t.equal(waiting.length, 2);
  t.ok(waiting[0]?.options.deref() === undefined);
});
