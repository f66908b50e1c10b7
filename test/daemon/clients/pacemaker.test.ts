import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { findPacemaker, listsPacemaker } from '../../../daemon/clients/pacemaker/commands.js';
import { refuseIgnoredSettings } from '../../../daemon/clients/pacemaker/ignored.js';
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

t.test('a setting that this Pacemaker would ignore is not written', async (t) => {
  const withOption = (version: string, name: string, value = 'false') =>
    parseXml(`<cib><configuration><crm_config><cluster_property_set id="options">
      <nvpair id="version" name="dc-version" value="${version}-a3f4"/><nvpair id="option" name="${name}" value="${value}"/>
    </cluster_property_set></crm_config></configuration></cib>`);
  const change = (version: string, from: string, to: string) => () =>
    refuseIgnoredSettings(withOption(version, from), withOption(version, to));
  t.throws(
    change('3.0.1', 'stonith-enabled', 'fencing-enabled'),
    /3\.0\.1 ignores fencing-enabled: use stonith-enabled/,
  );
  t.throws(change('3.0.2', 'stonith-enabled', 'start-interlock'), /start-interlock needs metronome's daemons/);
  t.doesNotThrow(change('3.0.10', 'stonith-enabled', 'fencing-enabled'));
  t.doesNotThrow(change('2.1.5', 'fencing-enabled', 'fencing-enabled'), 'one that is there stops no other change');
  t.doesNotThrow(change('2.1.5', 'fencing-enabled', 'stonith-enabled'));
});
