import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { compressed, readText } from '../../../../lib/os/fs/text.js';

const TEXT = '<cib description="café"/>\n';

const KINDS: [suffix: string, program: string | undefined][] = [
  ['', undefined],
  ['.gz', undefined],
  ['.bz2', 'bzip2'],
  ['.xz', 'xz'],
  ['.zst', 'zstd'],
];

for (const [suffix, program] of KINDS) {
  const missing = program !== undefined && spawnSync(program, ['--help']).error !== undefined;
  t.test(`cib.xml${suffix}`, { skip: missing && `${program} is not installed` }, async (t) => {
    const path = join(t.testdir(), `cib.xml${suffix}`);
    const content = await compressed(TEXT, path);
    t.equal(typeof content === 'string', suffix === '');
    writeFileSync(path, content);
    t.equal(await readText(path), TEXT);
    const renamed = join(t.testdirName, 'attachment');
    writeFileSync(renamed, content);
    t.equal(await readText(renamed), TEXT, 'whatever its name');
    if (typeof content === 'string') return;
    writeFileSync(path, content.subarray(0, content.length - 9));
    await t.rejects(readText(path), { code: 'compression' }, 'cut off');
  });
}
