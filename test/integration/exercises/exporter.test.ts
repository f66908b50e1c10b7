/** The command line of crm_exporter, on a node without daemons. */
import { once } from 'node:events';
import { type AddressInfo, createServer, Server } from 'node:net';
import t from 'tap';
import { crmExporter } from '../../../tools/crm_exporter/main.js';
import { invoke } from '../../harness/invoke.js';

t.test('crm_exporter --listen', async (t) => {
  const env = { METRONOME_DIR: t.testdir() };
  const run = (address: string) => invoke(crmExporter, ['--listen', address], { env });
  for (const address of ['9665', '127.0.0.1', '127.0.0.1:0', '127.0.0.1:65536', '::1:9665'])
    t.match(await run(address), { code: 64, stderr: 'expected ADDRESS:PORT' }, address);

  const other = createServer();
  await once(other.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(other.address() as AddressInfo).port}`;
  t.match(await run(address), { code: 1, stderr: `cannot listen on ${address}` });
  await once(other.close(), 'close');

  // The command returns only when its server closes.
  const { listen } = Server.prototype;
  const listening = new Promise<Server>((resolve, reject) => {
    Server.prototype.listen = function (this: Server, ...args: unknown[]) {
      Server.prototype.listen = listen;
      this.once('listening', () => resolve(this)).once('error', reject);
      return Reflect.apply(listen, this, args);
    };
  });
  const result = run(address);
  const server = await listening;
  try {
    t.match(await (await fetch(`http://${address}/metrics`)).text(), /^metronome_up 0$/m);
    t.equal((await fetch(`http://${address}/resources/db/started`)).status, 503);
  } finally {
    server.close();
  }
  t.same(await result, { code: 0, stdout: '', stderr: `Listening on ${address}\n` });
});
