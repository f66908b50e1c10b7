/** After Pacemaker's message, the tools say what is wrong: on a terminal and with -V, but not to a script. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cibadmin } from '../../tools/cibadmin/main.js';
import { crmDiff } from '../../tools/crm_diff.js';
import { crmVerify } from '../../tools/crm_verify.js';
import { primitive } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';

const cib = new CibFile({
  resources: primitive('web', '\n<operations>\n<op id="watch" name="monitor" interval="9s"/></operations>'),
});
t.teardown(() => cib.remove());

function saved(name: string, text: string): string {
  const file = join(cib.directory, name);
  writeFileSync(file, text);
  return file;
}
const lineOf = (text: string, part: string): number => text.split('\n').findIndex((line) => line.includes(part)) + 1;

const PATCH = `<diff format="2"><version><source admin_epoch="0" epoch="0" num_updates="0"/>
  <target admin_epoch="0" epoch="1" num_updates="0"/></version>
  <change operation="delete" path="/cib/configuration/resources/primitive[@id='web']"/></diff>`;

const CASES: readonly [args: readonly string[], diagnosis: RegExp][] = [
  [['-Q', '--xpath', "//primitive[@id='wbe']"], /matches nothing/],
  [['-Q', '--xpath', "//primitive[@id='web'"], /^ {23}\^$/m],
  [['-D', '--xpath', "//primitive[@id='web'"], /^ {23}\^$/m],
  [['-M', '--xpath', '//op', '-X', '<op timeout="9s"/>'], /matches, but the XML has no id/],
  [['-M', '-X', '\n<op id="watch" on-fail="restrat"/>'], /line 2: web: invalid value 'restrat' for on-fail.*restart/],
  [['-Q', '--xpath', 'count(//op)'], /gives a value, but no nodes/],
  [['-M', '-X', '<op id="wach" timeout="9s"/>'], /no <op id="wach">; did you mean watch/],
  [['-P', '-X', '<cib/>'], /Expected a patch/],
  [['-R', '-X', '<cib admin_epoch="0" epoch="0" num_updates="0"><configuration/></cib>'], /has revision 0.0.0/],
  [['-P', '-X', PATCH], /crm_diff --no-version/],
];

for (const [args, diagnosis] of CASES)
  t.test(`cibadmin ${args[0]}: ${diagnosis.source}`, async (t) => {
    const [plain, verbose] = [await cib.run(cibadmin, args), await cib.run(cibadmin, ['-V', ...args])];
    t.match(verbose.stderr, diagnosis);
    t.notMatch(plain.stderr, diagnosis);
    t.equal(verbose.code, plain.code);
    t.ok(verbose.stderr.includes(plain.stderr.split('\n').at(-2) ?? ''));
  });

t.test('an invalid XPath fails every operation, also in a script', async (t) => {
  const before = cib.text;
  const input = ['-X', '<op id="watch" timeout="9s"/>'];
  for (const words of [['-Q'], ['-D'], ['-d', '--force'], ['-M', ...input], ['-R', ...input], ['-C', ...input]])
    for (const xpath of ["//primitive[@id='web'", '//op[frob()]', '//op[count(1)]', '']) {
      const ran = await cib.run(cibadmin, [...words, '--xpath', xpath]);
      t.match(ran, { code: 64, stderr: /^cibadmin: invalid XPath: / }, `${words[0]} ${xpath}`);
    }
  t.equal(cib.text, before);
  for (const xpath of ["//primitive[@id='wbe']", '//op[last() = 2]'])
    t.same(await cib.run(cibadmin, ['-D', '--xpath', xpath]), { code: 0, stdout: '', stderr: '' }, xpath);
});

t.test('a patch between files of one revision is not blamed on another revision', async (t) => {
  const edited = saved('edited.xml', cib.text.replace('9s', '8s'));
  const patch = saved('patch.xml', (await cib.run(crmDiff, ['-o', cib.path, '-n', edited])).stdout);
  for (const { code, stderr } of [
    await cib.run(cibadmin, ['-V', '--patch', '-x', patch]),
    await cib.run(crmDiff, ['-V', '--cib', '-o', cib.path, '-p', patch]),
  ]) {
    t.equal(code, 103);
    t.match(stderr, /The patch does not raise the revision.*--no-version/);
    t.notMatch(stderr, 'another revision');
  }
});

t.test("the patch of crm_diff's example applies, if the new file is an edited copy", async (t) => {
  const copy = new CibFile({ resources: primitive('web') });
  t.teardown(() => copy.remove());
  const files: Record<string, string> = {
    'cib-old.xml': copy.path,
    'cib-new.xml': saved('new.xml', copy.text.replace('id="web"', 'id="web" description="edited"')),
  };
  const [, example = ''] = /crm_diff (.*) > patch.xml/.exec((await copy.run(crmDiff, '--help')).stdout) ?? [];
  const words = example.split(' ').map((word) => files[word] ?? word);
  t.match(await copy.run(cibadmin, ['--patch', '-X', (await copy.run(crmDiff, words)).stdout]), { code: 0 });
  t.match(copy.text, 'description="edited"');
});

t.test('crm_verify names the line, the value and what would be right', async (t) => {
  const text = cib.text.replace('<op ', '<op on-fail="restrat" ');
  const file = saved('bad.xml', text);
  const diagnosis = new RegExp(`bad.xml:${lineOf(text, 'restrat')}: web: invalid value 'restrat' for on-fail.*restart`);
  t.match((await cib.run(crmVerify, ['-V', '-x', file])).stderr, diagnosis);
  t.notMatch((await cib.run(crmVerify, ['-x', file])).stderr, diagnosis);
});

t.test('a bare ampersand is reported at its line', async (t) => {
  const text = cib.text.replace('<op ', '<!-- & -->\n<op description="R&D" ');
  const file = saved('amp.xml', text);
  const diagnosis = new RegExp(`amp.xml:${lineOf(text, 'R&D')}:\\d+: an ampersand must be written as &amp;`);
  t.match((await cib.run(crmVerify, ['-V', '-x', file])).stderr, diagnosis);
  t.match((await cib.run(crmDiff, ['-V', '-o', cib.path, '-n', file])).stderr, diagnosis);
  t.match((await cib.pcs(['cluster', 'cib-push', file])).stderr, `${lineOf(text, 'R&D')}`);
});
