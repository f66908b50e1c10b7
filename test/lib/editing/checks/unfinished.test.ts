import { writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { pcs } from '../../../harness/pcs.js';
import { clusterBench, installAgent } from '../../../shell/levels/cluster.js';

const EXCLUSIVE = 'resource-discovery=exclusive 1: beta';
/** Enough resources for a change to be verified on an excerpt. */
const MANY = Array.from({ length: 10 }, (_, at) => `primitive r${at} Thing`).join('; ');

async function configured(t: Test, setup: string) {
  const directory = t.testdir();
  installAgent(directory);
  const forced = clusterBench(directory, { options: { force: true } });
  t.ok(await forced.run('configure', ...setup.split('; '), 'commit', 'up'), forced.output());
  return clusterBench(directory, { cib: forced.saved() });
}

const CASES: readonly (readonly [setup: string, lines: string, isRefused: boolean])[] = [
  ['copy g h', `configure location l h ${EXCLUSIVE}`, true],
  [`${MANY}; copy g h`, `configure location l h ${EXCLUSIVE}`, true],
  ['copy g h', `configure location l h-b ${EXCLUSIVE}`, true],
  ['copy g h', `configure location l /^h/ ${EXCLUSIVE}`, true],
  ['copy g h', `configure location l { vip h } ${EXCLUSIVE}`, true],
  [`copy g h; tag t vip; location l t ${EXCLUSIVE}`, 'configure modgroup t add h', true],
  ['rsc_template t Thing; primitive x @t; copy x y', `configure location l t ${EXCLUSIVE}`, true],
  ['copy g h; set h.meta.is-managed false', `configure location l h ${EXCLUSIVE}`, true],
  ['copy g h', 'configure set h-unfinished.resource-discovery always', true],
  ['copy g h', 'configure filter "sed s/#uname/rack/" h-unfinished', true],
  [`location l g ${EXCLUSIVE}; copy g h`, 'resource manage h', true],
  [`location l g ${EXCLUSIVE}; copy g h`, 'configure delete h-unfinished; resource manage h', false],
  [`location l vip ${EXCLUSIVE}`, 'configure copy vip h h.ip=10.0.0.9', false],
  ['copy g h', `configure location l g ${EXCLUSIVE}`, false],
  ['copy g h', 'configure location l h 1: beta', false],
  ['copy g h', 'configure rename -r h k', false],
  ['copy g h', `configure; location l h ${EXCLUSIVE}; delete h-unfinished; commit`, false],
  [`copy g h; location l h ${EXCLUSIVE}`, 'configure set h.meta.priority 1', false],
];

for (const [setup, lines, isRefused] of CASES) {
  t.test(`${setup.replace(MANY, 'many')}: ${lines}`, async (t) => {
    const { run, output, saved } = await configured(t, setup);
    const before = saved();
    const hasSucceeded = await run(...lines.split('; '));
    const text = output();
    t.equal(hasSucceeded, !isRefused, text);
    t.equal(/ERROR: \w+ is an unfinished copy/.test(text), isRefused);
    t.equal(saved() === before, isRefused);
  });
}

t.test('a pushed CIB does not make an existing resource join an unfinished copy', async (t) => {
  const { file, saved, session } = await configured(t, 'copy g h');
  const before = saved();
  const [vip = ''] = /<primitive id="vip".*?<\/primitive>/s.exec(before) ?? [];
  writeFileSync(`${file}.new`, before.replace(vip, '').replace('<group id="h">', `$&${vip}`));
  const { stderr } = await pcs(`cluster cib-push ${file}.new --config`, { env: session.env });
  t.match(stderr, /Error: .*h is an unfinished copy, and vip would join it/);
  t.equal(saved(), before);
});
