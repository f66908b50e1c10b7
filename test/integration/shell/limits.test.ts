import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import t from 'tap';
import { checkXmlLimits } from '../../../cib/xml/limits.js';
import { runScript } from '../../../shell/batch.js';
import { bench } from '../../shell/harness.js';

const MIB = 1024 * 1024;

const INPUTS: readonly (readonly [limit: string, content: () => string | Uint8Array])[] = [
  ['2000000 XML tags', () => `<cib>${'<a/>'.repeat(2_000_000)}</cib>`],
  ['2000000 XML tags', () => gzipSync(`\n<cib>${'<a/>'.repeat(2_000_000)}</cib>`)],
  ['10000 attributes in one XML tag', () => `<cib${' a=""'.repeat(10_001)}/>`],
  ['\\d+ MiB', () => gzipSync(Buffer.alloc(40 * MIB, ' '), { level: 9 })],
  ['32 MiB of crm syntax', () => 'a'.repeat(33 * MIB)],
  ['500000 lines', () => 'a\r'.repeat(500_001)],
  ['2000000 words', () => `tag t${' a'.repeat(2_000_000)}`],
];

t.test('input beyond a limit is refused with its name, before it is parsed', async (t) => {
  const directory = t.testdir();
  const file = join(directory, 'input');
  const { run, session, output } = bench(directory);
  const check = async (limit: string) => {
    const message = new RegExp(`/input( \\(decompressed\\))?: input exceeds the limit of ${limit}\n`);
    t.notOk(await run(`configure load update ${file}`));
    t.match(output(), message);
    t.equal(await runScript(session, file), 2);
    t.match(output(), message);
  };
  for (const [limit, content] of INPUTS) {
    writeFileSync(file, content());
    await check(limit);
  }
  truncateSync(file, 257 * MIB);
  await check('256 MiB');
});

t.test('XML at the limits is accepted', (t) => {
  t.doesNotThrow(() => checkXmlLimits(`<cib>${'<a/>'.repeat(1_999_998)}</cib>`));
  t.doesNotThrow(() => checkXmlLimits(`<a${' a=""'.repeat(10_000)}><b c="${'x=y'.repeat(20_000)}"/></a>`));
  t.throws(() => checkXmlLimits(`<a${' a=""'.repeat(8001)}/>`.repeat(1000)), /8000000 XML attributes/);
  t.end();
});
