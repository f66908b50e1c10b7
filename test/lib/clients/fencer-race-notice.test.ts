import t from 'tap';
import { onDelayedReply } from '../../../lib/clients/cib/unstored.js';
import type { Fencer } from '../../../lib/clients/fencer/fencer.js';
import { reportingRaces } from '../../../lib/clients/fencer/race-notice.js';
import { systemClock } from '../../../lib/os/time/clock.js';

t.test('a command says that its fencing waits for a race', async (t) => {
  const { after } = systemClock;
  t.teardown(() => Object.assign(systemClock, { after }));
  systemClock.after = (_, callback) => after.call(systemClock, 0, callback);
  const said = new Promise((resolve) => onDelayedReply(resolve));
  const pending = async () => [{ target: 'n1' }, { target: 'n2', race: { seconds: 15 } }];
  const fencer = reportingRaces({ fence: () => said, pending } as unknown as Fencer);
  t.match(await fencer.fence({ target: 'n2', action: 'reboot', timeout: 1000 }), /waiting 15s.*n2 fences this node/);
});
