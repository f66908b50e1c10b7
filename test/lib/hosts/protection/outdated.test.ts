import t from 'tap';
import { NODE_PATHS } from '../../../../lib/clients/node/access.js';
import { NAMES, Site } from '../site.js';

const RECORD = JSON.stringify({ beta: 'nodelist {\n node {\n name: beta\n nodeid: 2\n }\n}\n' });

t.test('a push on a stopped cluster with identical files clears the record', async (t) => {
  const { all, shell } = new Site(t.testdir(), { members: NAMES, stopped: NAMES });
  for (const { files } of all) files.set(NODE_PATHS.outdated, Buffer.from(RECORD));
  t.ok(await shell.run('corosync push'), shell.output());
  for (const { files } of all) t.equal(String(files.get(NODE_PATHS.outdated)), '{}');
});
