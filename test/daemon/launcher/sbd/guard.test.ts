import t from 'tap';
import { unpack } from '../../../../cib/cluster/unpack.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { SbdGuard, type WatchState } from '../../../../daemon/launcher/sbd/guard.js';
import { recordWatchState } from '../../../../daemon/launcher/sbd/record.js';

/** @param changes the seconds at which the watcher subscribes and leaves in turn; it is absent at first */
function states(changes: readonly number[], timeout?: number): string {
  const guard = new SbdGuard(timeout);
  const found: string[] = [];
  const note = (seconds: number, states: readonly WatchState[]) =>
    found.push(...states.map((state) => `${seconds} ${state}`));
  note(0, guard.step({ kind: 'watcher', isSubscribed: false }, 0));
  for (let seconds = 0; seconds <= 200; seconds++) {
    const at = changes.indexOf(seconds);
    if (at >= 0) note(seconds, guard.step({ kind: 'watcher', isSubscribed: at % 2 === 0 }, 1000 * seconds));
    if (guard.deadline === 1000 * seconds) note(seconds, guard.step({ kind: 'tick' }, 1000 * seconds));
  }
  return found.join(', ');
}

t.test('the watch state follows the watcher', async (t) => {
  t.equal(states([2]), '12 watched');
  t.equal(states([]), '30 unwatched');
  t.equal(states([], 0), '0 unwatched', 'SBD_PACEMAKER=no');
  t.equal(states([100]), '30 unwatched, 110 watched');
  t.equal(states([2, 50]), '12 watched, 80 unwatched');
  t.equal(states([2, 50, 79, 100, 129]), '12 watched', 'a restart of the watcher changes nothing');
  const crashLoop = Array.from({ length: 20 }, (_, round) => [6 * round + 1, 6 * round + 2]).flat();
  t.equal(states(crashLoop), '30 unwatched', 'short subscriptions do not count');
});

t.test('the watch state is recorded where it matters, and only if the CIB differs', async (t) => {
  const request = (state: WatchState | undefined, { timeout = '0', isRecorded = false, isDiskless = true }) => {
    const pair = isRecorded ? '<nvpair id="u" name="sbd-unwatched" value="true"/>' : '';
    const cib = parseXml(`<cib><configuration><crm_config><cluster_property_set id="o">
      <nvpair id="t" name="stonith-watchdog-timeout" value="${timeout}"/></cluster_property_set></crm_config>
      <nodes><node id="1" uname="alice"><instance_attributes id="a">${pair}</instance_attributes></node></nodes>
      </configuration><status/></cib>`);
    return recordWatchState(unpack(cib, { now: 0 }), 'alice', state, isDiskless)?.operation;
  };
  t.equal(request('unwatched', {}), 'transaction');
  t.equal(request('unwatched', { isRecorded: true }), undefined);
  t.equal(request('unwatched', { isDiskless: false }), undefined);
  t.equal(request('unwatched', { isDiskless: false, timeout: '15s' }), 'transaction');
  t.equal(request('watched', {}), undefined);
  t.equal(request('watched', { isRecorded: true }), 'delete');
  t.equal(request(undefined, { isRecorded: true }), undefined);
});
