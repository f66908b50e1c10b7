/** SSH keys, so that root on every node can log in to every node: as root, or as a user with sudo. */

import { CibError } from '../../../cib/result/error.js';
import { ifReachable } from '../../hosts/fanout.js';
import { BATCH_MODE, type Host, parseAddress, type Ran, sshCommand } from '../../hosts/runner.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { isHostKeyChanged, KEY_FILES } from '../../hosts/ssh.js';
import { crmOnPeers } from '../../os/processes/subdaemon.js';
import { rootHomeUnderSudo, sudoerOf } from '../../os/sudo.js';

/** Appends, so that concurrent joins lose no key and the file keeps its owner and labels. */
const AUTHORIZE = `umask 077; file=~/.ssh/authorized_keys
grep -sv '^ *#' "$file" | grep -qF -- "$(echo "$1" | cut -d ' ' -f 2)" ||
  { mkdir -p ~/.ssh && { [ -z "$(tail -c 1 "$file")" ] || echo; printf '%s\\n' "$1"; } >> "$file"; }`;

const authorizeCommand = (key: string): string[] => ['sh', '-c', AUTHORIZE, 'authorize', key];

/** Root's SSH directory on a host. */
export const sshDirectory = ({ context: { env } }: Setup, host: Host): string =>
  `${(host === undefined && (rootHomeUnderSudo(env) ?? env['HOME'])) || '/root'}/.ssh`;

function authorizeHere(setup: Setup, user: string, key: string): Promise<string> {
  const home = rootHomeUnderSudo(setup.context.env);
  const asRoot = home === undefined ? [] : ['env', `HOME=${home}`];
  return runOrThrow(setup, undefined, [
    ...(user === 'root' ? asRoot : ['sudo', '-H', '-u', user]),
    ...authorizeCommand(key),
  ]);
}

/**
 * Uses the user of `[user@]host` for that host from now on.
 * @returns the host
 */
export function useAddress(setup: Setup, address: string): string {
  const { user = 'root', host } = parseAddress(address);
  setup.setLogin(host, user);
  return host;
}

/** The local account that a peer logs in to, given the account that this node uses on the peer. */
export const ownUser = ({ context }: Setup, peerUser: string): string =>
  peerUser === 'root' ? 'root' : (sudoerOf(context.env) ?? peerUser);

/**
 * Exchanges keys with nodes, one node at a time, so that password prompts never overlap.
 * @param addresses `[user@]host`
 * @param via a node that already trusts this one: it installs our key wherever it can log in, which avoids a password
 * prompt
 * @throws CibError `ENOENT` if there is no key and key generation is disabled; `ENOTCONN` if a node refuses the login
 */
export async function arrangeLogins(setup: Setup, addresses: readonly string[], via?: string): Promise<void> {
  const key = await publicKey(setup, undefined);
  await authorizeHere(setup, 'root', key);
  for (const address of addresses) {
    const { host } = parseAddress(address);
    const user = ownUser(setup, await gainAccess(setup, address, key, via));
    await recordLoginOn(setup, host, `${user}@${setup.context.host}`);
    await authorizePeer(setup, host, user);
  }
}

/** Lets a peer log in here as a user, and warns if it still cannot. */
async function authorizePeer(setup: Setup, peer: string, user: string): Promise<void> {
  const self = `${user}@${setup.context.host}`;
  const logIn = (): Promise<Ran> => setup.runner.run(peer, sshCommand(self, ['true']));
  const peerKey = await findKey(setup, peer);
  if (peerKey !== undefined) await authorizeHere(setup, user, peerKey);
  // Without a key file, the peer may still authenticate with a certificate.
  let login = await logIn();
  if (login.status !== 0 && isHostKeyChanged(login.stderr)) {
    await replaceHostKeys(setup, peer);
    login = await logIn();
  }
  if (login.status !== 0 && peerKey === undefined) {
    const key = await publicKey(setup, peer);
    await authorizeHere(setup, user, key);
    // The peer has the agent only during an operator's session.
    if (key === (await agentKey(setup)) && login.stderr.includes('Permission denied')) return;
    login = await logIn();
  }
  if (login.status === 0) return;
  const reason = (login.stderr.trim() || login.stdout.trim()).split('\n').at(-1);
  setup.warn(`${peer} cannot log in to ${self}, so commands on ${peer} will not reach this node: ${reason}`);
}

const REPLACE_HOST_KEYS = 'ssh-keygen -R "$1" && cat >> ~/.ssh/known_hosts';

/**
 * This host was reinstalled. Send its new host keys over our authenticated connection, so the peer need not trust an
 * unknown key.
 */
async function replaceHostKeys(setup: Setup, peer: string): Promise<void> {
  const name = setup.context.host.toLowerCase();
  const { stdout } = await setup.runner.run(undefined, ['sh', '-c', 'cat /etc/ssh/ssh_host_*_key.pub']);
  const entries = (stdout.match(/^\S+ \S+/gm) ?? []).map((key) => `${name} ${key}\n`);
  if (entries.length === 0) return;
  setup.note(`Replacing the old SSH host key of ${name} on ${peer}`);
  await setup.runner.run(peer, ['sh', '-c', REPLACE_HOST_KEYS, 'replace-host-keys', name], entries.join(''));
}

