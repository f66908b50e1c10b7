import type { Environment } from '../os/environment.js';
import type { ProgramOptions } from '../os/processes/program.js';

const DEFAULT_OPEN_FILES = 1024;

/**
 * The limits that agents get under Pacemaker. Our runtime raises its own limit of open files at start-up, which breaks
 * services that use select(2) or close every possible descriptor.
 */
export function agentLimits(env: Environment): ProgramOptions['limits'] {
  const given = Number(env['METRONOME_AGENT_NOFILE']);
  return { umask: 0o026, openFiles: Number.isSafeInteger(given) && given > 0 ? given : DEFAULT_OPEN_FILES };
}

/** The common environment of resource, fence and alert agents. @param daemon the daemon that runs them */
export function daemonEnvironment(env: Environment, daemon: string): Environment {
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
