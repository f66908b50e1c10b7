/** The messages that are recorded for failed and slow operations. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { AgentMessages } from '../../../daemon/executor/diagnostics/agent-messages.js';
import { type Journalctl, UnitMessages } from '../../../daemon/executor/diagnostics/unit-messages.js';
import { type MessageSource, READ_TIMEOUT_MS, withDiagnostics } from '../../../daemon/executor/diagnostics/watch.js';
import type { Execution } from '../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import { EPOCH_MS, Host } from '../../simulator/host.js';
import { Timeline } from '../../simulator/timeline.js';

const FAILED: Execution = { status: 'done', exit: 1 };
const actionOf = (action: string, interval = 0): ResourceAction => ({
  resource: 'web',
  agent: { standard: 'systemd', type: 'web' },
  action,
  interval,
  timeout: 600_000,
  startDelay: 0,
  parameters: {},
  userData: '',
});

/** Runs an operation on a simulated clock. */
async function play(action: ResourceAction, execution: Execution, source: Partial<MessageSource>, durationMs = 10) {
  const timeline = new Timeline();
  const { clock } = new Host(timeline);
  const logged: unknown[][] = [];
  const running = {
    ended: new Promise<Execution>((resolve) => clock.after(durationMs, () => resolve(execution))),
    kill() {},
  };
  const whole = { refresh: async () => {}, lines: () => ['no such file'], ...source };
  const { ended } = withDiagnostics(action, running, whole, { clock, log: (...args) => void logged.push(args) });
  const timed = ended.then((result) => ({ result, delayMs: timeline.now - durationMs, logged }));
  await timeline.play(durationMs + 600_000);
  return timed;
}

t.test('only a failure gets diagnostics', async (t) => {
  const cases = [
    [actionOf('start'), FAILED, true],
    [actionOf('stop'), { status: 'timeout', exit: 1 }, true],
    [actionOf('monitor', 10_000), { status: 'done', exit: 7 }, true],
    [actionOf('monitor'), { status: 'done', exit: 7 }, false],
    [actionOf('monitor', 10_000), { status: 'done', exit: 8 }, false],
    [actionOf('start'), { status: 'done', exit: 0 }, false],
  ] as const;
  for (const [action, execution, isFailure] of cases) {
    const result = { ...execution, ...(isFailure && { diagnostics: 'no such file' }) };
    t.same(await play(action, execution, {}), { result, delayMs: 0, logged: [] });
  }
});

t.test('a log that hangs or fails does not withhold the result', async (t) => {
  const result = { ...FAILED, diagnostics: 'no such file' };
  const withLog = (refresh: MessageSource['refresh']) => play(actionOf('start'), FAILED, { refresh });
  t.match(await withLog(() => new Promise(() => {})), { result, delayMs: READ_TIMEOUT_MS });
  t.match(await withLog(() => Promise.reject(new Error('EIO'))), { result, delayMs: 0 });
});

t.test('a retry loop logs its first error early, and only once', async (t) => {
  const lines = ['port in use'];
  const source = { refresh: async () => void lines.push(...Array(1000).fill('waiting')), lines: () => lines };
  const { logged, result } = await play(actionOf('start'), FAILED, source, 600_000);
  const event = { kind: 'slow', resource: 'web', action: 'start', took: 3000, output: 'port in use\nwaiting' };
  t.same(logged, [['info', 'web start is still running after 3000ms', event]]);
  t.equal(result.diagnostics, event.output);
});

t.test('endless output is bounded', async (t) => {
  let count = 0;
  const lines = (): string[] => Array.from({ length: 100 }, () => `${++count}`.padEnd(5000, 'x'));
  const { logged, result } = await play(actionOf('start'), FAILED, { lines }, 3_600_000);
  t.equal(logged.length, 10);
  t.equal(result.diagnostics?.split('\n').length, 16);
});

t.test("an agent's output is between its logged warnings and errors, which outlast the log", async (t) => {
  const log = `Jan 01 10:00:00 apache(web)[41]:    ERROR: of another run
Jan 01 10:00:01 apache(web)[42]:    ERROR: Address in use
Jan 01 10:00:01 apache(web)[42]:    INFO: no ERROR: waiting
pgsqlms(web)[42]:\tJan 01 10:00:02 WARNING: rejected hunter2
Jan 01 10:00:03 apache(web)[42]:    ERROR: Could not start
`;
  const file = join(t.testdir({ log }), 'log');
  const printed = () => ({ stdout: 'starting', stderr: 'ocf-exit-reason:Could not start' });
  const messages = new AgentMessages('web', { pid: 42, printed }, file, () => [{ label: 'password', text: 'hunter2' }]);
  await messages.refresh();
  writeFileSync(file, '');
  await messages.refresh();
  t.same(messages.lines(), ['WARNING: rejected ******', ...Object.values(printed()), 'ERROR: Address in use']);
});

