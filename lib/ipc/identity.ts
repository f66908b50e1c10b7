import { isPrivileged } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Accounts } from '../os/accounts.js';
import type { Credentials } from '../os/net/credentials.js';

/** Members of this group, and nobody else, may talk to daemons without being privileged. */
export const CLIENT_GROUP = 'haclient';

/** Who a client is. */
export interface Identity {
  readonly uid: number;
  readonly user: string;
  readonly groups: readonly string[];
  /** Root, hacluster, or whom the daemon itself runs as: may do anything, and act as anybody. */
  readonly privileged: boolean;
}

/**
 * Who is at the other end of a connection: the kernel says which user, the host's accounts the name.
 * What a client says of itself, and what its environment holds, has no part in it.
 * @param daemon uid that the daemon runs as
 * @throws CibError `EACCES` for who is neither privileged nor in `haclient`
 */
export function identify({ uid, gid }: Credentials, daemon: number, accounts: () => Accounts): Identity {
  if (uid === 0) return { uid, user: 'root', groups: [], privileged: true };
  const known = accounts();
  const account = known.byUid(uid);
  const user = account?.name ?? String(uid);
  // Groups do not matter for these, so daemons connect to each other without waiting for a directory service.
  if (uid === daemon || isPrivileged(user)) return { uid, user, groups: [], privileged: true };
  // The group a process runs in counts too, though the user may be no member of it.
  const own = known.groupByGid(gid)?.name;
  const groups = [...new Set([...(own === undefined ? [] : [own]), ...(account ? known.groupsOf(account) : [])])];
  if (!groups.includes(CLIENT_GROUP)) {
    throw new CibError('EACCES', `user ${user} is not in group ${CLIENT_GROUP}`);
  }
  return { uid, user, groups, privileged: false };
}

/**
 * The user whose permissions count for a client. One that is privileged may name another
 * (`CIB_user`), whom the host need not know; of anybody else no claim is heeded.
 */
export function actingAs(
  { user, groups, privileged }: Identity,
  claimed: string | undefined,
  accounts: () => Accounts,
): { readonly user: string; readonly groups?: readonly string[] } {
  if (!privileged) return { user, groups };
  // Whoever owns a daemon run by hand is to it what root is to the system's.
  if (!claimed || claimed === user) return { user: isPrivileged(user) ? user : 'root' };
  if (isPrivileged(claimed)) return { user: claimed };
  const known = accounts();
  const account = known.byName(claimed);
  return { user: claimed, groups: account ? known.groupsOf(account) : [] };
}
