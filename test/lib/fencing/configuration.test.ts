import t from 'tap';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { concerns } from '../../../lib/clients/cib/touches.js';
import { FENCING, readConfiguration } from '../../../lib/fencing/configuration.js';

const device = (id: string, more = '') =>
  `<primitive id="${id}" class="stonith" type="fence_x"><instance_attributes id="${id}-i">` +
  `<nvpair id="${id}-ip" name="ip" value="${id}.example"/></instance_attributes>${more}</primitive>`;
const stopped = (id: string) =>
  `<meta_attributes id="${id}-m"><nvpair id="${id}-r" name="target-role" value="Stopped"/></meta_attributes>`;

const cib = (options = '') =>
  parseXml(`<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" crm_feature_set="3.20.0"><configuration>
<crm_config><cluster_property_set id="o">${options}</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"><instance_attributes id="a"><nvpair id="rack" name="rack" value="b"/></instance_attributes></node>
<node id="2" uname="n2"/></nodes>
<resources>${device('plain')}${device('off', stopped('off'))}${device('not-here')}
<clone id="c">${device('cloned')}</clone><group id="g">${device('grouped')}</group></resources>
<constraints><rsc_location id="l1" rsc="not-here" node="n1" score="-INFINITY"/>
<rsc_location id="l2" rsc="g" node="n1" score="-10"/></constraints>
<fencing-topology><fencing-level id="f1" target="n1" index="1" devices="plain,cloned"/>
<fencing-level id="f2" target-pattern="n.*" index="2" devices="grouped"/>
<fencing-level id="f3" target-attribute="rack" target-value="b" index="1" devices="plain"/></fencing-topology>
</configuration><status/></cib>`);

const read = (node: string, options = '', watchdogSeconds?: number) =>
  readConfiguration(cib(options), { node, now: Date.UTC(2026, 0, 1), watchdogSeconds });

t.test('devices that a node may use', async (t) => {
  t.same(
    read('n1').devices.map(({ id }) => id),
    ['plain', 'cloned'],
  );
  t.same(
    read('n2').devices.map(({ id }) => id),
    ['plain', 'not-here', 'cloned', 'grouped'],
  );
  t.match(read('n1').devices[0], { agent: 'fence_x', parameters: { ip: 'plain.example' } });
});

t.test('levels and their targets', async (t) => {
  const { levels, hasAttribute } = read('n1');
  t.same(levels, [
    { target: { kind: 'name', name: 'n1' }, index: 1, devices: ['plain', 'cloned'] },
    { target: { kind: 'pattern', pattern: 'n.*' }, index: 2, devices: ['grouped'] },
    { target: { kind: 'attribute', name: 'rack', value: 'b' }, index: 1, devices: ['plain'] },
  ]);
  t.same([hasAttribute('n1', 'rack', 'b'), hasAttribute('n2', 'rack', 'b')], [true, false]);
});

t.test('nodes that self-fence', async (t) => {
  const option = (value: string) => `<nvpair id="w" name="stonith-watchdog-timeout" value="${value}"/>`;
  t.equal(read('n1').watchdog, undefined);
  t.same(read('n1', option('10s')).watchdog, { timeout: 10_000, nodes: ['n1', 'n2'] });
  t.equal(read('n1', option('-1')).watchdog, undefined);
  t.same(read('n1', option('-1'), 5).watchdog, { timeout: 10_000, nodes: ['n1', 'n2'] });
  t.match(read('n1', option('10s')).devices.at(-1), { id: 'watchdog', agent: 'fence_watchdog' });
});

t.test('changes of options that affect fencing are read', async (t) => {
  const option = (name: string, value: string) => `<nvpair id="x" name="${name}" value="${value}"/>`;
  const differences = new Map<string, boolean>();
  for (const { name, alias = name } of CLUSTER_OPTIONS.options) {
    for (const [before, after] of [
      ['', option(name, 'false')],
      ['', option(alias, '10')],
      [option(name, 'false'), option(name, 'true')],
      [option(name, 'none'), option(name, 'only-green')],
    ] as const) {
      const patch = writePatchset(diff(cib(before), cib(after)));
      const isOther = ['n1', 'n2'].some(
        (node) => JSON.stringify(read(node, before)) !== JSON.stringify(read(node, after)),
      );
      if (isOther) t.ok(concerns(patch, FENCING), `${before} → ${after}`);
      differences.set(name, concerns(patch, FENCING));
    }
  }
  t.same([differences.get('symmetric-cluster'), differences.get('maintenance-mode')], [true, false]);
  t.ok(concerns(writePatchset(diff(cib(option('any', '1')), cib())), FENCING), 'a deletion does not name the option');
});
