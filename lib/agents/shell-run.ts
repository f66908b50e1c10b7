/**
 * Runs an agent through a POSIX shell, so that its host needs no particular version of our tools. The script goes to
 * the shell's standard input, which keeps parameters off every command line, and reads the secrets of that host.
 */

import { join } from 'node:path';
import { SECRET, SECRETS_FAILURE } from '../../cib/options/secrets.js';
import type { Environment } from '../os/environment.js';
import { runToStatus } from '../os/processes/node-program.js';
import { shellLine } from '../os/processes/shell-line.js';
import { commandDirectory } from '../os/processes/subdaemon.js';
import { maskedRun } from './action-secrets.js';
import { agentLimits, daemonEnvironment } from './environment.js';
import { type Execution, initAction, lsbExit, ocfExit, ocfVariables, parseExitReason, TIMED_OUT } from './execute.js';
import { FENCER_PARAMETERS, fenceProgram } from './fence.js';
import { initScript, ocfDirectory, unitName } from './list.js';
import type { AgentCall } from './run.js';
import { SECRETS_DIRECTORY } from './secret-values.js';

/** Runs a program on the agent's host. */
type Run = (argv: readonly string[], input?: string) => Promise<{ status: number; stdout: string; stderr: string }>;

export const SHELL_STANDARDS: ReadonlySet<string> = new Set(['ocf', 'lsb', 'systemd', 'stonith']);

/** The exit statuses of timeout(1) after SIGTERM and SIGKILL. */
const TIMEOUT_STATUSES = [124, 137];
const UNIT_INACTIVE = 3;

/** The equivalent of `SecretFiles.read`. It sets `value` to the secret in the file `$1`. */
const READ_SECRET = `read_secret() {
  value=$(cat "$1") && [ "$(printf %s "$value" | md5sum | cut -c -32)" = "$(cat "$1.sign")" ]
}`;

/** @param call for one of `SHELL_STANDARDS` */
export async function runThroughShell(call: AgentCall, env: Environment, run: Run): Promise<Execution> {
  const { standard, type } = call.agent;
  const action = initAction(call.action);
  const { status, ...printed } = await (standard === 'systemd'
    ? run(['systemctl', action, unitName(type)])
    : run(['sh'], [...hostSettings(env), ...agentScript(call, env), ''].join('\n')));
  const output = maskedRun(printed, call, env);
  if (TIMEOUT_STATUSES.includes(status)) return { ...TIMED_OUT, ...output };
  const isInit = standard === 'lsb' || (standard === 'systemd' && status === UNIT_INACTIVE);
  return { status: 'done', exit: isInit ? lsbExit(action, status) : ocfExit(status), ...output };
}

/** As `runAgent` does on the host of `crm --host`, except that all output counts as one stream. */
export async function runOnRemoteNode(call: AgentCall, env: Environment): Promise<Execution> {
  const execution = await runThroughShell(call, env, runToStatus);
  const { stdout = '' } = execution;
  return { reason: parseExitReason(stdout), ...execution, ...(!call.mergesOutput && { stdout: '', stderr: stdout }) };
}

const quote = (text: string): string => shellLine([text]);

/** The equivalent of `resourceEnvironment` and `agentLimits`, for the host that runs the script. */
function hostSettings(env: Environment): string[] {
  const { umask, openFiles } = agentLimits(env);
  const variables = Object.entries(daemonEnvironment({})).map(([name, value]) => `${name}=${value}`);
  return [
    `umask 0${umask.toString(8)}; ulimit -Sn ${openFiles} 2>/dev/null; export ${shellLine(variables)}`,
    `commands=${quote(commandDirectory() ?? '')}`,
    `[ ! -x "$commands/crm_attribute" ] || export HA_SBIN_DIR="\${HA_SBIN_DIR:-$commands}" PATH="$commands:$PATH"`,
    'run=$METRONOME_DIR/run; mkdir -p -m 755 "$run/resource-agents" 2>/dev/null',
    `[ "$run" = /run ] || export HA_RSCTMP="\${HA_RSCTMP:-$run/resource-agents}" HA_VARRUN="\${HA_VARRUN:-$run}"`,
    `secrets=\${PCMK_secrets_dir:-$METRONOME_DIR${SECRETS_DIRECTORY}}`,
    READ_SECRET,
  ];
}

function agentScript(call: AgentCall, env: Environment): string[] {
  const { agent, action, timeoutMs } = call;
  const timeout = ['timeout', '-k', '1', String(timeoutMs / 1000)];
  if (agent.standard === 'lsb')
    return [`${shellLine([...timeout, initScript(agent.type), initAction(action)])} </dev/null 2>&1`];
  if (agent.standard === 'stonith') {
    const program = fenceProgram(agent.type);
    const pairs = new Map([...call.parameters].filter(([name]) => !FENCER_PARAMETERS.test(name))).set('action', action);
    if (program !== agent.type) pairs.set('plugin', agent.type);
    const steps = [...pairs].flatMap(([name, value]) => [
      assignment(call, name, value.replaceAll('\n', ' ')),
      `input="$input"${quote(`${name}=`)}"$value\n"`,
    ]);
    return ['input=', ...steps, `printf %s "$input" | ${shellLine([...timeout, program])} 2>&1`];
  }
  // A shell cannot export a name such as `a-b`, so env(1) copies its value from another variable.
  const copies: string[] = [];
  const steps = Object.entries(ocfVariables(agent, call, env)).flatMap(([name, value], index) => {
    const exported = /^\w+$/.test(name) ? name : `METRONOME_VALUE_${index}`;
    if (exported !== name) copies.push(`${quote(name)}=\${${exported}}`);
    return [assignment(call, name.replace(/^OCF_RESKEY_/, ''), value), `export ${exported}="$value"`];
  });
  const file = join(ocfDirectory(env), agent.provider ?? '', agent.type);
  const copying = copies.length > 0 ? ['env', '-S', copies.join(' ')] : [];
  return [...steps, `${shellLine([...timeout, ...copying, file, action])} </dev/null 2>&1`];
}

/** Sets the shell variable `value` to a parameter's value, or to its secret as `revealSecrets` does. */
function assignment({ instance, action }: AgentCall, name: string, value: string): string {
  if (value !== SECRET) return `value=${quote(value)}`;
  const file = `"$secrets"/${quote(`${instance}/${name}`)}`;
  const { exit, reason } = SECRETS_FAILURE;
  const otherwise = action === 'stop' ? `value=${SECRET}` : `{ echo 'ERROR: ${reason}'; exit ${exit}; }`;
  return `read_secret ${file} 2>/dev/null || ${otherwise}`;
}
