import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import t from 'tap';
import { CRM, MAIN } from '../../harness/crm.js';
import { Client } from '../../shell/lsp/client.js';
import { installAgent } from '../../shell/source/fixtures.js';

const TEXT = 'property stonith-enabled=false\nprimitive a Web params stat=1\n';

function environment(directory: string): NodeJS.ProcessEnv {
  installAgent(directory);
  return { ...process.env, HOME: directory, OCF_ROOT: join(directory, 'ocf'), CIB_file: '' };
}

t.test('check reads standard input', async (t) => {
  const [program, ...args] = CRM;
  const result = spawnSync(program, [...args, 'check', '-'], {
    env: environment(t.testdir()),
    input: TEXT,
    encoding: 'utf8',
  });
  t.match(result, { status: 1, stdout: /^<stdin>:2:24: error: a: parameter "stat"/, stderr: /^$/ });
});

for (const [name, [program, ...args]] of Object.entries({
  executable: CRM,
  script: [process.execPath, MAIN, 'crm'] as const,
})) {
  for (const isOrderly of [true, false]) {
    t.test(`lsp as the ${name} ends ${isOrderly ? 'on request' : 'with its input'}`, async (t) => {
      const server = spawn(program, [...args, 'lsp', '--stdio'], { env: environment(t.testdir()) });
      const errors = text(server.stderr);
      t.teardown(() => void server.kill());
      const client = new Client(server.stdin, server.stdout);
      await client.request('initialize', { processId: process.pid, rootUri: null, capabilities: {} });
      t.match(await client.open('untitled:a', TEXT), [{ message: /stat/ }]);
      if (isOrderly) {
        await client.request('shutdown');
        client.notify('exit');
      } else server.stdin.end('Content-Length: 99\r\n\r\n{');
      t.same(await once(server, 'exit'), [isOrderly ? 0 : 1, null]);
      t.equal(await errors, isOrderly ? '' : 'ERROR: lsp: the editor ended the session without a shutdown request\n');
    });
  }
}