/** Lets this node log in to a host outside the cluster, but not the reverse. Otherwise like `arrangeLogins`. */
export async function arrangeLoginTo(setup: Setup, address: string, via?: string): Promise<void> {
  await gainAccess(setup, address, undefined, via);
}

/** The entries of core.hosts on a node. */
export async function loginsOn({ runner }: Setup, node: string): Promise<string[]> {
  const { stdout } = await runner.run(node, [crmOnPeers(), 'options', 'show', 'core.hosts']);
  return stdout.match(/\w[^\s,"]*@[^\s,"]+/g) ?? [];
}

/** Records a login in a node's core.hosts. A root login is recorded only to replace a stale entry. */
async function recordLoginOn(setup: Setup, node: string, address: string): Promise<void> {
  const { user, host } = parseAddress(address);
  const logins = await loginsOn(setup, node);
  const others = logins.filter((entry) => parseAddress(entry).host !== host);
  if (user === 'root' && others.length === logins.length) return;
  await runOrThrow(setup, node, [crmOnPeers(), 'options', 'set', 'core.hosts', [...others, address].join(',')]);
}

/** The account that this node uses on a host. It never prompts: a password would not show that the key works. */
export async function loginUser({ context }: Setup, host: string): Promise<string> {
  const runner = await context.runner({ options: BATCH_MODE, withoutSudo: true });
  return (await runOrThrow({ runner }, host, ['id', '-un'])).trim() || 'root';
}

/**
 * @param ownKey if undefined, the key is looked up on demand
 * @returns the user who can log in
 */
async function gainAccess(
  setup: Setup,
  address: string,
  ownKey: string | undefined,
  via: string | undefined,
): Promise<string> {
  const host = useAddress(setup, address);
  const key = async (): Promise<string> => ownKey ?? publicKey(setup, undefined);
  const user = await loginUser(setup, host).catch(async (error) => {
    if (!(error instanceof CibError) || !error.message.includes('Permission denied')) throw error;
    const command = authorizeCommand(await key());
    const isInstalled = via !== undefined && (await setup.runner.run(via, sshCommand(address, command))).status === 0;
    if (!isInstalled && setup.runWithPassword) {
      setup.note(`Exchanging SSH keys with ${host}`);
      await setup.runWithPassword(address, command);
    }
    const found = isInstalled || setup.runWithPassword ? await ifReachable(loginUser(setup, host)) : undefined;
    if (found !== undefined) return found;
    throw new CibError(error.code, error.message, {}, [
      `Add this line to ~${parseAddress(address).user ?? 'root'}/.ssh/authorized_keys on ${host}, or allow a password there and use a terminal:`,
      await key(),
    ]);
  });
  setup.setLogin(host, user);
  if (user !== 'root') {
    await runOrThrow(setup, host, ['true']);
    // The login may have used the key of sudo's caller, which root's own sessions lack.
    const runner = await setup.context.runner({ withoutSudo: true });
    const { status, stderr } = await runner.run(host, authorizeCommand(await key()));
    if (status !== 0) setup.warn(`Could not authorize root's key for ${user}@${host}: ${stderr.trim()}`);
  }
  setup.saveLogins();
  return user;
}

/** Root's public key on a host, or else the SSH agent's. One is generated if there is neither. */
async function publicKey(setup: Setup, host: Host): Promise<string> {
  const existing = (await findKey(setup, host)) ?? (await agentKey(setup));
  if (existing !== undefined) return existing;
  if (!setup.makesKeys)
    throw new CibError('ENOENT', 'no SSH key found, and core.no_generating_ssh_key prevents generating one');
  setup.note(`SSH key for root${host === undefined ? '' : `@${host}`} does not exist, hence generate it now`);
  const directory = sshDirectory(setup, host);
  // Hosts in FIPS mode neither generate nor accept Ed25519 keys.
  const file = `${directory}/id_rsa`;
  await runOrThrow(setup, host, ['mkdir', '-p', '-m', '700', directory]);
  const comment = host ?? setup.context.host;
  await runOrThrow(setup, host, ['ssh-keygen', '-q', '-t', 'rsa', '-b', '3072', '-N', '', '-C', comment, '-f', file]);
  const generated = await findKey(setup, host);
  if (generated === undefined) throw new CibError('EIO', `ssh-keygen did not write ${file}`);
  return generated;
}

async function agentKey({ runner, usesAgent }: Setup): Promise<string | undefined> {
  if (!usesAgent) return undefined;
  const { status, stdout } = await runner.run(undefined, ['ssh-add', '-L']);
  return status === 0 ? stdout.split('\n')[0] : undefined;
}

const FIND_KEY = `for file; do
  case $file in *ed25519) ! grep -qs 1 /proc/sys/crypto/fips_enabled || continue ;; esac
  [ -e "$file" ] && { cat "$file.pub" || ssh-keygen -y -P '' -f "$file"; } && break
done`;

/** Root's own public key on a host. */
export async function findKey(setup: Setup, host: Host): Promise<string | undefined> {
  const files = KEY_FILES.map((name) => `${sshDirectory(setup, host)}/${name}`);
  return (await setup.runner.run(host, ['sh', '-c', FIND_KEY, 'find-key', ...files])).stdout.trim() || undefined;
}
