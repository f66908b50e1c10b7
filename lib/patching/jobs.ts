/**
 * Programs that run detached on a node, with their output and exit status in files. Neither Ctrl-C nor the loss of
 * the driving node kills a package manager halfway, and a resumed run finds the result.
 */
import { runOrThrow, type Setup } from '../hosts/setup.js';
import type { JobState } from './machine.js';

/** `command` is the operator's; `driver` is a `crm cluster patch` that has taken over from another node. */
export type JobName = 'command' | 'driver';

/** Not below /var/lib/pacemaker, which `hacluster` may write to. A lab's node has its own directory. */
export const JOB_DIRECTORY = '/var/lib/cluster-patch';
const PRELUDE = `directory=${JOB_DIRECTORY}
[ -z "$METRONOME_DIR" ] || directory=$METRONOME_DIR/cluster-patch
job=$directory/$1 mark=$METRONOME_DIR/run/cluster-patch-$1`;

/** The job holds its lock while it runs. Its marker file in /run disappears on reboot. */
const START = `set -e
${PRELUDE}
id=$2
shift 2
mkdir -p -m 700 "$directory"
exec 9>"$job.lock"
flock -w 10 9
rm -f "$job.status"
cd /
setsid -f sh -c 'job=$0 mark=$1 id=$2
  shift 2
  "$@" 9>&-
  status=$?
  touch "$mark"
  echo "$id $status" >"$job.status"' "$job" "$mark" "$id" "$@" </dev/null >"$job.log" 2>&1`;

/** Prints four lines of state, then the log from line `$2` on. */
const INSPECT = `${PRELUDE}
[ ! -e "$job.lock" ] || flock -n "$job.lock" true; echo $?
echo "$(cat "$job.status")"
[ -e "$mark" ]; echo $?
grep -qsE '^MODE=(reboot|poweroff|halt|kexec|soft-reboot)' "$METRONOME_DIR/run/systemd/shutdown/scheduled" ||
  { [ -z "$METRONOME_DIR" ] && [ "$(systemctl is-system-running)" = stopping ]; }; echo $?
[ "$2" = 0 ] || tail -n "+$2" "$job.log"
exit 0`;

export class Job {
  /** The next line of the log to report; 0 until the job is seen running, so that no older log is reported. */
  private line = 0;

  /** @param id of the patch run */
  constructor(
    private readonly setup: Setup,
    private readonly host: string,
    private readonly name: JobName,
    private readonly id: string,
  ) {}

  async start(argv: readonly string[]): Promise<void> {
    await runOrThrow(this.setup, this.host, ['sh', '-c', START, 'sh', this.name, this.id, ...argv]);
    this.line = 1;
  }

  /**
   * @returns the job's state, and its output since the last call
   * @throws CibError
   */
  async inspect(): Promise<{ state: JobState; isSameBoot: boolean; isShutdownScheduled: boolean; output: string[] }> {
    const text = await runOrThrow(this.setup, this.host, ['sh', '-c', INSPECT, 'sh', this.name, String(this.line)]);
    const [locked, result = '', unmarked, unscheduled, ...output] = text.split('\n');
    const isRunning = locked !== '0';
    // The last line may be incomplete.
    if (isRunning || output.at(-1) === '') output.pop();
    if (isRunning || this.line > 0) this.line = Math.max(1, this.line) + output.length;
    const [id, status] = result.split(' ');
    const ended = id === this.id ? { status: Number(status) } : 'none';
    return {
      state: isRunning ? 'running' : ended,
      isSameBoot: unmarked === '0',
      isShutdownScheduled: unscheduled === '0',
      output: output.map(lastRedraw),
    };
  }
}

/** Progress bars redraw their line after a carriage return. */
const lastRedraw = (line: string): string => line.trimEnd().split('\r').at(-1) ?? '';
