import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT, readPage } from '../../harness/examples.js';
import { startLab } from '../../harness/lab-shell.js';

t.test("the library's guide runs as one program", async (t) => {
  const { directory, sh } = await startLab(t, 2);
  const blocks = [...readPage('docs/library.md').matchAll(/^```js\n(.*?)^```/gms)].map(([, code]) => code);
  const program = blocks
    .join('')
    .replace('await cluster.close();', '')
    .replaceAll("'metronome'", `'${new URL('../../../shell/library/index.js', import.meta.url)}'`);
  writeFileSync(join(directory, 'guide.mjs'), program);
  await sh(`crm -w configure load update ${CHECKOUT}/examples/lab.crm; crm expect web started`);
  t.match(await sh(`${process.execPath} $T/guide.mjs`), {
    status: 0,
    output: /^web running node.$.*^5s\nStart shop\ntrue as-planned$/ms,
  });
});
