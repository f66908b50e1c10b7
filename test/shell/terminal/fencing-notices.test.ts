import t from 'tap';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import { FencingNotices } from '../../../shell/terminal/fencing-notices.js';

const MINUTE_MS = 60_000;

t.test('a repeated failure to fence a node is announced once', async (t) => {
  const notices = new FencingNotices();
  for (const [minute, target, state, reason, text] of [
    [0, 'n3', 'failed', 'no device', 'fencing (reboot) of n3 failed: no device'],
    [0, 'n3', 'failed', 'no device', undefined],
    [0, 'n2', 'failed', 'no device', 'fencing (reboot) of n2 failed: no device'],
    [1, 'n3', 'failed', 'no device', undefined],
    [1, 'n3', 'failed', 'timeout', 'fencing (reboot) of n3 failed: timeout'],
    [2, 'n3', 'success', undefined, 'n3 was fenced (reboot)'],
    [2, 'n3', 'success', undefined, 'n3 was fenced (reboot)'],
    [3, 'n3', 'failed', 'timeout', 'fencing (reboot) of n3 failed: timeout'],
    [60, 'n3', 'failed', 'timeout', 'fencing (reboot) of n3 failed: timeout'],
  ] as const)
    t.equal(notices.of({ target, action: 'reboot', state, reason } as FencingAction, minute * MINUTE_MS), text);
});
