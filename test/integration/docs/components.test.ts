/** SECURITY.md names the versions that the build embeds. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT, readPage } from '../../harness/examples.js';

const bun = spawnSync(join(CHECKOUT, 'node_modules/.bin/bun'), ['-p', 'JSON.stringify(process.versions)']);
const skip = bun.status !== 0 && 'needs Bun';

t.test('each component has its version', { skip }, async (t) => {
  const runtime = JSON.parse(String(bun.stdout));
  const { packages } = JSON.parse(readPage('package-lock.json'));
  const [, table = ''] = /^\| Component \|.*\n.*\n((?:\|.*\n)+)/m.exec(readPage('SECURITY.md')) ?? [];
  t.not(table, '');
  for (const row of table.trim().split('\n')) {
    const [, name = '', version = ''] = row.split('|').map((cell) => cell.replaceAll('`', '').trim());
    const embedded = runtime[name.toLowerCase()] ?? packages[`node_modules/${name}`]?.version;
    t.equal(embedded?.slice(0, version.length), version, name);
  }
});
