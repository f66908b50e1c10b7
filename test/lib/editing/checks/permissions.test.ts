import t from 'tap';
import { bench } from '../../../shell/harness.js';

t.test('a permission with an invalid XPath needs force, and then blocks no commit', async (t) => {
  const { run, output } = bench(t.testdir());
  const role = `role r read xpath:"//op[not (@timeout)]" deny xpath:"//primitive[@id=]]" deny xpath:"//op[frob()]"`;
  t.notOk(await run('configure', role, 'commit'));
  t.ok(await run('commit force'), output());
  t.ok(await run('primitive other Dummy', 'commit'));
  t.notMatch(output(), /XPath/);
  await run('verify');
  t.same(output().match(/.*XPath.*/g), [
    "ERROR: r: deny permission r-1 has an invalid XPath: unexpected ']' at column 17 of //primitive[@id=]]",
    "ERROR: r: deny permission r-2 has an invalid XPath: unknown function 'frob' at column 6 of //op[frob()]",
  ]);
});

t.test('a permission beyond a limit is reported, and blocks neither other edits nor its removal', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure', `role r read xpath:"//op[${'-'.repeat(300)}1]"`, 'commit force'));
  t.match(output(), "locks the role's users out: XPath expression exceeds the limit of 200 levels of nesting");
  t.ok(await run('set vip.ip 192.0.2.9', 'commit', 'delete r', 'commit'), output());
});

t.test('a shortcut for a primitive that names a group gets the XPath that selects the group', async (t) => {
  const { run, output } = bench(t.testdir());
  t.notOk(
    await run('configure', 'group g web', 'role r write meta:g:target-role write meta:vip:target-role', 'commit'),
  );
  const xpath = "//group[@id='g']/meta_attributes/nvpair[@name='target-role']";
  t.strictSame(
    new Set(output().match(/ERROR: r: .*/g)),
    new Set([`ERROR: r: write permission r-0 selects nothing, because g is not a primitive: use xpath:"${xpath}"`]),
  );
});
