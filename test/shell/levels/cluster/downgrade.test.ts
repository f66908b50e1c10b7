import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { installAgent } from '../cluster.js';
import { nodes } from './nodes.js';

/** A stopped node whose stored CIB has these properties, as `name=value`. */
function stored(t: Test, properties: string, resources = '') {
  const pairs = properties.replace(/(\S+)=(\S+)/g, '<nvpair id="$1" name="$1" value="$2"/>');
  const original = `<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" admin_epoch="0" epoch="7" num_updates="0">
    <configuration><crm_config><cluster_property_set id="set">${pairs}</cluster_property_set></crm_config>
    <nodes/><resources>${resources}</resources><constraints/></configuration></cib>`;
  const directory = t.testdir({ cib: { 'cib.xml': original, 'cib.xml.sig': 'old' } });
  const { step } = nodes(directory, { env: { METRONOME_DIR: directory, PATH: process.env['PATH'] ?? '' } });
  installAgent(directory);
  const read = (name = 'cib.xml'): string => readFileSync(join(directory, 'cib', name), 'utf8');
  return { step, original, read, files: () => readdirSync(join(directory, 'cib')).sort() };
}

t.test('the CIB gets the schema, the feature set and the names of the release', async (t) => {
  for (const [version, expected] of [
    ['2.1.5', /"3.16.1" validate-with="pacemaker-3.9".* epoch="7".*name="stonith-timeout".*"suicide"/s],
    ['3.0', /"3.20.0" validate-with="pacemaker-4.0".*name="stonith-timeout".*"fence"/s],
    ['3.0.2', /name="fencing-timeout"/],
  ] as const) {
    const { step, original, read, files } = stored(t, 'fencing-timeout=90 no-quorum-policy=fence start-interlock=true');
    t.match(await step(`cluster downgrade --dry-run ${version}`), {
      ok: true,
      said: /start-interlock needs metronome/,
    });
    t.equal(read(), original);
    for (const run of ['first', 'second']) t.match(await step(`cluster downgrade ${version}`), { ok: true }, run);
    t.match(read(), expected);
    t.match(await step('cluster downgrade 2.1'), { ok: true }, 'for another release');
    t.equal(read('cib.xml.metronome'), original);
    t.same(files(), ['cib.xml', 'cib.xml.metronome']);
  }
});

t.test('it names the resources that would lack the advised timeouts', async (t) => {
  const { step } = stored(t, '', '<primitive id="db" class="ocf" provider="heartbeat" type="Thing"/>');
  t.match(await step('cluster downgrade --dry-run 3.0'), {
    ok: true,
    said: /db: Pacemaker ignores .* op stop timeout=30s/,
  });
});

t.test('a refusal changes nothing', async (t) => {
  for (const [version, properties, resources, said] of [
    ['2.0', '', '', /Invalid Pacemaker version '2.0'/],
    ['latest', '', '', /Invalid Pacemaker version/],
    ['3.0', 'fencing-timeout=90 stonith-timeout=30', '', /keep only stonith-timeout/],
    ['2.1', '', '<primitive id="incomplete"/>', /invalid for Pacemaker 2.1.0/],
  ] as const) {
    const { step, original, read } = stored(t, properties, resources);
    t.match(await step(`cluster downgrade ${version}`), { ok: false, said });
    t.equal(read(), original);
  }
});
