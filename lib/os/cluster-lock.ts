/** One node's part of the cluster lock, as commands that run through SSH or pcsd. */

export const LOCK_FILE = '/run/cluster-upgrade';
/** crmsh creates this directory for a join. It names no owner. */
export const JOIN_LOCK = '/run/.crmsh_lock_directory';

/** Whether pcsd accepts this name for the host of a lock's owner. */
export const isOwnerHost = (name: string): boolean => /^\w[\w.:-]*$/.test(name);

/** Whether this is the text of a lock: a host, a pid, an operation and a start time. */
export const isOwner = (text: string): boolean => isOwnerHost(/^(\S+) \d+ \w+ \d+$/.exec(text)?.[1] ?? '');

/**
 * Compare-and-swap of the lock file. METRONOME_DIR gives each lab node its own /run. The script also creates and
 * removes the join lock atomically; a `metronome` subdirectory marks that lock as ours.
 */
const SWAP = `set -e
file=$METRONOME_DIR${LOCK_FILE} join=$METRONOME_DIR${JOIN_LOCK}
exec 9>>"$file"
flock 9
if [ "$1" != "$2" ] && [ "$(cat "$file")" = "$1" ]; then
  rm -rf "$join.part"
  if [ -n "$2" ]; then
    mkdir -p "$join.part/metronome"
    [ -e "$join" ] || mv -nT "$join.part" "$join" || true
    [ -e "$join/metronome" ] || { echo ${JOIN_LOCK}; exit; }
  elif [ -e "$join/metronome" ]; then
    mv -T "$join" "$join.part"
  fi
  rm -rf "$join.part"
  echo "$2" >"$file"
fi
cat "$file"`;

/** Replaces the owner `from` with `to`, and prints the owner after that, or JOIN_LOCK. A free lock has the owner ''. */
export const swapCommand = (from: string, to: string): string[] => ['sh', '-c', SWAP, 'swap-lock', from, to];

const IS_RUNNING = `grep -qs . "/proc/$1/cmdline" && [ "$(sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20)" = "$2" ]`;

/**
 * Succeeds if a process runs.
 * @param startTime guards against a reused pid
 */
export const processCommand = (pid: string, startTime: string): string[] => [
  'sh',
  '-c',
  IS_RUNNING,
  'is-running',
  pid,
  startTime,
];

/** @param status the exit status of `processCommand`; only 1 and 2 mean that the process has exited */
export const mayBeRunning = (status: number): boolean => status !== 1 && status !== 2;
