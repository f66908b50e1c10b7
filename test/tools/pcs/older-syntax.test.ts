/** Command lines of pcs 0.9 to 0.11 have the effect of their current form, and print a notice. */

import t from 'tap';
import { pcs } from '../../harness/pcs.js';
import { bench } from '../../shell/harness.js';

const AGENT = 'class="ocf" provider="test" type="Missing"';
const CIB = `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
  <crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
  <resources>
    <template id="T" class="stonith" type="fence_missing"/>
    <primitive id="heir" template="T"/>
    <primitive id="left" class="stonith" type="fence_missing"/>
    <primitive id="right" class="stonith" type="fence_missing"/>
    <primitive id="app" ${AGENT}/>
    <clone id="dbs"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
      <primitive id="db" ${AGENT}><operations><op id="o" name="monitor" interval="5" role="Slave"/></operations></primitive>
    </clone>
    <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="vm" ${AGENT}><meta_attributes id="g"><nvpair id="g1" name="remote-node" value="guest"/></meta_attributes></primitive>
    <bundle id="box"><docker image="x" masters="1"/></bundle>
  </resources><constraints><rsc_location id="on-guest" rsc="app" node="guest" score="5"/></constraints>
  <fencing-topology>
    <fencing-level id="l1" index="1" target="n1" devices="left,right"/>
    <fencing-level id="l2" index="2" target="n1" devices="left"/>
    <fencing-level id="l3" index="1" target="n2" devices="left"/>
  </fencing-topology>
</configuration><status/></cib>`;

/** `{older|current}` marks the words that differ. `_` stands for a space inside an argument. */
const LINES = [
  ...['left', 'heir'].flatMap((id) => [
    `{resource|stonith} disable ${id}`,
    `{resource|stonith} update ${id} port=4 --force`,
    `{resource|stonith} meta ${id} priority=1`,
    `{resource|stonith} delete ${id}`,
    `{resource|stonith} op add ${id} monitor interval=9`,
  ]),
  '{resource create new stonith:|stonith create new }fence --force',
  '{resource delete|cluster node remove-remote} far',
  'constraint colocation add app {|with} dbs',
  '{stonith|resource} disable app',
  '{stonith|resource} delete app',
  'stonith level add 3 n1 {left,right|left right}',
  'stonith level remove 1 {n1|target n1}',
  'stonith level remove 1 {n1 left,right|target n1 stonith left right}',
  'stonith level delete 1 {|stonith} left',
  'stonith level delete 1 {left,right|stonith left right}',
  'stonith level clear {|target} n1',
  'stonith level clear {|stonith} left',
  'stonith level clear stonith {left,right|left right}',
  'resource create new ocf:test:Missing op monitor interval=7 role={Master|Promoted} --force',
  'resource op add db monitor interval=7 role={master|Promoted}',
  'resource op delete db monitor interval=5 role={Slave|Unpromoted}',
  'resource update db op monitor interval=8 role={Slave|Unpromoted} --force',
  'resource ban dbs n1 {--master|--promoted}',
  'resource move-with-constraint dbs n1 {--master|--promoted}',
  'resource bundle create new container docker image=x {masters|promoted-max}=1',
  'resource bundle update box container {masters=2|promoted-max=2 masters=}',
  'constraint colocation add app with {master|Promoted} dbs',
  'constraint colocation set dbs role={Master|Promoted} set app',
  'constraint order set dbs role={Slave|Unpromoted} set app',
  'constraint ticket add site {master|Promoted} dbs',
  'constraint ticket set dbs role={Master|Promoted} setoptions ticket=site',
  'constraint location dbs rule role={master|Promoted} defined_a',
  'constraint location app rule {score|score-attribute}=pingd defined_pingd',
  'constraint location app rule {date start=2030-01-01 gt|date_gt_2030-01-01}',
  'constraint location app rule {date end=2030-01-01 lt|date_lt_2030-01-01}',
  'constraint location app rule {date gt 2030-01-01_12:00|date_gt_2030-01-01T12:00}',
];

const argumentsOf = (line: string, form: string): string[] =>
  line
    .replace(/\{(.*)\|(.*)\}/, form)
    .split(/ +/)
    .map((word) => word.replaceAll('_', ' '));

for (const line of LINES) {
  t.test(line, async (t) => {
    const directory = t.testdir();
    const run = async (form: string) => {
      const { file, saved } = bench(directory, { cib: CIB });
      const { code, stderr } = await pcs(['-f', file, ...argumentsOf(line, form)]);
      t.equal(code, 0, form, { stderr });
      return { stderr, cib: saved().replace(/<cib [^>]*>/, '') };
    };
    const older = await run('$1');
    const current = await run('$2');
    t.equal(older.cib, current.cib);
    t.not(older.cib, CIB.replace(/<cib [^>]*>/, ''));
    t.match(older.stderr, /Deprecation Warning: (?:Older syntax|Using this command)/);
    t.notMatch(current.stderr, /Deprecation/);
  });
}

/** Commands without a current form, and their output followed by the CIB. */
const EFFECTS: Readonly<Record<string, RegExp>> = {
  'resource show heir': /^Resource: heir \(class=stonith/,
  'resource ban heir n1': /<rsc_location id="cli-ban-heir-on-n1"/,
  'resource delete vm': /^(?!.*(?:"vm"|"guest"))/s,
  'resource clone left': /<clone id="left-clone">\s*<primitive id="left"/,
  'resource unmanage left': /name="is-managed" value="false"/,
  'resource group add pdus left right': /<group id="pdus">\s*<primitive id="left"/,
  'stonith create new fence --group pdus --force': /<group id="pdus">\s*<primitive id="new" class="stonith"/,
  'constraint location app rule site eq hall_(1) or site ne string a_b': /value="hall \(1\)".*value="a b"/s,
  'constraint location app rule a eq 1_or_b_eq_2': /value="1".*value="2"/s,
  'stonith level clear n9': /id="l1".*id="l2".*id="l3"/s,
};

for (const [line, expected] of Object.entries(EFFECTS)) {
  t.test(line, async (t) => {
    const { file, saved } = bench(t.testdir(), { cib: CIB });
    const { code, stdout, stderr } = await pcs(['-f', file, ...argumentsOf(line, '')]);
    t.match({ code, stderr }, { code: 0, stderr: /Deprecation Warning/ });
    t.match(stdout + saved(), expected);
  });
}

t.test('a level with only one of its keywords gets the usage', async (t) => {
  const { file } = bench(t.testdir(), { cib: CIB });
  t.match(await pcs(`-f ${file} stonith level remove 2 n1 stonith left`), { code: 1, stderr: /^\nUsage: / });
});

t.test('the notice names only the words that changed', async (t) => {
  const { file } = bench(t.testdir(), { cib: CIB });
  const line = 'resource create new ocf:test:Missing password=secret op monitor role=Master --clone --force';
  const { stderr } = await pcs(`-f ${file} ${line}`);
  t.match(stderr, /replacing '--clone' with 'clone'\n.*replacing 'Master' with 'Promoted'\n/s);
  t.notMatch(stderr, /secret/);
});
