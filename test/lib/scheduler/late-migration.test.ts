import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

const DISK = `<primitive id="disk" class="stonith" type="fence_scsi">${meta('disk', { provides: 'unfencing' })}</primitive>`;
const RECORD = '<migration id="vm" source="1" target="n2"/>';

/** `vm` prefers n3, and was migrating from n1 to n2 when n1 was fenced. */
function destination(more: Partial<Situation>): string | undefined {
  const cib = cibOf({
    options: { 'fencing-enabled': 'true' },
    resources: DISK + primitive('vm'),
    constraints: '<rsc_location id="l" rsc="vm" node="n3" score="100"/>',
    status: RECORD,
    ...more,
  });
  return schedule(parseXml(cib), { now: Date.UTC(2026, 0, 1), safeguards: true }).resourcesById.get('vm')?.assigned
    ?.name;
}

t.test('only an interrupted migration confines a resource, and only until its source is unfenced', async (t) => {
  t.equal(destination({}), 'n2');
  t.equal(destination({ attributes: { n2: { standby: 'on' } } }), undefined, 'the target cannot run it');
  t.equal(destination({ status: RECORD.replace('/>', ' tracked="true"/>') }), 'n3', 'the source was not fenced');
  t.equal(
    destination({ transient: { n1: { '#node-unfenced': '1' } } }),
    'n3',
    'the record has outlasted the unfencing',
  );
  t.equal(
    destination({ resources: DISK + primitive('vm', meta('vm', { requires: 'fencing' })) }),
    'n3',
    'it needs no disk',
  );
});
