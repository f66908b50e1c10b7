/** pcsd's Unix socket, which Cockpit uses: plain HTTP, on which the kernel identifies the user. */
import { once } from 'node:events';
import { lchownSync } from 'node:fs';
import { createServer } from 'node:http';
import type { Socket } from 'node:net';
import { type Accounts, systemAccounts } from '../../lib/os/accounts.js';
import { loadCredentials } from '../../lib/os/net/credentials.js';
import type { Listener } from '../../lib/os/net/socket-listener.js';
import { bindSocket } from '../../lib/os/net/sockets.js';
import { ADMINISTRATORS, SUPERUSER, type User } from '../../lib/pcsd/access.js';
import type { Handlers } from '../../lib/pcsd/exchange.js';
import type { PcsdHost } from '../../lib/pcsd/host.js';
import type { LogIn } from '../../lib/pcsd/login.js';
import { MAX_CONNECTIONS_PER_ADDRESS, REQUEST_TIMEOUTS, requestListener } from './server.js';

export const LOCAL_SOCKET = '/run/pcsd.socket';

/** Password logins are refused: local clients do not need them, and could bypass the TCP port's login rate limit. */
const refuseLogin: LogIn = async () => ({ kind: 'refused' });

/** root acts as hacluster. The group is checked again, because a process keeps a group that its user has lost. */
function administratorOf(uid: number, accounts: Accounts): User | undefined {
  const account = uid === 0 ? accounts.byName(SUPERUSER) : accounts.byUid(uid);
  const groups = account ? accounts.groupsOf(account) : [];
  return account && groups.includes(ADMINISTRATORS) ? { name: account.name, groups } : undefined;
}

/**
 * Only root and the members of haclient can connect.
 * @throws the system's error
 */
export async function serveLocalUsers(path: string, host: PcsdHost, handlers: Handlers): Promise<Listener> {
  const group = systemAccounts().groupByName(ADMINISTRATORS);
  if (!group) throw new Error(`the group ${ADMINISTRATORS} does not exist`);
  const credentialsOf = await loadCredentials();
  const identify = (socket: Socket): User | undefined => {
    const peer = credentialsOf(socket);
    return peer && administratorOf(peer.uid, systemAccounts());
  };
  const server = createServer(requestListener(host, refuseLogin, handlers, identify));
  Object.assign(server, REQUEST_TIMEOUTS, { maxConnections: MAX_CONNECTIONS_PER_ADDRESS });
  await bindSocket(path, 0o660, async () => {
    await once(server.listen(path), 'listening');
    return server;
  });
  lchownSync(path, 0, group.gid);
  return {
    close() {
      server.closeAllConnections();
      server.close();
    },
  };
}
