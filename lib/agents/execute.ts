import { statSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { fromSystemError } from '../../cib/result/error.js';
import type { AgentReference, ExecutionStatus } from '../clients/executor/executor.js';
import type { Environment } from '../os/environment.js';
import { endText, type Printed, type ProgramEnd, startProgram } from '../os/processes/program.js';
import { agentLimits } from './environment.js';
import { agentFile, initScript, ocfDirectory, unitFile } from './list.js';
import { CopyStore } from './stand-ins/store.js';

/** The result of an agent's operation. */
export interface Execution {
  readonly status: ExecutionStatus;
  /** An OCF exit code. */
  readonly exit: number;
  readonly reason?: string | undefined;
  readonly stdout?: string;
  readonly stderr?: string;
  /** See `ActionResult`. */
  readonly diagnostics?: string;
  /** See `ActionResult`. */
  readonly enabledUnit?: string;
  /** The agent's shell could not find or execute a command. `exit` is a generic error. */
  readonly lacksCommand?: boolean;
}

export interface Operation {
  readonly action: string;
  /** Only OCF agents get these. */
  readonly parameters: ReadonlyMap<string, string>;
  readonly instance: string;
  readonly timeoutMs: number;
  /** Standard error goes to standard output, in the order of writing. */
  readonly mergesOutput?: boolean;
  readonly onSpawn?: ((pid: number) => void) | undefined;
}

export interface RunningOperation {
  readonly pid?: number | undefined;
  readonly ended: Promise<Execution>;
  /** The agent's output so far. */
  printed?(): Printed | undefined;
  kill(): void;
}

const ERROR = 1;
const UNIMPLEMENTED = 3;
const DENIED = 4;
const NOT_INSTALLED = 5;
const SHELL_EXEC_FAILURES: ReadonlySet<number> = new Set([126, 127]);
const EXIT_REASON_PREFIX = 'ocf-exit-reason:';

export const TIMED_OUT: Execution = {
  status: 'timeout',
  exit: ERROR,
  reason: 'Resource agent did not exit within specified timeout',
};

/** An operation whose result is known without running an agent. */
export const alreadyEnded = (execution: Execution): RunningOperation => ({
  ended: Promise.resolve(execution),
  kill: () => {},
});

/** The result of an operation that threw, which must not crash the daemon. */
export const failureOf = (error: unknown): Execution => ({
  status: 'error',
  exit: ERROR,
  reason: error instanceof Error ? error.message : String(error),
});

/** Starts an operation of an OCF agent or an init script. */
export function startOperation(agent: AgentReference, operation: Operation, env: Environment): RunningOperation {
  const store = CopyStore.of(env);
  if (store) {
    const node = env['METRONOME_NODE'] ?? store.members[0] ?? '';
    const { action, instance: resource } = operation;
    const run = { store, node, agent, resource, action, parameters: Object.fromEntries(operation.parameters) };
    return { ended: import('./stand-ins/resource.js').then(({ runStandIn }) => runStandIn(run)), kill: () => {} };
  }
  const standard = standardOf(agent, env);
  const kind = standard.toLowerCase();
  if (kind !== 'ocf' && kind !== 'lsb') {
    const reason = `Manual execution of the ${standard} standard is unsupported`;
    return alreadyEnded({ status: 'error', exit: UNIMPLEMENTED, reason });
  }
  const action = kind === 'lsb' ? initAction(operation.action) : operation.action;
  const { file, errorCode } = locate(kind, agent, env);
  if (errorCode !== undefined) return alreadyEnded(spawnFailure(file, errorCode));
  const program = startProgram(file, [action], {
    env: kind === 'ocf' ? { ...env, ...ocfVariables(agent, operation, env) } : env,
    timeout: operation.timeoutMs,
    stdout: 'diagnostics',
    limits: agentLimits(env),
    spareGroup: operation.parameters.get('CRM_meta_on_fail') === 'block',
    mergesOutput: operation.mergesOutput,
    onSpawn: operation.onSpawn,
  });
  const ended = program.ended.then((end) => {
    const execution = executionOf(file, end);
    if (execution.status !== 'done') return execution;
    const exit = kind === 'lsb' ? lsbExit(action, execution.exit) : ocfExit(execution.exit);
    const reason = kind === 'ocf' ? parseExitReason(execution.stderr) : undefined;
    return { ...execution, exit, reason, ...(SHELL_EXEC_FAILURES.has(execution.exit) && { lacksCommand: true }) };
  });
  return {
    get pid() {
      return program.pid;
    },
    ended,
    printed: () => program.printed(),
    kill: program.kill,
  };
}

function locate(
  kind: string,
  agent: AgentReference,
  env: Environment,
): { file: string; errorCode?: string | undefined } {
  const known = agentFile({ standard: kind, type: agent.type, provider: agent.provider ?? '' }, env);
  if (known !== undefined) return { file: known };
  const file = kind === 'lsb' ? initScript(agent.type) : agent.type;
  return { file, errorCode: kind === 'ocf' ? ocfLookupErrorOf(agent, env) : statErrorOf(file) };
}

const standardOf = ({ standard, type }: AgentReference, env: Environment): string =>
  standard.toLowerCase() === 'service' ? serviceClass(type, env) : standard;

/** Resolves the `service` class on this host. A missing service counts as a missing init script. */
export const serviceClass = (type: string, env: Environment): 'lsb' | 'systemd' =>
  agentFile({ standard: 'lsb', type }, env) === undefined && unitFile(type) !== undefined ? 'systemd' : 'lsb';

function statErrorOf(file: string): string | undefined {
  try {
    statSync(file);
    return undefined;
  } catch (error) {
    return fromSystemError(error).code;
  }
}

/** An agent that cannot be looked up, as on a failing disk, is not known to be missing. */
function ocfLookupErrorOf({ provider = '', type }: AgentReference, env: Environment): string {
  const errorCode = statErrorOf(join(ocfDirectory(env), provider, type));
  return errorCode === undefined || MISSING_AGENT_ERRORS.has(errorCode) ? 'ENOENT' : errorCode;
}

/**
 * Only these errors mean that the agent is missing. That bans the resource from the node, and a probe then counts it as
 * stopped.
 */
const MISSING_AGENT_ERRORS: ReadonlySet<string> = new Set([
  'ENOENT',
  'EISDIR',
  'ENOTDIR',
  'EINVAL',
  'ENOEXEC',
  'ENAMETOOLONG',
]);

function spawnFailure(file: string, code: string): Execution {
  const text = fromSystemError({ code }).rc.description;
  const reason = `${file}: ${text}`;
  if (code === 'EACCES' || code === 'EPERM') return { status: 'error', exit: DENIED, reason };
  if (!MISSING_AGENT_ERRORS.has(code)) return { status: 'error', exit: ERROR, reason };
  return { status: 'notInstalled', exit: NOT_INSTALLED, reason };
}

export function ocfVariables(
  agent: AgentReference,
  { parameters, instance }: Operation,
  env: Environment,
): Record<string, string> {
  const variables: Record<string, string> = {};
  for (const [name, value] of parameters) variables[name === 'OCF_CHECK_LEVEL' ? name : `OCF_RESKEY_${name}`] = value;
  return {
    ...variables,
    OCF_RA_VERSION_MAJOR: '1',
    OCF_RA_VERSION_MINOR: '1',
    OCF_ROOT: dirname(ocfDirectory(env)),
    OCF_EXIT_REASON_PREFIX: EXIT_REASON_PREFIX,
    OCF_RESOURCE_INSTANCE: instance,
    OCF_RESOURCE_TYPE: agent.type,
    OCF_RESOURCE_PROVIDER: agent.provider ?? '',
  };
}

function executionOf(file: string, { stdout, stderr, ...end }: ProgramEnd): Execution {
  const output = { ...(stdout === '' ? {} : { stdout }), ...(stderr === '' ? {} : { stderr }) };
  if (end.kind === 'exited') return { status: 'done', exit: end.status, ...output };
  if (end.kind === 'refused') return spawnFailure(file, end.code);
  if (end.kind === 'timeout') return { ...TIMED_OUT, ...output };
  if (end.kind === 'overflow') return { status: 'error', exit: ERROR, reason: endText(end), ...output };
  const name = SIGNALS[end.signal] ?? `signal ${constants.signals[end.signal] ?? end.signal}`;
  return { status: 'error', exit: ERROR, reason: `Resource agent interrupted by ${name} signal`, ...output };
}

/** The descriptions of strsignal(3). */
const SIGNALS: Readonly<Partial<Record<NodeJS.Signals, string>>> = {
  SIGHUP: 'Hangup',
  SIGINT: 'Interrupt',
  SIGQUIT: 'Quit',
  SIGILL: 'Illegal instruction',
  SIGABRT: 'Aborted',
  SIGBUS: 'Bus error',
  SIGFPE: 'Floating point exception',
  SIGKILL: 'Killed',
  SIGSEGV: 'Segmentation fault',
  SIGPIPE: 'Broken pipe',
  SIGALRM: 'Alarm clock',
  SIGTERM: 'Terminated',
};

/** The last exit reason in an OCF agent's stderr. */
export function parseExitReason(stderr = ''): string | undefined {
  const at = stderr.lastIndexOf(EXIT_REASON_PREFIX);
  const reason = at < 0 ? '' : (stderr.slice(at + EXIT_REASON_PREFIX.length).split('\n')[0] ?? '');
  return reason === '' ? undefined : reason;
}

export const ocfExit = (exit: number): number => (exit <= 9 || exit === 190 || exit === 191 ? exit : ERROR);

/** The name of an action for an init script or for systemctl. */
export const initAction = (action: string): string => (action === 'monitor' ? 'status' : action);

/** OCF codes, indexed by the exit status of an LSB `status`. */
const LSB_STATUS: readonly number[] = [0, 7, 7, 7];

export function lsbExit(action: string, exit: number): number {
  if (action !== 'status') return exit <= 7 ? exit : ERROR;
  if (exit === 150) return NOT_INSTALLED;
  return exit === 151 ? DENIED : (LSB_STATUS[exit] ?? ERROR);
}