function unitMessages(action: string, journalctl: Journalctl): UnitMessages {
  const systemd = { journalctl, identify: async (id: string) => ({ id }) };
  return new UnitMessages(actionOf(action), new Host(new Timeline()).clock, systemd, () => [
    { label: 'password', text: 'hunter2' },
  ]);
}

t.test("a unit's messages are those of this attempt, its own first", async (t) => {
  const entry = (second: number, run: string, pid: number, message: unknown): string =>
    JSON.stringify({
      __REALTIME_TIMESTAMP: `${1000 * (EPOCH_MS + 1000 * second)}`,
      _PID: `${pid}`,
      MESSAGE: message,
      [pid === 1 ? 'INVOCATION_ID' : '_SYSTEMD_INVOCATION_ID']: run,
    });
  const exited = 'web.service: Main process exited, code=exited, status=1/FAILURE';
  const journal = [
    entry(-9, 'a', 7, 'of another run'),
    entry(-5, 'b', 1, 'Started web.service.'),
    entry(-5, 'b', 8, 'listening'),
    entry(1, 'b', 1, exited),
    entry(1, 'b', 8, [...Buffer.from('disk full')]),
    entry(1, 'b', 1, "web.service: Failed with result 'exit-code'."),
    '{"truncated',
  ].join('\n');
  for (const [action, ...earlier] of [['stop'], ['monitor', 'listening']] as const) {
    const messages = unitMessages(action, async () => journal);
    await messages.refresh(false);
    t.same(messages.lines(), [...earlier, 'disk full', exited]);
  }
});

t.test('a unit whose dependency has failed gets the messages of that unit', async (t) => {
  const job = (unit: string, result: string) => ({ _PID: '1', UNIT: unit, JOB_RESULT: result });
  const own = job('web.service', 'dependency');
  const replies: Record<string, object[]> = {
    'OBJECT_SYSTEMD_UNIT=web.service': [own],
    'JOB_TYPE=start': [job('a', 'failed'), job('keys', 'failed'), job('b', 'dependency'), own, job('c', 'failed')],
    'OBJECT_SYSTEMD_UNIT=keys': [{ MESSAGE: 'no key' }],
  };
  const line = (entry: object): string => JSON.stringify({ ...entry, __REALTIME_TIMESTAMP: 1000 * EPOCH_MS });
  const run = async (args: readonly string[]) => (replies[args.at(-1) ?? ''] ?? []).map(line).join('\n');
  const messages = unitMessages('start', run);
  await messages.refresh(true);
  t.same(messages.lines(), ['no key']);
});

t.test("a namespace's journal is read again until its journald has stored a line", async (t) => {
  const entries = [{ _PID: '1', UNIT_RESULT: 'exit-code' }, { MESSAGE: 'no key' }].map((each) => JSON.stringify(each));
  const { clock, timeline } = new Host(new Timeline());
  const journalctl: Journalctl = async (args) =>
    entries.slice(0, timeline.now >= 200 && args.includes('--namespace=+app') ? 2 : 1).join('\n');
  const identify = async (id: string) => ({ id, namespace: 'app' });
  const messages = new UnitMessages(actionOf('monitor'), clock, { journalctl, identify }, () => []);
  await Promise.all([messages.refresh(true), timeline.play(1000)]);
  t.same(messages.lines(), ['no key']);
});

t.test("a unit's messages are masked", async (t) => {
  const run = async () => JSON.stringify({ MESSAGE: 'postgres://app:s3cret@db/x password=abc123 hunter2' });
  const messages = unitMessages('monitor', run);
  await messages.refresh(false);
  t.same(messages.lines(), ['postgres://app:******@db/x password=****** ******']);
});

t.test('an error after progress updates is kept', async (t) => {
  const recorded = async (line: string) =>
    (await play(actionOf('start'), FAILED, { lines: () => [line] })).result.diagnostics;
  t.equal(await recorded(`${'copying\r'.repeat(200)}disk full`), 'copying\ndisk full');
  t.match(await recorded(`copying${'#'.repeat(2000)}disk full`), /^copying#+\.\.\.#+disk full$/);
});
