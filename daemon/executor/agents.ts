import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Exit } from '../../cib/cluster/history/operation.js';
import { isProbe } from '../../cib/cluster/operations/key.js';
import { isTrue } from '../../cib/options/boolean.js';
import { formatInterval } from '../../cib/time/interval.js';
import { agentLimits, daemonEnvironment } from '../../lib/agents/environment.js';
import {
  alreadyEnded,
  missingAgentResult,
  type RunningOperation,
  serviceClass,
  startOperation,
} from '../../lib/agents/execute.js';
import { agentName } from '../../lib/agents/name.js';
import { readMetadata } from '../../lib/agents/read.js';
import { revealSecrets } from '../../lib/agents/secrets.js';
import { type AlertRun, isRemoteNode, type ResourceAction } from '../../lib/clients/executor/executor.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import type { Environment } from '../../lib/os/environment.js';
import { type ProgramEnd, startProgram } from '../../lib/os/processes/program.js';
import { commandFolder } from '../../lib/os/processes/subdaemon.js';
import { logFacility } from '../../lib/os/settings.js';
import type { Agents } from './driver.js';
import type { FenceDevices } from './fencing.js';
import type { ActionJournal } from './journal.js';
import type { RemoteNodes } from './remote-nodes.js';
import type { SystemdUnits } from './systemd.js';

/** Agents that are no programs. */
export interface OtherAgents {
  readonly devices: FenceDevices;
  readonly units: SystemdUnits;
  readonly nodes: RemoteNodes;
}

/** The agents of this host. */
export function hostAgents(env: Environment, { devices, units, nodes }: OtherAgents, journal: ActionJournal): Agents {
  return {
    start(action) {
      const { type } = action.agent;
      const standard = action.agent.standard.toLowerCase();
      const kind = standard === 'service' ? serviceClass(type, env) : standard;
      if (isRemoteNode(action.agent)) return nodes.start(action);
      if (kind === 'stonith') return devices.start(action);
      if (kind === 'systemd')
        return nodes.watchContainer(
          action,
          journal.track(action, () => units.start(action)),
        );
      if (kind === 'ocf' || kind === 'lsb')
        return nodes.watchContainer(
          action,
          journal.track(action, (onSpawn) => startProgramAgent(action, env, onSpawn)),
        );
      // Any other failure of the probe would be followed by a failed stop, and so by fencing.
      return alreadyEnded({ status: 'notInstalled', exit: 5, reason: `Unsupported resource standard '${standard}'` });
    },
    executorOf: (node) => nodes.executorOf(node),
    alert: (alert, sequence) => runAlert(alert, sequence, env),
    metadata: ({ standard, provider, type }) => readMetadata(agentName(standard, provider, type), env),
  };
}

function startProgramAgent(
  action: ResourceAction,
  env: Environment,
  onSpawn?: (pid: number) => void,
): RunningOperation {
  const { agent, resource, timeout } = action;
  const parameters = new Map(Object.entries(action.parameters));
  const unreadable = revealSecrets(parameters, resource, action.action, env);
  // The scheduler takes "invalid parameter" from a probe for "stopped", but the agent has not looked.
  // Without the agent, the stop after a failed probe would fail too, and get the node fenced.
  if (unreadable && isProbe(action.action, action.interval))
    return alreadyEnded(missingAgentResult(agent, env) ?? { ...unreadable, status: 'noSecrets', exit: Exit.error });
  if (unreadable) return alreadyEnded(unreadable);
  const operation = {
    action: action.action,
    parameters,
    instance: resource,
    timeoutMs: timeout,
    onSpawn,
    spareGroup: parameters.get('CRM_meta_on_fail') === 'block',
  };
  const running = startOperation(agent, operation, env);
  const ended = running.ended.then((execution) =>
    execution.status === 'timeout'
      ? { ...execution, reason: `Resource agent did not complete within ${formatInterval(timeout)}` }
      : execution,
  );
  return {
    get pid() {
      return running.pid;
    },
    ended,
    kill: running.kill,
  };
}

/** Alert agents have no business with what only root may do. */
const ALERT_USER = 'hacluster';

function runAlert({ path, timeout, variables }: AlertRun, sequence: number, env: Environment): Promise<ProgramEnd> {
  const user = process.getuid?.() === 0 ? systemAccounts().byName(ALERT_USER) : undefined;
  const surroundings = { ...env, ...variables, CRM_alert_node_sequence: String(sequence) };
  return startProgram(path, [], {
    env: surroundings,
    timeout,
    limits: agentLimits(env),
    user: user && { uid: user.uid, gid: user.gid },
  }).ended;
}

const USUAL_PATH = '/usr/sbin:/usr/bin:/sbin:/bin';
const SYSTEM_TEMPORARY = '/run/resource-agents';

/**
 * What agents find in their environment besides their parameters: above all where to write their log
 * (`ocf-shellfuncs` and `ocf-directories` of the resource-agents read it).
 * @param logFile of this daemon
 */
export function agentEnvironment(env: Environment, logFile: string, daemon = 'pacemaker-execd'): Environment {
  const debug = env['PCMK_debug'] ?? '';
  const lab = env['METRONOME_DIR'];
  const commands = commandFolder();
  const facility = logFacility(env);
  const temporary = lab === undefined ? SYSTEM_TEMPORARY : join(lab, 'run', 'resource-agents');
  try {
    mkdirSync(temporary, { recursive: true, mode: 0o755 });
  } catch {
    // Agents that need it say so.
  }
  return {
    ...daemonEnvironment(env, daemon),
    PCMK_logfile: logFile,
    HA_logfile: logFile,
    HA_LOGFILE: logFile,
    HA_debug: isTrue(debug) || debug.split(',').includes(daemon) ? '1' : '0',
    ...(facility === undefined ? {} : { HA_LOGFACILITY: facility, HA_logfacility: facility }),
    // They talk to the cluster by its commands, of which there may be others' on this host.
    ...(commands === undefined
      ? {}
      : { HA_SBIN_DIR: env['HA_SBIN_DIR'] ?? commands, PATH: `${commands}:${env['PATH'] ?? USUAL_PATH}` }),
    // Nodes of a lab must not see each other's state, unless each has a /run of its own and says so.
    ...(lab === undefined
      ? {}
      : { HA_RSCTMP: env['HA_RSCTMP'] ?? temporary, HA_VARRUN: env['HA_VARRUN'] ?? join(lab, 'run') }),
  };
}
