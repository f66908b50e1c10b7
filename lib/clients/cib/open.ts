import type { CibClient, ClientEnvironment, Log } from './client.js';

interface OpenOptions {
  readonly unchecked?: boolean;
  readonly warn?: (text: string) => void;
  /** For the journal, instead of the arguments of this process. */
  readonly commandLine?: string | undefined;
}

/**
 * Connect to the CIB that the environment selects: the shadow copy `CIB_shadow`, else the file `CIB_file`, else the
 * daemon. `program` names the client in logs and `update-client`, and `log` receives this process's traces. A file that
 * is opened `unchecked` may be invalid, but changes to it are still validated.
 * @throws CibError `ENXIO` if there is no such file, `schema_validation` if it holds no valid CIB,
 * `ENOTCONN` if no daemon listens
 */
export async function openCib(
  env: ClientEnvironment,
  program: string,
  log?: Log,
  { warn, commandLine, ...options }: OpenOptions = {},
): Promise<CibClient> {
  if (env.CIB_shadow) {
    const { shadowFile } = await import('./shadow.js');
    return openFile('shadow', shadowFile(env.CIB_shadow, env));
  }
  if (env.CIB_file) return openFile('file', env.CIB_file);
  const { openLive } = await import('./live.js');
  const [first, ...rest] = process.argv.slice(2);
  const words = first === program ? rest : [first, ...rest];
  const client = await openLive(env, program, { command: commandLine ?? [program, ...words].join(' ').trim() });
  const comment = env.CIB_comment;
  return comment ? (await import('./comment.js')).commenting(client, comment, program, warn) : client;

  async function openFile(backend: 'file' | 'shadow', path: string): Promise<CibClient> {
    const { FileClient } = await import('./file.js');
    const installedScheduler = async () => (await import('../pacemaker/fallback.js')).runningScheduler(env);
    return FileClient.open(backend, path, { user: env.CIB_user, program, log, installedScheduler, ...options });
  }
}
