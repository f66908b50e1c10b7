import { scheduleNow } from './levels/schedule.js';
import type { Session } from './session.js';

/**
 * Wait until the cluster has done what follows from a change: until the scheduler, asked about the
 * CIB as it is, has nothing left to do. Without a cluster there is nothing to wait for.
 * @returns false if nobody is there to do it
 */
export async function settle(session: Session): Promise<boolean> {
  if ((await session.cib()).backend !== 'live') return true;
  const [{ openCib }, { Changes }, { isSettled }] = await Promise.all([
    import('../daemon/clients/cib/open.js'),
    import('../daemon/clients/cib/changes.js'),
    import('../tools/resources/restart/wait.js'),
  ]);
  // A connection of its own: what it hears of ends with it.
  const listener = await openCib(session.env, 'crm');
  try {
    const changes = await Changes.of(listener, (time, signal) => session.sleep(time, signal));
    const installed = await listener.installedScheduler?.();
    while (!(installed ? await installed.isIdle() : isSettled(await scheduleNow(session)))) {
      // Without a coordinator nothing is done, however long one waits.
      if (!(await hasDc(session))) {
        session.say('warning', "can't find DC");
        return false;
      }
      await changes.next();
    }
    return true;
  } finally {
    await listener.close();
  }
}

const ELECTION_TIMEOUT_MS = 20_000;
const ELECTION_POLL_MS = 500;

/** Is there a DC, at least after an election that may be under way? */
async function hasDc(session: Session): Promise<boolean> {
  for (let waited = 0; (await session.coordinator()) === undefined; waited += ELECTION_POLL_MS) {
    if (waited >= ELECTION_TIMEOUT_MS) return false;
    await session.sleep(ELECTION_POLL_MS);
  }
  return true;
}
