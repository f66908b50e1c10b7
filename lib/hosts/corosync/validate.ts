/** Validates corosync.conf with the installed Corosync. */

import { CibError } from '../../../cib/result/error.js';
import { isLab } from '../../os/lab.js';
import type { SetupContext } from '../context.js';
import type { Host, Runner } from '../runner.js';
import { configurationFile } from './file.js';

/**
 * Tests a temporary copy in the directory of the real file, where the embedded engine looks for its key. `$2` is
 * `metronome` for that engine.
 */
const TEST = `file=$(mktemp "$1.XXXXXX") || exit 127
cat >"$file" && $2 corosync -t -c "$file"; status=$?; rm -f "$file"; exit $status`;
const CANNOT_TEST = 127;

type Environment = Pick<SetupContext, 'env'>;

/** Corosync's error; undefined if it accepts the text, or cannot be run. */
export async function rejectionOf(
  { env }: Environment,
  runner: Runner,
  host: Host,
  text: string,
): Promise<CibError | undefined> {
  // The Corosync in PATH need not be the lab's engine, and that can only test the file of a node.
  const isEmbedded = isLab(env) && env['METRONOME_ENGINE'] === 'embedded' && env['METRONOME_NODE'] !== undefined;
  if (isLab(env) && !isEmbedded) return undefined;
  const { status, stdout, stderr } = await runner.run(
    host,
    ['sh', '-c', TEST, 'test-conf', configurationFile(env), ...(isEmbedded ? ['metronome'] : [])],
    text,
  );
  if (status === 0 || status === CANNOT_TEST) return undefined;
  const lines = `${stdout}${stderr}`.split('\n').filter((line) => line.trim() !== '' && !/ (notice|info) /.test(line));
  return new CibError('EINVAL', `Corosync rejects this corosync.conf (exit status ${status})`, {}, lines);
}

/**
 * An invalid file may be repaired in several edits.
 * @param targets the hosts that get the text
 * @throws CibError `EINVAL` if a valid file would become invalid
 */
export async function checkChange(
  context: Environment,
  runner: Runner,
  host: Host,
  text: string,
  targets: readonly Host[] = [host],
): Promise<void> {
  const rejection = await rejectionOf(context, runner, host, text);
  if (!rejection) return;
  for (const target of targets) {
    const current = await runner.read(target, configurationFile(context.env));
    if (current && !(await rejectionOf(context, runner, target, current.toString('utf8')))) throw rejection;
  }
}
