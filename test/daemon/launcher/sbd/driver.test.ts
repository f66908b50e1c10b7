import { setImmediate as turn } from 'node:timers/promises';
import t from 'tap';
import { Element } from '../../../../cib/xml/element.js';
import { SbdDriver } from '../../../../daemon/launcher/sbd/driver.js';
import type { Reply } from '../../../../lib/clients/cib/client.js';
import type { LauncherState } from '../../../../lib/clients/launcher/launcher.js';
import { minimalCib, type NodeHealth } from '../../../../lib/clients/sbd/minimal-cib.js';
import type { QbService } from '../../../../lib/ipc/libqb/server.js';

/** The `crmd` and `join` that sbd reads of its node. */
async function reported(launcher: LauncherState, state: NodeHealth['state'], hasLeft = false): Promise<string> {
  const clock = { now: () => 1_800_000_000_000, monotonic: () => 0, after: () => () => {} };
  const host = {
    env: {},
    clock,
    node: 'alice',
    log() {},
    post() {},
    state: () => launcher,
    isQuorate: () => true,
    hasLeftCleanly: () => hasLeft,
  };
  let service: QbService | undefined;
  await new SbdDriver(host).serve({
    listen: async (services) => (service = services['cib_ro']),
    openCib: async () => ({
      call: async () => ({ output: minimalCib({ hasDc: true, quorate: true, state }, 'alice') }) as Reply,
      subscribe: async () => () => {},
      onClosed() {},
      close: async () => {},
    }),
  });
  await turn();
  const packet = { id: 1, waits: true, message: new Element('request', { cib_op: 'cib_query' }) };
  const reply = await new Promise<Element>((resolve) =>
    service?.received({ reply: (_, message) => resolve(message), sendEvent() {}, close() {} }, packet as never),
  );
  const node = [...reply.walk()].find(({ name }) => name === 'node_state');
  return `${node?.get('crmd')} ${node?.get('join')}`;
}

t.test('a node that has left during its shutdown is neither healthy nor unhealthy', async (t) => {
  t.equal(await reported('shutting_down', 'offline'), 'online pending');
  t.equal(await reported('shutting_down', 'online'), 'online member');
  t.equal(await reported('shutting_down', 'unclean'), 'offline down');
  t.equal(await reported('running', 'offline'), 'offline down');
});

t.test('once the controller has stopped cleanly, the other daemons may take their time', async (t) => {
  t.equal(await reported('shutting_down', 'offline', true), 'online member');
  t.equal(await reported('shutting_down', 'unclean', true), 'offline down');
});
