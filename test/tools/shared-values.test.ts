/** The tools on values that are shared by id-ref, inherited, or also set under a rule. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { cibsecret } from '../../tools/cibsecret/main.js';
import { crmAttribute } from '../../tools/crm_attribute.js';
import { crmResource } from '../../tools/crm_resource/main.js';
import { meta, primitive, type Sections } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';

function fileWith(t: Test, sections: Sections): CibFile {
  const cib = new CibFile(sections);
  // Later schemas allow no name in a reference to an nvpair.
  writeFileSync(cib.path, cib.text.replace(/validate-with="[^"]*"/, 'validate-with="pacemaker-3.9"'));
  t.teardown(() => cib.remove());
  return cib;
}

const PASSWORD = '<instance_attributes id="set"><nvpair id="pair" name="passwd" value="x"/></instance_attributes>';
const referring = (id: string): string =>
  primitive(id, `<instance_attributes id="${id}-set"><nvpair id-ref="pair" name="key"/></instance_attributes>`);

for (const [title, resources, parameter] of [
  ['a shared set', primitive('a', PASSWORD) + primitive('b', '<instance_attributes id-ref="set"/>'), 'passwd'],
  ['a shared nvpair', primitive('a', PASSWORD) + referring('b'), 'key'],
  ['a clone', `<clone id="a">${PASSWORD}${primitive('b')}</clone>`, 'passwd'],
  ['a group without the parameter', `<group id="a">${primitive('b')}</group>`, 'passwd'],
] as const) {
  t.test(`cibsecret leaves no resource without its secret: ${title}`, async (t) => {
    const cib = fileWith(t, { resources });
    const env = { PCMK_secrets_dir: join(cib.directory, 'secrets') };
    const run = (line: string) => cib.run(cibsecret, line, { env });
    const before = cib.text;
    t.match(await run('set a passwd x'), { code: 78, stderr: `cibsecret --no-cib set b ${parameter}` });
    t.equal(cib.text, before);
    t.notOk(existsSync(env.PCMK_secrets_dir));
    await run(`--no-cib set b ${parameter} x`);
    t.same(await run('set a passwd x'), { code: 0, stdout: '', stderr: '' });
  });
}

t.test('cibsecret accepts the parameter of a cloned primitive', async (t) => {
  const cib = fileWith(t, { resources: `<clone id="c">${primitive('a', PASSWORD)}</clone>` });
  t.match(await cib.run(cibsecret, 'stash a passwd', { env: { PCMK_secrets_dir: cib.directory } }), { code: 0 });
});

t.test('each instance of a unique clone needs its own secret', async (t) => {
  const unique = meta('c', { 'globally-unique': 'true', 'clone-max': '2' });
  const cib = fileWith(t, { resources: `<clone id="c">${unique}${primitive('a', PASSWORD)}</clone>` });
  const { stderr } = await cib.run(cibsecret, 'stash a passwd', { env: { PCMK_secrets_dir: cib.directory } });
  t.match(stderr, /set a:0 passwd\n.*set a:1 passwd\n/);
});

t.test('crm_resource deletes a reference to an nvpair from the named resource only', async (t) => {
  const cib = fileWith(t, { resources: primitive('a', PASSWORD) + referring('b') + referring('c') });
  t.match(await cib.run(crmResource, '-r c -d key'), { code: 0, stdout: "Deleted 'c' option: id=(null) name=key\n" });
  t.match(cib.text, '<instance_attributes id="c-set"/>');
  t.equal((await cib.run(crmResource, '-r b -g key')).stdout, 'x\n');
});

t.test('crm_resource sets a meta-attribute of a bundled primitive', async (t) => {
  const resources = `<bundle id="b"><podman image="i"/><network control-port="3121"/>${primitive('a')}</bundle>`;
  const cib = fileWith(t, { resources });
  t.match(await cib.run(crmResource, '-r a --meta -p priority -v 5'), { code: 0, stdout: /^Set 'a' option/ });
  t.equal((await cib.run(crmResource, '-r a --meta -g priority')).stdout, '5\n');
});

t.test('crm_attribute --pattern changes each name once', async (t) => {
  const cib = fileWith(t, {
    nodes: `<node id="1" uname="n1"><instance_attributes id="later">
      <rule id="rule" score="0"><date_expression id="date" operation="gt" start="2090-01-01"/></rule>
      <nvpair id="later-c" name="c" value="50"/></instance_attributes>
      <instance_attributes id="plain"><nvpair id="plain-c" name="c" value="1"/></instance_attributes></node>`,
  });
  await cib.run(crmAttribute, '-N n1 -P ^c -v value++');
  t.match(cib.text, 'id="plain-c" name="c" value="2"');
  await cib.run(crmAttribute, '-N n1 -P ^c -D');
  t.notMatch(cib.text, 'plain-c');
  t.match(cib.text, 'later-c');
});
