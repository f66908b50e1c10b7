import t from 'tap';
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
  const [first, second] = [await logged(1), await logged(2)];
  for (const once of [/setting is-managed/, /'#default'/, /legacy name 'stonith-enabled'/]) {
    t.match(first, once);
    t.notMatch(second, once);
  }
  for (const each of [first, second]) t.match(each, /bogus/);
});
