import { isPrivileged } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Accounts } from '../os/accounts.js';
import type { Credentials } from '../os/net/credentials.js';

/** Unprivileged users must be in this group to connect to a daemon. */
export const CLIENT_GROUP = 'haclient';

/** An authenticated client. */
export interface Identity {
  readonly uid: number;
  readonly user: string;
  readonly groups: readonly string[];
  /** Root, hacluster or the daemon's own user: has full access, and may act as any user. */
  readonly privileged: boolean;
}

/**
 * Identify a client from its socket's peer credentials and the host's accounts. The client's claims and environment are
 * ignored.
 * @param daemon uid that the daemon runs as
 * @throws CibError `EACCES` if the user is neither privileged nor in `haclient`
 */
export function identify(
  { uid, gid, groups: supplementary = [] }: Credentials,
  daemon: number,
  accounts: () => Accounts,
): Identity {
  if (uid === 0) return { uid, user: 'root', groups: [], privileged: true };
  const known = accounts();
  const account = known.byUid(uid);
  const user = account?.name ?? String(uid);
  // Skip the group lookup for privileged users, so that daemons can connect without waiting for a directory service.
  if (uid === daemon || isPrivileged(user)) return { uid, user, groups: [], privileged: true };
  // The process's group counts too, even if the user is not listed as a member.
  const own = known.groupByGid(gid)?.name;
  const groups = [...new Set([...(own === undefined ? [] : [own]), ...(account ? known.groupsOf(account) : [])])];
  // A supplementary group admits the process, as with systemd's SupplementaryGroups=, but gives it no ACL role.
  if (!groups.includes(CLIENT_GROUP) && !supplementary.includes(known.groupByName(CLIENT_GROUP)?.gid ?? -1)) {
    throw new CibError('EACCES', `user ${user} is not in group ${CLIENT_GROUP}`);
  }
  return { uid, user, groups, privileged: false };
}

/**
 * A client's effective user. A privileged client may name any user (`CIB_user`), even one unknown to the host. Other
 * clients' claims are ignored.
 */
export function actingAs(
  { user, groups, privileged }: Identity,
  claimed: string | undefined,
  accounts: () => Accounts,
): { readonly user: string; readonly groups?: readonly string[] } {
  if (!privileged) return { user, groups };
  // The owner of a manually started daemon counts as its root.
  if (!claimed || claimed === user) return { user: isPrivileged(user) ? user : 'root' };
  if (isPrivileged(claimed)) return { user: claimed };
  const known = accounts();
  const account = known.byName(claimed);
  return { user: claimed, groups: account ? known.groupsOf(account) : [] };
}
