/** An agent may keep its metadata in a second file, whose change the cache cannot see. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runCommandLine } from '../../harness/command-line.js';
import { SMALL } from '../../shell/harness.js';

const metadata = (parameter: string): string =>
  `<resource-agent name="Split"><version>1.1</version><parameters><parameter name="${parameter}">` +
  '<content type="string"/></parameter></parameters><actions/></resource-agent>';

for (const create of ['crm configure primitive', 'pcs resource create'])
  t.test(`${create} runs the agent again before it refuses`, async (t) => {
    const HOME = t.testdir({ 'cib.xml': SMALL, text: metadata('older'), 'resource.d': { trial: {} } });
    const script = `#!/bin/sh\n[ "$1" = meta-data ] || exit 0\necho >>${HOME}/runs; cat ${HOME}/text\n`;
    writeFileSync(join(HOME, 'resource.d/trial/Split'), script, { mode: 0o755 });
    const env = { HOME, OCF_ROOT: HOME, CIB_file: join(HOME, 'cib.xml'), PATH: process.env['PATH'] };
    const run = (id: string, name: string) => runCommandLine(`${create} ${id} ocf:trial:Split ${name}=1`, { env });
    for (const id of ['a', 'b']) t.match(await run(id, 'older'), { code: 0 });
    t.equal(readFileSync(join(HOME, 'runs'), 'utf8'), '\n', 'what passes uses the cache');
    writeFileSync(join(HOME, 'text'), metadata('newer'));
    t.match(await run('c', 'newer'), { code: 0, stderr: /^(?![\s\S]*newer)/ });
    t.match(await run('d', 'wrong'), { code: 1, stderr: /wrong/ });
  });
