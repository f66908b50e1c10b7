import { isControllerOnline, isMember } from '../../cib/cluster/node-state.js';
import { unpack } from '../../cib/cluster/unpack.js';
import type { Wait } from '../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../cib/cluster/waits/waits.js';
import { WAIT_ATTRIBUTE } from '../../cib/document/blocks.js';
import { PROVISIONAL_CHANGES } from '../../cib/document/provisional.js';
import { HELD } from '../../cib/merge/holds.js';
import { isTrue } from '../../cib/options/boolean.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements, queryCib, requireVisibleRoot } from '../clients/cib/find.js';

const STATES = '/cib/status/node_state';
/** Pending operations, and failed stops, which lead to fencing. */
const OPERATIONS = `${STATES}/lrm/lrm_resources/lrm_resource/lrm_rsc_op[@op-status='-1' or (@operation='stop' and @rc-code!='0')]`;

const HOLDS = `/cib/configuration/resources//nvpair[@value='${HELD}']`;

const hasJoined = (state: Element): boolean =>
  isMember(state) && (state.has('remote_node') || (isControllerOnline(state) && state.get('join') === 'member'));

async function mayBeWaiting(client: CibClient): Promise<boolean> {
  const [[root] = [], states = [], operations = [], holds = [], notices = []] = await Promise.all(
    ['/cib', STATES, OPERATIONS, HOLDS, `/cib/status/${PROVISIONAL_CHANGES}`].map((path) =>
      findElements(client, path, true),
    ),
  );
  return (
    operations.length + holds.length + notices.length > 0 ||
    !isTrue(root?.get('have-quorum')) ||
    !states.some(({ id }) => id === root?.get('dc-uuid')) ||
    states.some((state) => !hasJoined(state) || state.has(WAIT_ATTRIBUTE))
  );
}

/** The waits of a running cluster; none if its CIB cannot be read. A healthy, idle cluster's CIB is not read whole. */
export async function queryWaits(client: CibClient, now: number): Promise<Wait[]> {
  try {
    if (!(await mayBeWaiting(client))) return [];
    const { root } = await upgradeConfigured(requireVisibleRoot(await queryCib(client)));
    return waitsOf(unpack(root, { now, noCounts: true }), { isLive: true });
  } catch (error) {
    if (error instanceof CibError) return [];
    throw error;
  }
}
