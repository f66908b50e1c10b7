import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { newRecord, type PatchRecord, readRecord, recordXml, resumed } from '../../../lib/patching/record.js';
import { cibWith } from '../../harness/cib.js';

const PATCH = { command: 'install --token=secret', isReboot: true };
const LATER = new Date(2000);
const former = { standby: 'off', transientStandby: null, targetRole: null, baseline: [] };
const RECORD: PatchRecord = { ...newRecord(PATCH, new Date(1000), ['b', 'c']), done: ['a'], former };
const stored = (record: unknown) => parseXml(cibWith({ crm_config: serialize(recordXml(record as PatchRecord)) }));

t.test('the CIB holds the record, but not the command', async (t) => {
  t.strictSame(readRecord(stored(RECORD)), RECORD);
  t.notMatch(serialize(stored(RECORD)), 'secret');
  t.equal(readRecord(parseXml(cibWith({}))), undefined);
});

t.test('a damaged record is refused', async (t) => {
  const damages = [
    { id: 'a b' },
    { pending: 'b' },
    { done: [1] },
    { former: {} },
    { former: { ...former, standby: 1 } },
  ];
  for (const record of [null, 'text', ...damages.map((damage) => ({ ...RECORD, ...damage }))])
    t.throws(() => readRecord(stored(record)), /Invalid property 'cluster-patch'/);
});

t.test('resuming', async (t) => {
  t.strictSame(resumed(RECORD, PATCH, LATER, ['a', 'b', 'c']), RECORD);
  t.strictSame(resumed(RECORD, PATCH, LATER, ['d', 'a', 'c']), { ...RECORD, pending: ['c', 'd'], former: undefined });
  for (const other of [{ command: 'install' }, { isReboot: false }]) {
    const { id, done, pending, former: kept } = resumed(RECORD, { ...PATCH, ...other }, LATER, ['a', 'b', 'c']);
    t.strictSame([id, done, pending, kept], [LATER.toISOString(), [], ['b', 'c', 'a'], former], 'it starts over');
  }
});
