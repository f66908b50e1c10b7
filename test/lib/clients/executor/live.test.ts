import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import type { ActionResult, ResourceAction } from '../../../../lib/clients/executor/executor.js';
import { connectExecutor, type ExecutorRequest } from '../../../../lib/clients/executor/live.js';
import { type Caller, serve } from '../../../../lib/ipc/service.js';
import { systemAccounts } from '../../../../lib/os/accounts.js';

const START: ResourceAction = {
  resource: 'ip',
  agent: { standard: 'ocf', provider: 'heartbeat', type: 'IPaddr2' },
  action: 'start',
  interval: 0,
  timeout: 20_000,
  startDelay: 0,
  parameters: { ip: '192.0.2.1' },
  userData: '1:2:0:key',
};

t.test('requests arrive unchanged, and results come back', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'executor-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const asked: unknown[] = [];
  const request = (body: unknown, caller: Caller) => {
    asked.push(body);
    const { kind } = body as ExecutorRequest;
    if (kind !== 'execute') return kind === 'cancel' ? false : kind === 'metadata' ? '<resource-agent/>' : undefined;
    caller.send({ kind: 'registered', resource: 'ip' });
    caller.send({ kind: 'result', result: { request: START, call: 7 } });
    return 7;
  };
  const options = { path: `${directory}/run/executor`, mode: 0o600, accounts: systemAccounts, log: () => {} };
  const close = await serve({ request }, options);
  const executor = await connectExecutor({ METRONOME_DIR: directory }, 'test');
  const result = new Promise<ActionResult>((resolve) => executor.onResult(resolve));
  t.equal(await executor.execute(START), 7);
  t.match(await result, { request: START, call: 7 });
  t.equal(await executor.cancel('ip', 'monitor', 10_000), false);
  t.equal(await executor.metadata(START.agent), '<resource-agent/>');
  await executor.forget('ip');
  t.same(asked, [
    { kind: 'listen' },
    { kind: 'execute', action: START, options: {} },
    { kind: 'cancel', resource: 'ip', action: 'monitor', interval: 10_000 },
    { kind: 'metadata', agent: START.agent },
    { kind: 'forget', resource: 'ip' },
  ]);
  const closed = new Promise<void>((resolve) => executor.onClosed(resolve));
  close();
  await closed;
});
