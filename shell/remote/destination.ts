/** `--host` and `CRM_HOST`. */
import { UsageError } from '../../lib/os/arguments/parse.js';
import type { Destination } from '../../lib/remote/ssh.js';

/** Each selects another CIB. */
const RIVALS = ['CIB_file', 'METRONOME_DIR', 'PCMK_cib_socket'];

/**
 * @param env loses `CRM_HOST`, so that no child inherits it
 * @returns undefined for the local node
 * @throws UsageError
 */
export function takeDestination(
  option: string | undefined,
  usesSudo: boolean,
  env: Record<string, string | undefined>,
): Destination | undefined {
  const host = option ?? env['CRM_HOST'];
  delete env['CRM_HOST'];
  const source = option === undefined ? 'CRM_HOST' : '--host';
  if (host === undefined) {
    if (usesSudo) throw new UsageError('--sudo needs --host or CRM_HOST');
    return undefined;
  }
  // An unset variable in a script must not select the local cluster, and ssh passes the name to a ProxyCommand's shell.
  if (!/^[\w[][\w.@:%+/[\]-]*$/.test(host) || host.includes('@-'))
    throw new UsageError(`Invalid value '${host}' for ${source}: expected [USER@]HOST`);
  const rival = RIVALS.find((name) => env[name]);
  if (rival === undefined) return { host, usesSudo };
  const what = rival === 'METRONOME_DIR' ? "a lab's node (METRONOME_DIR)" : rival;
  throw new UsageError(`${source} cannot be combined with ${what}, which selects another CIB`);
}
