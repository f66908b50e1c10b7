import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { findPacemaker, listsPacemaker } from '../../../daemon/clients/pacemaker/commands.js';
import { conditionalPatch } from '../../../daemon/clients/pacemaker/patch.js';

const cibOf = (featureSets: readonly string[]) =>
  parseXml(`<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="4">
    <configuration><resources/></configuration>
    <status>${featureSets.map((set, at) => `<nvpair id="n${at}" name="#feature-set" value="${set}"/>`).join('')}</status>
  </cib>`);

t.test('a patch ignores status updates only if every node accepts that', async (t) => {
  for (const [featureSets, updates] of [
    [['3.16.2', '3.20.0'], undefined],
    [['3.16.2', '3.20.1'], '4'],
    [[], '4'],
  ] as const) {
    const after = cibOf(featureSets);
    after.child('configuration')?.append(parseXml('<tags/>'));
    const source = conditionalPatch(cibOf(featureSets), after)?.child('version')?.child('source');
    t.strictSame([source?.get('epoch'), source?.get('num_updates')], ['7', updates], featureSets.join());
  }
});

t.test('the schema and the feature set are never written', async (t) => {
  for (const name of ['validate-with', 'crm_feature_set'])
    t.throws(() => conditionalPatch(cibOf([]), cibOf([]).set(name, '4.0')), { code: 'ENOTSUP' });
});

t.test('detection', async (t) => {
  const sockets = (...names: string[]) => names.map((name) => `0: 2 0 10000 1 01 77 @${name}@@@\n`).join('');
  t.ok(listsPacemaker(sockets('cib_ro', 'cib_rw', 'lrmd')));
  t.notOk(listsPacemaker(sockets('cib_ro', 'cib_rw', 'pacemakerd')), "our launcher's sockets for sbd");
  t.equal(findPacemaker({ METRONOME_DIR: '/lab/node1' }), undefined);
});
