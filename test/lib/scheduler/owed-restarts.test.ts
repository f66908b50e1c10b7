import t from 'tap';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { primitive } from '../../harness/cib.js';
import { incidentCib, NOW } from './history.js';

/** Whether a record restarts a resource whose last operation is a probe. */
function restartsAfterProbe(attributes: string): boolean | undefined {
  const status = `<restart id="web-on-n1" operation="9:9:0:old" ${attributes}/>`;
  const cib = incidentCib({ resources: primitive('web'), active: { web: 'n1' }, status });
  for (const entry of cib.walk())
    if (entry.id === 'web_last_0') entry.set('operation', 'monitor').set('operation_key', 'web_monitor_0');
  return schedule(cib, { now: NOW * 1000, safeguards: true }).graph?.synapses.some(
    ({ action }) => action.task === 'stop',
  );
}

t.equal(restartsAfterProbe('outlasts-refresh="9:9:0:old"'), true, 'an owed restart survives a refresh');
t.equal(restartsAfterProbe(''), false, 'a record that 0.9.0 has left behind restarts nothing');
t.equal(restartsAfterProbe('outlasts-refresh="1:1:0:older"'), false, 'nor does one that 0.9.0 has overwritten');
