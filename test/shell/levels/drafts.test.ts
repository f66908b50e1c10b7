/** A draft may pass through a state that its commit would refuse. */
import t from 'tap';
import { bench } from '../harness.js';

const POWER = 'configure primitive power stonith:fence_xvm params pcmk_host_list=alpha';

/** An edit that the cluster refuses, and the edits that make it right. */
const STEPS: readonly (readonly [bad: string, ...repair: string[]])[] = [
  [
    'configure primitive a Dummy op monitor interval=9s on-fail=fence',
    POWER,
    'configure property stonith-enabled=true',
  ],
  ['configure property stonith-enabled=true', POWER],
  ['configure colocation apart -inf: web vip', 'configure delete web-with-vip'],
  ['configure order o Mandatory: vip:promote web:start', 'configure delete o'],
];

for (const [bad, ...repair] of STEPS)
  t.test(bad, async (t) => {
    const { run, output, saved } = bench(t.testdir());
    const before = saved();
    t.notOk(await run(bad), 'not in a file');
    output();
    t.ok(await run('cib new draft', bad));
    t.match(output(), /^(?![\s\S]*ERROR)[\s\S]*WARNING/);
    t.notOk(await run('cib commit draft'), 'the commit decides');
    t.equal(saved(), before);
    t.ok(await run(...repair, 'configure property batch-limit=3', 'cib commit draft'), output());
    t.not(saved(), before);
  });

t.test('a copy still refuses what no other setting can repair', async (t) => {
  const { run } = bench(t.testdir());
  t.ok(await run('cib new draft'));
  t.notOk(await run('resource meta web set migration_threshold 3'));
});
