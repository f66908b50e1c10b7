import t from 'tap';
import { bench } from '../../../shell/harness.js';

t.test('verify reports a permission with an invalid XPath, which blocks no commit', async (t) => {
  const { run, output } = bench(t.testdir());
  const role = `role r read xpath:"//op[not (@timeout)]" deny xpath:"//primitive[@id=]]" deny xpath:"//op[frob()]"`;
  t.ok(await run('configure', role, 'commit'), output());
  t.ok(await run('primitive other Dummy', 'commit'));
  t.notMatch(output(), /XPath/);
  await run('verify');
  t.same(output().match(/.*XPath.*/g), [
    "WARNING: r: deny permission r-1 has an invalid XPath: unexpected ']' at column 17 of //primitive[@id=]]",
    "WARNING: r: deny permission r-2 has an invalid XPath: unknown function 'frob' at column 6 of //op[frob()]",
  ]);
});

t.test('a permission beyond a limit is reported, and blocks neither other edits nor its removal', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure', `role r read xpath:"//op[${'-'.repeat(300)}1]"`, 'commit'));
  t.match(output(), "locks the role's users out: XPath expression exceeds the limit of 200 levels of nesting");
  t.ok(await run('set vip.ip 192.0.2.9', 'commit', 'delete r', 'commit'), output());
});

t.test('a shortcut for a primitive that names a group gets the XPath that selects the group', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure', 'group g web', 'role r write meta:g:target-role write meta:vip:target-role', 'commit'));
  const xpath = "//group[@id='g']/meta_attributes/nvpair[@name='target-role']";
  t.strictSame(
    new Set(output().match(/WARNING: r: .*/g)),
    new Set([`WARNING: r: write permission r-0 selects nothing, because g is not a primitive: use xpath:"${xpath}"`]),
  );
});
