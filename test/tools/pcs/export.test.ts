/** An export names what pcs refuses to create, and its commands run. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { commandsIn, pcs } from '../../harness/pcs.js';

const primitive = (id: string, content = '', agent = 'class="ocf" provider="test"'): string =>
  `<primitive id="${id}" ${agent} type="Missing">${content}
    <operations><op id="${id}-op" name="monitor" interval="5"/></operations></primitive>`;

const set = (kind: string, id: string, values: Readonly<Record<string, string>>): string => {
  const pairs = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${kind} id="${id}">${pairs.join('')}</${kind}>`;
};

const cibOf = ({ node = '', resources = '', constraints = '', more = '' }): string =>
  `<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>
    <nodes><node id="1" uname="n1">${node}</node></nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints>${more}</configuration><status/></cib>`;

async function rebuild(t: Test, parts: Parameters<typeof cibOf>[0], isWatched = false) {
  const directory = t.testdir({ source: cibOf(parts) });
  const source = join(directory, 'source');
  const target = join(directory, 'target');
  writeFileSync(target, cibOf({}));
  let warnings = '';
  let errors = '';
  for (const line of [
    'node utilization',
    'resource config',
    'constraint config',
    'stonith config',
    'alert config',
    'tag config',
  ]) {
    const world = isWatched ? { progress: () => {} } : {};
    const { stdout, stderr } = await pcs(`-f ${source} ${line} --output-format=cmd`, world);
    warnings += stderr;
    for (const [, ...words] of commandsIn(stdout)) {
      const ran = await pcs(['-f', target, ...words]);
      if (ran.code !== 0) errors += ran.stderr;
    }
  }
  return { warnings, errors, cib: readFileSync(target, 'utf8') };
}

const resources = primitive('a') + primitive('b');
const SETS = '<resource_set id="ID-s"><resource_ref id="a"/><resource_ref id="b"/></resource_set>';
const twice = (xml: string): string => xml.replaceAll('ID', 'one') + xml.replaceAll('ID', 'two');

for (const xml of [
  '<rsc_order id="ID" first="a" then="b"/>',
  '<rsc_colocation id="ID" rsc="a" with-rsc="b" score="5"/>',
  '<rsc_ticket id="ID" rsc="a" ticket="t"/>',
  `<rsc_order id="ID">${SETS}</rsc_order>`,
  `<rsc_colocation id="ID" score="5">${SETS}</rsc_colocation>`,
  `<rsc_ticket id="ID" ticket="t">${SETS}</rsc_ticket>`,
  '<rsc_location id="ID" rsc="a"><rule id="ID-r" score="5"><expression id="ID-e" attribute="x" operation="defined"/></rule></rsc_location>',
]) {
  t.test(`a duplicate is rebuilt: ${xml}`, async (t) => {
    const rebuilt = await rebuild(t, { resources, constraints: twice(xml) });
    t.match(rebuilt, { warnings: /^$/, errors: /^$/, cib: /id="one".*id="two"/s });
  });
}

t.test('a second score for a node is named, and does not replace the first', async (t) => {
  const constraints = twice('<rsc_location id="ID" rsc="a" node="n1" score="5"/>');
  const rebuilt = await rebuild(t, { resources, constraints });
  t.match(rebuilt, { warnings: /^Warning: Omitting constraint 'two'.*\n$/, errors: /^$/, cib: /id="one"/ });
});

const LEVELS = twice('<fencing-level id="ID" target="n1" index="1" devices="d"/>');

for (const [parts, warnings] of [
  [{ more: `<fencing-topology>${LEVELS}</fencing-topology>` }, "fencing level 'two'"],
  [{ more: '<alerts><alert id="one" path="/a"><recipient id="r" value=""/></alert></alerts>' }, "recipient 'r'"],
  [{ resources, more: `<tags><tag id="one">${twice('<obj_ref id="a"/>')}</tag></tags>` }, "the repeated member 'a'"],
  [{ resources: '<bundle id="one"><podman image="i" run-command=""/></bundle>' }, "run-command of 'one'"],
] as const) {
  t.test(`${warnings} is named`, async (t) => {
    t.match(await rebuild(t, parts), { warnings, errors: /^$/, cib: /id="one"/ });
  });
}

t.test('an order within a group is named', async (t) => {
  const constraints = `<rsc_order id="plain" first="a" then="b"/><rsc_order id="sets">${SETS}</rsc_order>`;
  const rebuilt = await rebuild(t, { resources: `<group id="g">${resources}</group>`, constraints });
  t.match(rebuilt, { warnings: /'plain'.*\n.*'sets'/, errors: /^$/ });
});

t.test('constraints on an omitted bundle, and a rule without a score, are named', async (t) => {
  const bundle = '<bundle id="box"><rkt image="x"/></bundle>';
  const constraints = `<rsc_order id="o" first="a" then="box"/>
    <rsc_location id="l" rsc="a"><rule id="r"><expression id="e" attribute="x" operation="defined"/></rule></rsc_location>`;
  const rebuilt = await rebuild(t, { resources: resources + bundle, constraints });
  t.match(rebuilt, { warnings: /'o' on bundle 'box'.*\n.*'l' without a score/, errors: /^$/, cib: /<constraints\/>/ });
});

t.test('a clone of a non-OCF agent is rebuilt without the options that need OCF', async (t) => {
  const meta = set('meta_attributes', 'm', { promotable: 'true', 'globally-unique': 'true', 'clone-max': '2' });
  const rebuilt = await rebuild(t, { resources: `<clone id="c">${meta}${primitive('a', '', 'class="lsb"')}</clone>` });
  t.match(rebuilt, { warnings: /globally-unique.*'c'.*\n.*promotable/, errors: /^$/, cib: /name="clone-max"/ });
});

t.test('a utilization that is not an integer is named, and the others are rebuilt', async (t) => {
  const utilization = (id: string) => set('utilization', id, { cpu: '1.5', memory: '4' });
  const rebuilt = await rebuild(t, { node: utilization('u1'), resources: primitive('a', utilization('u2')) });
  t.match(rebuilt, { warnings: /cpu.*'u1'.*\n.*cpu.*'u2'/, errors: /^$/, cib: /"memory".*"memory"/s });
});

t.test('an id that pcs generates for something else is named', async (t) => {
  const first = primitive('a', set('meta_attributes', 'm', { priority: '1' }));
  const others = primitive('a-meta_attributes') + primitive('a-meta_attributes-priority');
  const { warnings } = await rebuild(t, { resources: first + others + primitive('b-meta_attributes') });
  t.match(warnings, /^Warning: .*'a-meta_attributes'.*\nWarning: .*'a-meta_attributes-priority'.*\n$/);
});

t.test("a terminal gets the warnings that upstream's exports lack", async (t) => {
  const rule = '<rule id="r" score="0"><expression id="e" attribute="x" operation="defined"/></rule>';
  const constraints = `<rsc_colocation id="inert">${SETS}</rsc_colocation><rsc_order id="one" first="a" then="b"/>
    <rsc_order id="two" first="a" then="b"><lifetime>${rule}</lifetime></rsc_order>`;
  const { warnings } = await rebuild(t, { resources, constraints }, true);
  t.match(warnings, /^Warning: Constraint 'two'.*--force/);
});

t.test('operations keep every time that the cluster reads', async (t) => {
  const operations = ['500ms', '700ms', 'PT9S'].map(
    (interval) => `<op id="op-${interval}" name="monitor" interval="${interval}" timeout="1500ms"/>`,
  );
  const rebuilt = await rebuild(t, { resources: primitive('a').replace(/<op .*\/>/, operations.join('')) });
  t.match(rebuilt, { warnings: /^$/, errors: /^$/, cib: /"500ms".*"700ms".*"PT9S"/s });
});
