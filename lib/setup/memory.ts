import type { Host, Runner } from '../hosts/runner.js';
import { OVERCOMMIT_MODE, STRICT_MODE } from '../os/overcommit.js';

/** The memory that a command briefly reserves at startup, and 1 GB each for the daemons and for other programs. */
const HEADROOM_MIB = 8 * 1024;

/** @returns a warning if the host has strict overcommit and little memory left to commit */
export async function commitWarning(runner: Runner, host: Host): Promise<string | undefined> {
  const read = async (path: string) => (await runner.read(host, path))?.toString('latin1') ?? '';
  if ((await read(OVERCOMMIT_MODE)).trim() !== STRICT_MODE) return undefined;
  const meminfo = await read('/proc/meminfo');
  const kibibytes = (line: RegExp) => Number(line.exec(meminfo)?.[1]);
  const left = Math.floor((kibibytes(/^CommitLimit:\s*(\d+)/m) - kibibytes(/^Committed_AS:\s*(\d+)/m)) / 1024);
  if (!(left < HEADROOM_MIB)) return undefined;
  return (
    `vm.overcommit_memory is 2 and ${left} MiB are left to commit. The daemons need 1 GiB, and a starting command ` +
    `briefly reserves up to 6.4 GiB, so allocations can fail: add swap or raise vm.overcommit_ratio until ${HEADROOM_MIB} MiB are left`
  );
}
