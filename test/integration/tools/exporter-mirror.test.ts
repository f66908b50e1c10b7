import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { LiveClient, Notification } from '../../../lib/clients/cib/client.js';
import { openLive } from '../../../lib/clients/cib/live.js';
import { CibMirror, type MirroredCib } from '../../../tools/crm_exporter/mirror.js';
import { cibWith } from '../../harness/cib.js';
import { startDaemon } from '../merge/run/daemon.js';

/** A mirror of a real CIB manager, with a link that can lose or alter notifications. */
async function mirroring(t: Test, maySubscribe = true) {
  const directory = mkdtempSync(join(tmpdir(), 'mirror-'));
  const daemon = await startDaemon(directory, { 'cib.xml': cibWith({}) });
  const client = await openLive({ METRONOME_DIR: directory }, 'test');
  t.teardown(async () => {
    await client.close();
    await daemon.stop();
    rmSync(directory, { recursive: true });
  });
  const link = { wholeReads: 0, pass: (change: Notification): Notification[] => [change] };
  const linked: Pick<LiveClient, 'backend' | 'call' | 'queryText' | 'subscribe'> = {
    backend: 'live',
    call: (request) => client.call(request),
    queryText(request) {
      link.wholeReads++;
      return client.queryText(request);
    },
    async subscribe(listener) {
      if (!maySubscribe) throw new CibError('EACCES');
      return client.subscribe((change) => link.pass(change).forEach(listener));
    },
  };
  const mirror = await CibMirror.of(linked as LiveClient);
  const read = async (): Promise<MirroredCib> => {
    const mirrored = await mirror.read();
    t.equal(serializePretty(mirrored.root), await client.queryText({ operation: 'query' }));
    return mirrored;
  };
  const write = (section: 'status' | 'nodes', xml: string) =>
    client.call({ operation: 'modify', section, input: parseXml(xml), options: { canCreate: true } });
  return { link, read, write, first: await read() };
}

t.test('the mirror follows the status and the configuration by patchsets', async (t) => {
  const { link, read, write, first } = await mirroring(t);
  t.equal(await read(), first);
  await write('status', '<node_state id="8"/>');
  await write('status', '<node_state id="8" uname="eight"/>');
  const second = await read();
  t.not(second, first);
  t.equal(second.configuration, first.configuration);
  await write('nodes', '<node id="8" uname="eight"/>');
  t.not((await read()).configuration, first.configuration);
  t.equal(link.wholeReads, 1);
});

t.test('it reads the whole CIB after a missing notification, a merge, or many changes', async (t) => {
  const { link, read, write } = await mirroring(t);
  const { pass } = link;
  link.pass = () => [];
  await write('status', '<node_state id="5"/>');
  await read();
  await write('status', '<node_state id="6"/>');
  link.pass = pass;
  await write('status', '<node_state id="7"/>');
  await read();
  await write(
    'status',
    `<status>${Array.from({ length: 2001 }, (_, at) => `<node_state id="n${at}"/>`).join('')}</status>`,
  );
  await read();
  link.pass = (change) => [{ ...change, isTakeover: true }];
  await write('status', '<node_state id="8"/>');
  await read();
  t.equal(link.wholeReads, 5);
});

t.test('a user who may not subscribe still reads every change', async (t) => {
  const { read, write, first } = await mirroring(t, false);
  t.equal(await read(), first);
  await write('status', '<node_state id="8"/>');
  t.not(await read(), first);
});
