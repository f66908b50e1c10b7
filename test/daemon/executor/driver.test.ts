/** What the executor's driver logs and sends, and how its journal hands running agents to the next executor. */
import t from 'tap';
import type { AgentProcess } from '../../../daemon/executor/agent-processes.js';
import { type Agents, ExecutorDriver } from '../../../daemon/executor/driver.js';
import { ActionJournal } from '../../../daemon/executor/journal.js';
import type { Execution } from '../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { ExecutorEvent } from '../../../lib/clients/executor/live.js';
import type { Caller } from '../../../lib/ipc/service.js';
import type { ProgramEnd } from '../../../lib/os/processes/program.js';
import { nonEmptyCollections } from '../../harness/retained.js';
import { EPOCH_MS, Host } from '../../simulator/host.js';
import { ProcessTable } from '../../simulator/process-table.js';
import { Timeline } from '../../simulator/timeline.js';

const AGENT = { standard: 'ocf', provider: 'test', type: 'Service' };
const DIRECTORY = '/run/actions';
const OK: Execution = { status: 'done', exit: 0 };
const actionOf = (action: string, more: Partial<ResourceAction> = {}): ResourceAction => ({
  resource: 'a',
  agent: AGENT,
  action,
  interval: 0,
  timeout: 20_000,
  startDelay: 0,
  parameters: {},
  userData: '',
  ...more,
});

class Node {
  readonly timeline = new Timeline();
  readonly table = new ProcessTable();
  readonly log: string[] = [];
  readonly events: ExecutorEvent[] = [];
  /** The process ids that were signalled; a negative one is a process group. */
  readonly kills: number[] = [];
  readonly caller = { privileged: true, send: (event) => void this.events.push(event as ExecutorEvent) } as Caller;
  /** An agent that returns nothing keeps running. */
  run = (_action: ResourceAction): Execution | undefined => OK;
  alert = async (): Promise<ProgramEnd> => ({ kind: 'exited', status: 0, stdout: '', stderr: '' });
  found: AgentProcess[] = [];
  secrets: string[] = [];
  boot = 'first';
  agent = { process: new Host(this.timeline), pid: 0 };
  private executor = new Host(this.timeline);
  driver = this.restart();

  restart(): ExecutorDriver {
    this.executor.crash();
    const host = (this.executor = new Host(this.timeline));
    const log = (level: string, text: string) => void this.log.push(`${level}: ${text}`);
    const own = this.table.add(host);
    const kill: typeof own.kill = (pid, signal) => {
      this.kills.push(pid);
      own.kill(pid, signal);
    };
    const setting = { system: { ...own, kill }, boot: this.boot, findAgents: () => this.found };
    const journal = new ActionJournal(DIRECTORY, setting, log);
    const start: Agents['start'] = (action) =>
      journal.track(action, (onSpawn) => {
        const execution = this.run(action);
        if (onSpawn) onSpawn(this.spawn());
        const ended = new Promise<Execution>((resolve) => execution && host.after(250, () => resolve(execution)));
        return { ended, kill() {}, pid: 77 };
      });
    const secretsOf = () => this.secrets.map((text) => ({ label: 'password', text }));
    const agents = { start, alert: () => this.alert(), secretsOf } as unknown as Agents;
    this.driver = new ExecutorDriver({ agents, clock: host.clock, log, journal });
    this.request({ kind: 'listen' });
    return this.driver;
  }

  spawn(): number {
    const process = new Host(this.timeline);
    this.agent = { process, pid: this.table.add(process).pid };
    return this.agent.pid;
  }

  request(body: object | null): unknown {
    return this.driver.request(body, this.caller);
  }

  /** @returns what was logged meanwhile */
  async pass(seconds = 1): Promise<string[]> {
    await this.timeline.play(seconds * 1000);
    return this.log.splice(0);
  }

  execute(action: ResourceAction): Promise<string[]> {
    this.request({ kind: 'execute', action, options: {} });
    return this.pass();
  }
}

