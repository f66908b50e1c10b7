import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

const CACHE = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'metronome-tests');

const ONCE = `set -e
entry=$0 script=$1
shift
[ ! -d "$entry" ] || exit 0
rm -rf --one-file-system "$entry.new"
mkdir -m 755 "$entry.new"
(cd "$entry.new" && sh -ec "$script" sh "$@") > "$entry.log" 2>&1 || { tail -n 40 "$entry.log" >&2; exit 1; }
mv "$entry.new" "$entry"`;

/**
 * A directory that a shell script fills once, also if several tests ask for it at the same time.
 * @param script runs in the new directory
 * @param parent by default, a directory that outlasts the run
 */
export function cachedDirectory(name: string, script: string, args: readonly string[] = [], parent = CACHE): string {
  const entry = join(parent, name);
  mkdirSync(parent, { recursive: true });
  execFileSync('flock', [`${entry}.lock`, 'sh', '-c', ONCE, entry, script, ...args], { stdio: ['ignore', 2, 2] });
  return entry;
}
