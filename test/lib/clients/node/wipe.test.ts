/** The kept copy, on real files. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { NODE_PATHS } from '../../../../lib/clients/node/access.js';
import { backUp, eraseCib, wipe } from '../../../../lib/clients/node/wipe.js';
import type { Setup } from '../../../../lib/hosts/setup.js';
import { sshRunner } from '../../../../lib/hosts/ssh.js';
import { accessTo as accessByCommands } from '../../../../lib/hosts/ssh-access.js';
import { accessTo } from '../../../../lib/pcsd/host.js';
import { systemHost } from '../../../../lib/pcsd/system.js';

// The CIB manager moves a damaged CIB into such a directory.
const directory = t.testdir({ cib: { 'cib.xml': 'good', 'cib.auto.1': { 'cib.xml': 'damaged' }, 'cib.auto.2': {} } });
const env = { PATH: process.env['PATH'], METRONOME_DIR: directory };
const node = accessTo(systemHost(env, Date.now, () => {}));

const runner = sshRunner({ self: [], env, users: [], disabled: true, interactive: false });
const listed = await accessByCommands({ runner } as Setup).list(join(directory, 'cib'));
t.same(listed.toSorted(), (await node.list(NODE_PATHS.state)).toSorted(), 'crm and pcsd list alike');

const copy = join(directory, (await backUp(node, 0)) as string, NODE_PATHS.state);
await eraseCib(node);
t.same(
  ['cib.xml', 'cib.auto.1/cib.xml'].map((name) => readFileSync(join(copy, name), 'utf8')),
  ['good', 'damaged'],
);
t.same(readdirSync(join(directory, 'cib')), []);

const removed: string[] = [];
const recording = {
  ...node,
  disable: async () => {},
  remove: async (paths: readonly string[]) => removed.push(...paths),
};
await wipe({ ...recording, read: async () => undefined }, 'join', 0);
t.ok(removed.includes(NODE_PATHS.outdated), "a new cluster does not inherit the old one's skipped nodes");
