/** Checks Corosync's timeouts against each other. */
import { totemSettings } from '../../corosync/totem-settings.js';
import { setCorosync } from '../../protection/fixes.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

const MIN_TOKEN_MS = 1000;

export function* checkTimeouts({ membership }: Survey): Iterable<HealthFinding> {
  if (!membership) return;
  const { token, consensus, qdevice } = membership;
  if (token < MIN_TOKEN_MS) {
    yield finding('token-short', `the token timeout is ${token}ms: a brief stall gets a healthy node fenced`, {
      fix: setCorosync('totem.token', totemSettings(1).token),
    });
  }
  const needed = totemSettings(1, { token }).consensus;
  if (consensus < needed) {
    const text = `consensus (${consensus}ms) is below 1.2 times token (${token}ms): a membership change can drop healthy nodes`;
    yield finding('consensus-short', text, { fix: setCorosync('totem.consensus', needed) });
  }
  if (qdevice && qdevice.syncTimeout < qdevice.timeout) {
    const text = `the qdevice's sync_timeout (${qdevice.syncTimeout}ms) is below its timeout (${qdevice.timeout}ms): its vote can come too late`;
    yield finding('qdevice-sync-short', text, { fix: setCorosync('quorum.device.sync_timeout', 3 * qdevice.timeout) });
  }
}
