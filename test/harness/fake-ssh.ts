import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

/**
 * Installs an `ssh` whose host is this machine with another environment. It adds its arguments to `logins`, and prints
 * like a careless startup file. While the file `down` exists, it fails. `$SSH_FILTER` is put before the host's command.
 * @returns the directory, for PATH
 */
export function installFakeSsh(directory: string, hostEnv: NodeJS.ProcessEnv): string {
  const variables = Object.entries(hostEnv).map(([name, value]) => quote(`${name}=${value}`));
  const script = `#!/bin/sh
[ "$1" != -F ] || exit 0
echo "$*" >> ${quote(join(directory, 'logins'))}
[ ! -e ${quote(join(directory, 'down'))} ] || { echo 'ssh: connect to host: No route to host' >&2; exit 255; }
while [ "$1" != -- ]; do shift; done
printf 'Welcome.\\nNo newline'
exec $SSH_FILTER env -i ${variables.join(' ')} sh -c "exec $3"
`;
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'ssh'), script, { mode: 0o755 });
  return directory;
}
