import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { AgentRecords } from '../../../lib/fencing/agent-records.js';
import { hostFenceAgents } from '../../../lib/fencing/agents.js';
import { eventually } from '../../harness/eventually.js';

const METADATA = `echo '<resource-agent><actions><action name="reboot"/></actions></resource-agent>'`;
const directory = t.testdir();
const agents = hostFenceAgents(
  { PATH: process.env['PATH'], METRONOME_FENCE_AGENTS: directory, XDG_CACHE_HOME: directory },
  () => {},
);

function install(agent: string, script: string): string {
  writeFileSync(join(directory, agent), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return agent;
}

t.test('metadata is requested on standard input, or else by option', async (t) => {
  const byInput = install('fence_input', `[ $# = 0 ] && grep -q action=metadata && ${METADATA}`);
  const byOption = install('fence_option', `[ "$2" = metadata ] && ${METADATA}`);
  for (const agent of [byInput, byOption]) t.match(await agents.describe(agent), { actions: ['reboot'] });
});

t.test('a blank line may precede the metadata', async (t) => {
  const agent = install('fence_blank', `echo; echo '<?xml version="1.0"?>'; ${METADATA}`);
  t.match(await agents.describe(agent), { actions: ['reboot'] });
});

t.test('an empty answer is not cached', async (t) => {
  const agent = install('fence_mute', `[ ! -e $0.well ] || ${METADATA}`);
  t.equal(await agents.describe(agent), undefined);
  writeFileSync(join(directory, `${agent}.well`), '');
  t.match(await agents.describe(agent), { actions: ['reboot'] });
});

t.test('an agent knows that the fencer runs it, and does not run without its secrets', async (t) => {
  const agent = install('fence_echo', 'echo $PCMK_service; cat /dev/stdin');
  const run = (plug: string) =>
    agents.run({ kind: 'run', run: 1, device: 'd', agent, action: 'off', parameters: { plug }, timeout: 60_000 });
  t.match(await run('a\nb'), { output: 'pacemaker-fenced\nplug=a b\n' });
  t.match(await run('lrm://'), { status: 'noSecrets' });
});

t.test('too much output fails a list of targets, but no other action', async (t) => {
  const agent = install('fence_flood', 'yes node1 | head -c 70000000');
  const run = async (action: string) => {
    const request = { kind: 'run', run: 1, device: 'd', agent, action, parameters: {}, timeout: 60_000 } as const;
    const { status, exitStatus, reason } = await agents.run(request);
    return { status, exitStatus, reason };
  };
  t.match(await run('list'), { status: 'error', reason: /more than 64 MiB/ });
  for (const action of ['reboot', 'monitor']) t.match(await run(action), { status: 'done', exitStatus: 0 }, action);
});

t.test('a cancelled agent has ended when its result arrives', async (t) => {
  const agent = install('fence_hung', 'trap "" TERM; echo $$ > $0.new; mv $0.new $0.pid; exec sleep 600');
  const controller = new AbortController();
  const request = { kind: 'run', run: 1, device: 'd', agent, action: 'monitor', parameters: {} } as const;
  const result = agents.run({ ...request, timeout: 600_000 }, controller.signal);
  const file = join(directory, `${agent}.pid`);
  await eventually('the agent runs', () => existsSync(file));
  controller.abort();
  t.match(await result, { reason: 'Fence agent was terminated by SIGKILL' });
  t.notOk(existsSync(`/proc/${Number(readFileSync(file, 'utf8'))}`));
});

t.test('the `on` of a reboot is spared at shutdown under any name, and no other action is', async (t) => {
  const records = new AgentRecords(join(directory, 'records'), () => {});
  const added = t.capture(records, 'add', records.add);
  const { run } = hostFenceAgents({ METRONOME_FENCE_AGENTS: directory }, () => {}, records);
  const common = { kind: 'run', run: 1, device: 'd', agent: install('fence_renamed', ':'), timeout: 60_000 } as const;
  await run({ ...common, action: 'on', parameters: { action: 'enable' } });
  t.equal(added().length, 0, 'pcmk_on_action=enable');
  await run({ ...common, action: 'off', parameters: { action: 'on' } });
  t.equal(added().length, 1, 'pcmk_off_action=on');
  await run({ ...common, action: 'on', isUnfencing: true, parameters: { action: 'on' } });
  t.equal(added().length, 1, 'unfencing');
});

t.test('a failed agent leaves its last lines, masked', async (t) => {
  const run = (script: string) =>
    agents.run({
      kind: 'run',
      run: 1,
      device: 'd',
      agent: install('fence_loud', script),
      action: 'off',
      parameters: { password: 'hunter22' },
      timeout: 60_000,
    });
  t.has(await run('echo connecting; echo "hunter22 is refused" >&2; exit 1'), {
    reason: '****** is refused',
    diagnostics: 'connecting\n****** is refused',
  });
  t.match((await run('seq 9999; exit 1')).diagnostics, /^9591\n[\d\n]+9999$/);
  t.equal((await run('echo switched')).diagnostics, undefined);
});

t.test("an agent's output and exit reason are plain text", async (t) => {
  const agent = install(
    'fence_colour',
    String.raw`printf '\033[1mn1\033[0m\001\r\n'; printf '\033[31mNo\033[0m\010\n' >&2`,
  );
  const { output, reason } = await agents.run({
    kind: 'run',
    run: 1,
    device: 'd',
    agent,
    action: 'list',
    parameters: {},
    timeout: 60_000,
  });
  t.same([output, reason], ['n1\ufffd\r\n', 'No\ufffd']);
});
