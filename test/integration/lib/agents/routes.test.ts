/** Every command that runs an agent by hand gives it what the executor gives it. The agent records its environment. */
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { agentEnvironment, hostAgents, type OtherAgents } from '../../../../daemon/executor/agents.js';
import type { ActionJournal } from '../../../../daemon/executor/journal.js';
import { SecretFiles } from '../../../../lib/agents/secret-files.js';
import { runThroughShell } from '../../../../lib/agents/shell-run.js';
import { actionAttributes } from '../../../../lib/scheduler/graph/attributes.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { NOUNS } from '../../../../tools/pcs/nouns.js';
import { runLine } from '../../../../tools/pcs/run.js';
import { inWorld } from '../../../harness/invoke.js';
import { localRunner } from '../../../lib/agents/local-runner.js';
import { bench, SMALL } from '../../../shell/harness.js';

const ACTIONS = ['start', 'stop', 'monitor', 'promote', 'demote', 'validate-all'];
/** bash, unlike dash, passes on variables whose names have a hyphen. */
const AGENT = `#!/bin/bash
[ $1 != meta-data ] || exec echo '<resource-agent name="A"><version>1</version><parameters/><actions>
${ACTIONS.map((name) => `<action name="${name}" timeout="1s"/>`).join('')}</actions></resource-agent>'
{ env -0; printf 'umask=%s\\0files=%s' $(umask) $(ulimit -n); } >"$OCF_ROOT/$1"
[ $1 != start -o -z "$OCF_RESKEY_hangs" ] || exec sleep 600
[ $1 != monitor ] || exit 7
`;
const FENCE_AGENT = '#!/bin/sh\ncat\n';
const PASSWORD = `it's "$HOME" \\ \n#secret`;

const STATUS = `<status>${['alpha', 'beta']
  .map(
    (name, at) =>
      `<node_state id="${at + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
  )
  .join('')}</status>`;

/** @param host the session's host, from which any other node is remote */
async function open(t: Test, host: string, ...statements: string[]) {
  const directory = t.testdir({ ocf: { 'resource.d': { t: { A: AGENT } } }, fence_cat: FENCE_AGENT });
  for (const file of ['ocf/resource.d/t/A', 'fence_cat']) chmodSync(join(directory, file), 0o755);
  const login = { PATH: `${directory}:/usr/bin:/bin`, METRONOME_DIR: directory };
  const commandLines: string[] = [];
  const runner = localRunner(login, commandLines);
  const cib = SMALL.replace('<status/>', STATUS).replace(' epoch=', ' have-quorum="1" epoch=');
  const shell = bench(directory, { cib, env: { ...login, METRONOME_NODE: 'alpha' }, outside: { runner } });
  Object.assign(shell.session, { host });
  t.ok(await shell.run('configure', ...statements, 'commit force', 'up'), shell.output());
  shell.session.options = { ...shell.session.options, force: true };
  const { env } = shell.session;
  /** The variables of the last run of an action. */
  const received = (action: string): Record<string, string> => {
    const file = join(directory, 'ocf', action);
    const entries = readFileSync(file, 'utf8').split('\0');
    rmSync(file);
    return Object.fromEntries(entries.map((entry) => entry.split(/=(.*)/s)));
  };
  return { ...shell, env, runner, commandLines, received, secrets: SecretFiles.of(env) };
}

const RESOURCE = [
  'node alpha attributes site=a',
  'op_defaults timeout=77s',
  'rsc_template t ocf:t:A params inherited=1 op start timeout=33s op_params OCF_CHECK_LEVEL=10 only=start',
  `primitive a @t params 2: rule site eq a x=here params 1: x=there password=lrm:// odd-name="a 'b' \\\${c}"`,
  'clone c a meta promotable=true notify=false clone-max=2',
];

/**
 * The variables of the caller and of bash, the instance number that the scheduler chooses, and the log settings,
 * without which an agent logs to the terminal.
 */
const UNCOMPARED =
  /^(?:_|SHLVL|PWD|HOME|CIB_.*|CRM_SYS.*|COROSYNC_.*|METRONOME_NODE|.*meta_clone|(?:PCMK|HA)_(?:log.*|debug))$/i;

async function byExecutor({ env, saved, received }: Awaited<ReturnType<typeof open>>): Promise<Record<string, string>> {
  const { actions } = schedule(parseXml(saved()), { now: Date.UTC(2026, 0) });
  const start = actions.find(
    ({ task, node, resource }) => task === 'start' && resource?.xml.id === 'a' && node?.name === 'alpha',
  );
  if (!start) throw new Error('the scheduler does not start a on alpha');
  const nodes = { watchContainer: (_: unknown, running: unknown) => running };
  const journal = { track: (_: unknown, begin: () => unknown) => begin() };
  const units = { loginSessions: { begin: (_: unknown) => () => {} } };
  const agents = hostAgents(agentEnvironment(env, 'log'), { nodes, units } as OtherAgents, journal as ActionJournal);
  const parameters = Object.fromEntries(actionAttributes(start, true));
  const agent = { standard: 'ocf', provider: 't', type: 'A' };
  const request = { resource: 'a', action: 'start', interval: 0, timeout: 33_000, startDelay: 0, userData: '' };
  await agents.start({ ...request, agent, parameters }, { password: PASSWORD }).ended;
  return Object.fromEntries(Object.entries(received('start')).filter(([name]) => !UNCOMPARED.test(name)));
}