t.test('each action is logged with its result, duration and error output', async (t) => {
  const node = new Node();
  await node.pass(5);
  node.run = () => ({ status: 'done', exit: 1, reason: 'no disk', stderr: 'first\n\nsecond\n' });
  t.same(await node.execute(actionOf('start')), [
    'info: executing - rsc:a action:start call_id:2',
    'info: a start (call 2, PID 77) exited with status 1 (no disk) (execution time 250ms)',
    'info: a_start_0[77] error output [ first ]',
    'info: a_start_0[77] error output [ second ]',
  ]);
  node.run = () => {
    throw new Error('ENOMEM');
  };
  t.match(await node.execute(actionOf('monitor')), [
    'debug: executing',
    /^debug: a monitor \(call 3\) could not be executed: error \(ENOMEM\)/,
  ]);
});

t.test('a result has the times of its run, its wait and its last change', async (t) => {
  const node = new Node();
  const exits = [0, 0, 0, 7];
  node.run = () => ({ status: 'done', exit: exits.shift() ?? 7 });
  await node.pass(0.9);
  node.request({ kind: 'execute', action: actionOf('start'), options: {} });
  node.request({ kind: 'execute', action: actionOf('monitor', { interval: 2300 }), options: { everyRun: true } });
  await node.pass(6);
  await node.request({ kind: 'cancel', resource: 'a', action: 'monitor', interval: 2300 });
  const times = node.events.flatMap((event) => {
    if (event.kind !== 'result') return event.kind === 'queued' ? `queued for up to ${event.waitMs}` : [];
    const { status, ranAt, changedAt, executionTime, queueTime } = event.result;
    return `${status}: ran ${ranAt - EPOCH_MS / 1000}, changed ${changedAt - EPOCH_MS / 1000}, ${queueTime}+${executionTime}`;
  });
  t.same(times, [
    'queued for up to 20000',
    'done: ran 0, changed 0, 0+250',
    'done: ran 1, changed 1, 250+250',
    'done: ran 3, changed 1, 0+250',
    'done: ran 6, changed 6, 0+250',
    'cancelled: ran 6, changed 6, 650+0',
  ]);
});

t.test('the executor keeps nothing of a run that has ended', async (t) => {
  const node = new Node();
  await node.execute(actionOf('monitor', { interval: 100 }));
  await node.request({ kind: 'forget', resource: 'a' });
  await node.pass();
  t.same(nonEmptyCollections(node.driver), ['clients', 'listeners']);
});

t.test('a monitor failure that is ignored is logged with its cause', async (t) => {
  const node = new Node();
  const results: Execution[] = [OK, { status: 'timeout', exit: 1 }, { status: 'done', exit: 1 }];
  node.run = () => results.shift();
  const parameters = { CRM_meta_max_fail_ignore: '2', CRM_meta_op_target_rc: '0' };
  await node.execute(actionOf('monitor', { interval: 1000, parameters }));
  const warnings = (await node.pass(5)).filter((line) => line.startsWith('warning'));
  t.match(warnings, { length: 2, 0: /timed out/, 1: /generic error/ });
});

t.test('requests are checked, and listeners learn of registrations', async (t) => {
  const node = new Node();
  t.throws(() => node.driver.request({ kind: 'listen' }, { privileged: false } as Caller), { code: 'EACCES' });
  const agents = [{ ...AGENT, provider: '' }, { standard: 'lsb' }, { type: 'web' }];
  const malformed = agents.flatMap((agent) => [
    { kind: 'register', resource: 'a', agent },
    { kind: 'execute', action: { ...actionOf('start'), agent } },
  ]);
  for (const body of [null, { kind: 'other' }, ...malformed]) t.throws(() => node.request(body), { code: 'EINVAL' });
  node.request({ kind: 'register', resource: 'a', agent: AGENT });
  t.same(node.request({ kind: 'agent', resource: 'a' }), AGENT);
  node.request({ kind: 'forget', resource: 'a' });
  t.equal(node.request({ kind: 'agent', resource: 'a' }), undefined);
  node.driver.gone(node.caller);
  node.driver.loseRemote('far');
  t.same(
    node.events,
    ['registered', 'forgotten'].map((kind) => ({ kind, resource: 'a' })),
  );
});

