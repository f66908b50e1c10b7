import t from 'tap';
import { logResult } from '../../../../daemon/controller/operations/result-log.js';
import type { ActionResult } from '../../../../lib/clients/executor/executor.js';
import { eventText } from '../../../../lib/history/timeline/event-text.js';
import type { ClusterEvent } from '../../../../lib/os/logging/events.js';

const CASES = [
  { interval: 0, expected: 7, exit: 0, failed: false, text: 'probe of a on node1 found it running after 36 ms: OK' },
  { interval: 0, expected: 7, exit: 8, failed: false, text: 'probe of a on node1 found it running' },
  { interval: 0, expected: 7, exit: 7, failed: false, text: 'probe of a on node1 ended' },
  { interval: 0, expected: 7, exit: 1, failed: true, text: 'probe of a on node1 FAILED' },
  { interval: 1000, expected: 7, exit: 0, failed: true, text: 'monitor of a on node1 FAILED' },
];

for (const { interval, expected, exit, failed, text } of CASES)
  t.test(`a monitor with interval ${interval} exits with ${exit} instead of ${expected}`, async (t) => {
    const request = { resource: 'a', action: 'monitor', interval, userData: `1:2:${expected}:${'0'.repeat(36)}` };
    const result = { request, status: 'done', exitStatus: exit, exitReason: '', output: '', executionTime: 36 };
    const event = logResult(result as ActionResult, 'node1')[0]?.event as ClusterEvent;
    t.match(event, { failed });
    t.match(eventText(event), text);
  });

t.test('diagnostics go only to the event log', async (t) => {
  const request = { resource: 'a', action: 'start', interval: 0, userData: '' };
  const result = { request, status: 'error', exitStatus: 1, exitReason: '', output: '', diagnostics: 'journal' };
  const effects = logResult(result as ActionResult, 'node1');
  t.match(effects[0]?.event, { output: 'journal' });
  t.notMatch(effects.map(({ text }) => text).join(), 'journal');
});
