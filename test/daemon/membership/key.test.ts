import { readdirSync, statSync } from 'node:fs';
import t from 'tap';
import type { Configuration } from '../../../daemon/membership/configuration.js';
import { readKey } from '../../../daemon/membership/key.js';
import { parseDocument } from '../../../lib/corosync/document.js';

const nodesAt = (...addresses: readonly string[]): Configuration =>
  ({ nodes: addresses.map((address) => ({ address })) }) as unknown as Configuration;
const document = parseDocument('totem {\n}\n', 'corosync.conf');

t.test('nodes on one host get a key that only its owner can read', async (t) => {
  const folder = t.testdir();
  const read = () => readKey(document, `${folder}/corosync.conf`, nodesAt('127.0.0.1', '::1'));
  const key = read();
  t.equal(key.length, 256);
  t.same(read(), key, 'the same for all');
  t.same(readdirSync(folder), ['authkey']);
  t.equal(statSync(`${folder}/authkey`).mode & 0o777, 0o400);
});

t.test('no key is generated for nodes on several hosts', async (t) => {
  const folder = t.testdir({ short: 'x'.repeat(127) });
  const file = `${folder}/corosync.conf`;
  t.throws(() => readKey(document, file, nodesAt('127.0.0.1', '192.0.2.7')), { code: 'ENOENT' });
  const named = parseDocument(`totem {\n  keyfile: ${folder}/short\n}\n`, file);
  t.throws(() => readKey(named, file, nodesAt('127.0.0.1')), /too short \(127 bytes/);
});
