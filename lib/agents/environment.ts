import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Environment } from '../os/environment.js';
import { commandDirectory } from '../os/processes/subdaemon.js';

const DEFAULT_OPEN_FILES = 1024;

/**
 * The limits that agents get under Pacemaker. Our runtime raises its own limit of open files at start-up, which breaks
 * services that use select(2) or close every possible descriptor.
 */
export function agentLimits(env: Environment): { umask: number; openFiles: number } {
  const given = Number(env['METRONOME_AGENT_NOFILE']);
  return { umask: 0o026, openFiles: Number.isSafeInteger(given) && given > 0 ? given : DEFAULT_OPEN_FILES };
}

/**
 * The common environment of resource, fence and alert agents.
 * @param daemon the daemon that runs them
 */
export function daemonEnvironment(env: Environment, daemon = 'pacemaker-execd'): Environment {
  // With NOTIFY_SOCKET, agents could report readiness to systemd on our behalf. With METRONOME_ARGV0, our commands
  // would run under the daemon's name.
  const { NOTIFY_SOCKET: _, METRONOME_ARGV0: __, ...rest } = env;
  return {
    ...rest,
    LC_ALL: 'C',
    OCF_OUTPUT_FORMAT: 'text',
    // The library of fence-agents drops its own short timeouts when the fencer is the caller.
    PCMK_service: daemon,
    ...(daemon !== 'pacemaker-remoted' && { PCMK_cluster_type: 'corosync', HA_cluster_type: 'corosync' }),
  };
}

const DEFAULT_PATH = '/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * The environment of resource agents, apart from their parameters and log settings. `ocf-directories` reads the
 * directories from it. Creates the directory for their state.
 */
export function resourceEnvironment(env: Environment, daemon?: string): Environment {
  const [lab] = env['METRONOME_DIR']?.split(':') ?? [];
  const commands = commandDirectory();
  const run = join(lab || '/', 'run');
  const stateDirectory = join(run, 'resource-agents');
  try {
    mkdirSync(stateDirectory, { recursive: true, mode: 0o755 });
  } catch {
    // An agent that needs the directory reports the error.
  }
  return {
    ...daemonEnvironment(env, daemon),
    // Agents must call our tools, even if Pacemaker's are installed too.
    ...(commands && {
      HA_SBIN_DIR: env['HA_SBIN_DIR'] ?? commands,
      PATH: `${commands}:${env['PATH'] ?? DEFAULT_PATH}`,
    }),
    // Lab nodes must not share agent state. A node with a private /run sets these variables itself.
    ...(lab && { HA_RSCTMP: env['HA_RSCTMP'] ?? stateDirectory, HA_VARRUN: env['HA_VARRUN'] ?? run }),
  };
}
