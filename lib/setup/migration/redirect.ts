import type { Host, Runner } from '../../hosts/runner.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';

/**
 * Hooks of DRBD and SAP HANA call commands by a fixed path. These functions redirect the inactive stack's commands to
 * the running stack. The originals stay as NAME.displaced; dpkg keeps updating them there.
 */

const FUNCTIONS = `set -e
cd "$0"
divert() { ! command -v dpkg-divert >/dev/null || dpkg-divert --quiet --local --no-rename --divert "$PWD/$2.displaced" "$1" "$PWD/$2"; }`;

const REDIRECT = `${FUNCTIONS}
for name in attrd_updater cib* crm* pcs stonith_admin; do
  [ -e "$name" ] && [ -x "$1/$name" ] && [ "$(readlink -f "$name")" != "$(readlink -f "$1/$name")" ] || continue
  divert --add "$name"
  { [ -L "$name" ] && [ -e "$name.displaced" ]; } || cp -a --remove-destination "$name" "$name.displaced"
  ln -sf "$1/$name" "$name"
done`;

/** rpm has no diversions: if an update has replaced our link, its file is newer than the saved one. */
const RESTORE = `${FUNCTIONS}
for saved in *.displaced; do
  [ -e "$saved" ] || continue
  divert --remove "\${saved%.*}"
  if [ -L "\${saved%.*}" ] || [ ! -e "\${saved%.*}" ]; then mv "$saved" "\${saved%.*}"; else rm "$saved"; fi
done`;

const LIST_OVERWRITTEN = `cd "$0" && for saved in *.displaced; do
  [ ! -e "$saved" ] || [ -L "\${saved%.*}" ] || [ ! -e "\${saved%.*}" ] || echo "\${saved%.*}"
done`;

/** @returns a warning if a package update has replaced redirections with Pacemaker's commands */
export async function redirectionWarning(runner: Runner, host: Host, directory: string): Promise<string | undefined> {
  const names = (await runner.run(host, ['sh', '-c', LIST_OVERWRITTEN, directory])).stdout.split('\n').filter(Boolean);
  if (names.length === 0) return undefined;
  return (
    `a package update has replaced ${names.join(', ')} in ${directory} with commands that cannot reach the cluster: ` +
    'run `crm cluster migrate` again to redirect them'
  );
}

export const redirectCommands = (setup: Setup, node: string, from: string, to: string): Promise<string> =>
  runOrThrow(setup, node, ['sh', '-c', REDIRECT, from, to]);

export const restoreCommands = (setup: Setup, node: string, directory: string): Promise<string> =>
  runOrThrow(setup, node, ['sh', '-c', RESTORE, directory]);
