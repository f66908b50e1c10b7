import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { int } from '../../cib/number/int.js';
import type { AgentReference, ResourceAction } from '../../lib/clients/executor/executor.js';
import type { Environment } from '../../lib/os/environment.js';
import { startTimeOf } from '../../lib/os/processes/process.js';

export interface AgentProcess {
  readonly action: ResourceAction;
  readonly pid: number;
  /** The start time, from `startTimeOf`. */
  readonly start: string | undefined;
}

const ACTIONS = /^(?:start|stop|promote|demote|migrate_to|migrate_from|reload|reload-agent|notify)$/;
const PARAMETER_PREFIX = 'OCF_RESKEY_';
/** The default operation timeout. It applies to init scripts, whose environment does not contain their timeout. */
const DEFAULT_TIMEOUT_MS = 20_000;

/**
 * Finds the processes that look like running agents of this node. Services inherit an agent's environment, so the
 * command line, session and output must fit, too.
 * @param env the environment of this executor's agents
 */
export function findAgentProcesses(env: Environment): AgentProcess[] {
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.flatMap((pid) => {
    try {
      const action = isSpawnedLikeAgent(pid) && actionOf(pid, env);
      return action ? [{ action, pid, start: startTimeOf(pid) }] : [];
    } catch {
      // The process has exited.
      return [];
    }
  });
}

function isSpawnedLikeAgent(pid: number): boolean {
  const directory = `/proc/${pid}`;
  if (statSync(directory).uid !== process.geteuid?.()) return false;
  const stat = readFileSync(`${directory}/stat`, 'utf8');
  const [, , , session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return Number(session) === pid && readlinkSync(`${directory}/ns/pid`) === readlinkSync('/proc/self/ns/pid');
}

/** Checks all descriptors, because a shell moves its stdout to another descriptor during a redirection. */
function hasPipe(pid: number): boolean {
  return readdirSync(`/proc/${pid}/fd`).some((fd) =>
    statSync(`/proc/${pid}/fd/${fd}`, { throwIfNoEntry: false })?.isFIFO(),
  );
}

function actionOf(pid: number, env: Environment): ResourceAction | undefined {
  const read = (name: string): string[] => readFileSync(`/proc/${pid}/${name}`, 'utf8').split('\0').slice(0, -1);
  const [file = '', action = ''] = read('cmdline').slice(-2);
  if (!ACTIONS.test(action)) return undefined;
  const variables = new Map(read('environ').map((pair) => pair.split(/=(.*)/s, 2) as [string, string]));
  if (['PCMK_service', 'METRONOME_DIR'].some((name) => variables.get(name) !== env[name])) return undefined;
  const agent = agentOf(file, variables);
  if (!agent || !hasPipe(pid)) return undefined;
  const given = [...variables].filter(([name]) => name.startsWith(PARAMETER_PREFIX));
  const parameters = Object.fromEntries(given.map(([name, value]) => [name.slice(PARAMETER_PREFIX.length), value]));
  const resource = variables.get('OCF_RESOURCE_INSTANCE') ?? '';
  const timeout = int(parameters['CRM_meta_timeout'], DEFAULT_TIMEOUT_MS);
  return { resource, agent, action, interval: 0, timeout, startDelay: 0, parameters, userData: '' };
}

function agentOf(file: string, variables: ReadonlyMap<string, string>): AgentReference | undefined {
  const type = variables.get('OCF_RESOURCE_TYPE');
  const provider = variables.get('OCF_RESOURCE_PROVIDER');
  const directory = basename(dirname(file));
  if (type === undefined) return directory === 'init.d' ? { standard: 'lsb', type: basename(file) } : undefined;
  return basename(file) === type && directory === provider ? { standard: 'ocf', provider, type } : undefined;
}
