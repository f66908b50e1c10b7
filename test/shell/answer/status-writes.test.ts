import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { documentClient } from '../../../lib/clients/cib/document.js';
import type { ControllerClient } from '../../../lib/clients/controller/controller.js';
import { NO_DAEMONS } from '../../../lib/command/daemons.js';
import { recordingStatusWrites } from '../../../shell/answer/status-writes.js';
import type { Session } from '../../../shell/session.js';
import { primitive } from '../../harness/cib.js';
import { cibOf } from '../../lib/scheduler/placed.js';

const CIB = cibOf({
  resources: `<group id="g">${primitive('fs')}${primitive('db')}</group>${primitive('web')}<clone id="c">${primitive('ping')}</clone>`,
  transient: {
    n1: { 'fail-count-db#monitor_1000': '1', 'fail-count-ping:1#start_0': '1', 'fail-count-gone#stop_0': '1' },
  },
});

t.test("Pacemaker's cleanup is a change only if a resource that it covers has failed", async (t) => {
  for (const [resource, force, changed] of [
    [undefined, false, true],
    ['web', false, false],
    ['db', true, true],
    ['g', true, true],
    ['fs', false, true],
    ['fs', true, false],
    ['c', false, true],
    ['ping:1', true, true],
    ['gone', false, true],
  ] as const) {
    const answer = { changed: false };
    const session = { answer, cib: async () => documentClient(parseXml(CIB), 0) } as unknown as Session;
    const controller = async () => ({ cleanUp: async () => '' }) as unknown as ControllerClient;
    const client = await recordingStatusWrites(session, { ...NO_DAEMONS, controller }).controller();
    await client.cleanUp?.({ action: 'cleanup', resource, force });
    t.equal(answer.changed, changed, `${resource} ${force}`);
  }
});