t.test('the end of an alert is logged, and a shutdown waits for it', async (t) => {
  const node = new Node();
  const raise = async (end: () => Promise<ProgramEnd>) => {
    node.alert = end;
    node.request({ kind: 'alert', alert: { id: 'mail' } });
    return node.pass();
  };
  const exited = (status: number, stderr: string) => async () =>
    ({ kind: 'exited', status, stdout: '', stderr }) as const;
  t.same(await raise(exited(0, '')), ['info: Executing alert mail', 'debug: Alert mail completed']);
  t.match((await raise(exited(2, 'first\nlast\n')))[1], /^notice: Alert mail .*2 \(last\)$/);
  t.match((await raise(exited(2, '')))[1], /2$/);
  t.equal((await raise(() => Promise.reject(new Error('no user'))))[1], 'error: Alert failed: no user');
  await raise(() => new Promise((resolve) => node.timeline.after(3000, () => resolve(exited(0, '')()))));
  void node.driver.stop().then(() => node.log.push('stopped'));
  t.same(await node.pass(), ['notice: Waiting for running alert agents (1)']);
  t.same(await node.pass(2), ['debug: Alert mail completed', 'stopped']);
  t.throws(() => node.table.files.list(DIRECTORY), 'the empty journal is removed');
});

for (const onFail of ['restart', 'block'])
  t.test(`an agent that outlives its executor is killed at its timeout, with on-fail=${onFail}`, async (t) => {
    const node = new Node();
    await node.pass(7);
    node.run = () => undefined;
    await node.execute(actionOf('stop', { parameters: { CRM_meta_on_fail: onFail } }));
    node.restart();
    t.same(await node.pass(18.9), ['warning: Waiting for the agent of an earlier stop of a']);
    t.same(await node.pass(), ['warning: Killing the agent of an earlier stop of a: timed out']);
    t.same(node.kills, [onFail === 'block' ? node.agent.pid : -node.agent.pid]);
    t.same(node.table.files.list(DIRECTORY), []);
  });

t.test('an agent that survives its timeout blocks the next action until it exits', async (t) => {
  const node = new Node();
  node.run = () => ({ status: 'timeout', exit: 1 });
  t.match((await node.execute(actionOf('start'))).join('\n'), 'Waiting for the agent of an earlier start of a');
  t.same(await node.execute(actionOf('stop')), []);
  node.agent.process.crash();
  t.match(await node.pass(), [/executing - rsc:a action:stop/]);
});

t.test('the entries of an earlier boot are removed, and agents without one are found by a scan', async (t) => {
  const node = new Node();
  node.run = () => undefined;
  await node.execute(actionOf('start'));
  node.boot = 'second';
  node.restart();
  t.same([await node.pass(), node.table.files.list(DIRECTORY)], [[], []]);

  await node.driver.stop();
  const script = { resource: '', agent: { standard: 'lsb', type: 'web' } };
  node.found = [{ action: actionOf('start', script), pid: node.spawn(), start: '200' }];
  for (const executor of ['first', 'second']) {
    node.restart();
    t.same(await node.pass(), ['warning: Waiting for the agent of an earlier start of web'], executor);
  }
  t.same(await node.execute(actionOf('stop', { agent: script.agent })), [], 'a resource of that type waits');
  t.match(await node.execute(actionOf('stop', { resource: 'b' })), [/executing/]);
  await node.pass(60);
  t.same(node.kills, [], 'a process that may be a service is never killed');
});

t.test('a full run directory fails no action, and is logged once', async (t) => {
  const node = new Node();
  node.table.files.append = () => {
    throw new Error('ENOSPC');
  };
  const log = [...(await node.execute(actionOf('start'))), ...(await node.execute(actionOf('stop')))];
  t.same(
    log.filter((line) => !line.startsWith('info')),
    ['warning: Could not record a running action: ENOSPC'],
  );
  t.match(node.events, [{ result: { exitStatus: 0 } }, { result: { exitStatus: 0 } }]);
  t.throws(() => node.table.files.list(DIRECTORY), 'without the directory, the next executor scans the processes');
});

t.test('an exit reason, which the CIB stores, has no secret', async (t) => {
  const node = new Node();
  node.secrets = ['hunter2'];
  node.run = () => ({ status: 'done', exit: 1, reason: 'Login with hunter2 was refused at pg://app:other@db' });
  node.request({ kind: 'execute', action: actionOf('start'), options: {} });
  await node.timeline.play(1000);
  t.match(node.events, [{ result: { exitReason: 'Login with ****** was refused at pg://app:******@db' } }]);
});