t.test("each command gives the agent the executor's environment", async (t) => {
  const shell = await open(t, 'alpha', ...RESOURCE);
  const { session, env, run, received } = shell;
  await shell.secrets.write('a', 'password', PASSWORD);
  const expected = await byExecutor(shell);
  t.has(expected, { OCF_RESKEY_x: 'here', OCF_RESKEY_password: PASSWORD, OCF_RESKEY_CRM_meta_timeout: '33000' });
  t.has(expected, { OCF_RESKEY_CRM_meta_promoted_max: '1', OCF_CHECK_LEVEL: '10', umask: '0026' });
  t.match(expected['OCF_RESKEY_odd-name'], "a 'b'");
  const routes: Record<string, () => Promise<unknown>> = {
    rsctest: () => run('configure rsctest a alpha'),
    'maintenance action': () => run('maintenance action a start'),
    crm_resource: () => session.runTool('crm_resource', ['--force-start', '-r', 'a']),
    'crm_resource on the clone': () => session.runTool('crm_resource', ['--force-start', '-r', 'c']),
    pcs: () =>
      inWorld('pcs', { env }, (make, streams) => runLine(NOUNS, ['resource', 'debug-start', 'a'], make, streams)),
    'rsctest from another node': () => Object.assign(session, { host: 'beta' }) && run('configure rsctest a alpha'),
  };
  for (const [name, route] of Object.entries(routes)) {
    await route();
    t.hasStrict(received('start'), expected, name);
  }
  Object.assign(session, { host: 'alpha' });
  await session.runTool('crm_resource', ['--validate', '-r', 'a']);
  const parameters = (all: Record<string, string>) => Object.entries(all).filter(([name]) => /^OCF_RES/.test(name));
  const validation = Object.fromEntries(parameters(received('validate-all')));
  t.has(validation, { OCF_RESKEY_password: PASSWORD, OCF_RESKEY_CRM_meta_timeout: '77000' });
  for (const line of ['configure validate-all a', 'maintenance action a validate-all ssh']) {
    await run(line);
    t.has(received('validate-all'), line.endsWith('ssh') ? { OCF_RESKEY_password: PASSWORD } : validation, line);
  }
  t.same(new Set(shell.commandLines), new Set(['sh']), 'no parameter is on a command line');
});

for (const host of ['alpha', 'other']) {
  t.test(`from ${host}: rsctest probes, and a manual monitor is recurring`, async (t) => {
    const { run, received } = await open(t, host, 'primitive a ocf:t:A op monitor interval=42s');
    t.ok(await run('configure rsctest a alpha'));
    t.equal(received('monitor')['OCF_RESKEY_CRM_meta_interval'], undefined);
    await run('maintenance action a monitor');
    t.has(received('monitor'), { OCF_RESKEY_CRM_meta_interval: '42000' });
  });

  t.test(`from ${host}: only a stop runs without its secret`, async (t) => {
    const { run, output, secrets } = await open(t, host, 'primitive a ocf:t:A params password=lrm://');
    await secrets.write('a', 'password', 'right');
    writeFileSync(join(secrets.directory, 'a', 'password'), 'tampered\n');
    t.notOk(await run('configure rsctest a'));
    t.match(output(), 'not clean at alpha\nERROR: Unable to load CIB secrets\n');
    t.ok(await run('maintenance action a stop ssh'), output());
  });
}

t.test('an action on another node ends at its timeout', async (t) => {
  const { runner, env } = await open(t, 'other');
  const agent = { standard: 'ocf', provider: 't', type: 'A' };
  const call = { agent, action: 'start', instance: 'a', parameters: new Map([['hangs', '1']]), timeoutMs: 100 };
  t.has(await runThroughShell(call, env, (argv, input) => runner.run('alpha', argv, input)), { status: 'timeout' });
});

t.test("a fence agent gets its secret on standard input, and none of the fencer's parameters", async (t) => {
  const { runner, env, secrets } = await open(t, 'other');
  await secrets.write('f', 'password', "it's");
  const parameters = new Map(Object.entries({ ip: 'a\nb', password: 'lrm://', pcmk_host_list: 'alpha' }));
  const call = { agent: { standard: 'stonith', type: 'fence_cat' }, action: 'monitor', instance: 'f', parameters };
  const { stdout } = await runThroughShell({ ...call, timeoutMs: 60_000 }, env, (argv, input) =>
    runner.run('alpha', argv, input),
  );
  // Only the exact secret is masked, so the mask shows that the agent got it.
  t.equal(stdout, 'ip=a b\npassword=******\naction=monitor\n');
});

t.test('a systemd unit keeps its suffix, and an inactive one is not running', async (t) => {
  const call = { agent: { standard: 'systemd', type: 'fstrim.timer' }, action: 'monitor', instance: 'trim' };
  const execution = await runThroughShell({ ...call, parameters: new Map(), timeoutMs: 1 }, {}, async (argv) => ({
    status: 3,
    stdout: argv.join(' '),
    stderr: '',
  }));
  t.has(execution, { exit: 7, stdout: 'systemctl status fstrim.timer' });
});
