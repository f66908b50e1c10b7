import { readFileSync } from 'node:fs';
import t from 'tap';
import { emptyCib } from '../../../cib/document/empty.js';
import { Element } from '../../../cib/xml/element.js';
import { readConfiguration } from '../../../daemon/membership/configuration.js';
import { parseDocument } from '../../../lib/corosync/document.js';
import { writeCopy } from '../../../lib/lab/copy/files.js';
import { planCopy } from '../../../lib/lab/copy/plan.js';
import { LabLayout } from '../../../lib/lab/layout.js';
import { labCopyDirectory } from '../../../lib/os/lab.js';

function cibWith(ids: Readonly<Record<string, string>>): Element {
  const cib = emptyCib();
  for (const [uname, id] of Object.entries(ids))
    cib.child('configuration')?.child('nodes')?.append(new Element('node', { id, uname }));
  return cib;
}

t.test('a node name must be plain text', async (t) => {
  for (const name of ['../up', 'a$(b)', 'a\nb', '-a'])
    await t.rejects(planCopy(cibWith({ [name]: '1' }), 0), /invalid node name/);
});

t.test('the engine gets the votes, and ids that it can use', async (t) => {
  const nodes = [
    { name: 'a', votes: 2 },
    { name: 'b', votes: 1 },
    { name: 'c', votes: 1 },
  ];
  const votes = { nodes, expected: 4, device: 0, twoNode: false, waitForAll: true, tieBreaker: 'c' };
  const layout = new LabLayout(`${t.testdir()}/lab`);
  writeCopy(layout, await planCopy(cibWith({ a: 'uuid', b: '1', c: '9' }), 0, votes));
  const document = parseDocument(readFileSync(layout.corosyncFile, 'utf8'));
  const read = readConfiguration(document, 'corosync.conf', { name: 'a', addresses: [] });
  t.same(
    read.nodes.map(({ id, name, votes }) => `${id} ${name} ${votes}`),
    ['2 a 2', '1 b 1', '9 c 1'],
  );
  t.has(read.engine.quorum, { expectedVotes: 4, waitForAll: true, autoTieBreaker: [9], twoNode: false });
  t.equal(labCopyDirectory(layout.environment('b', {})), layout.directory);
  t.equal(labCopyDirectory(layout.clientEnvironment({})), layout.directory);
  t.equal(labCopyDirectory({ METRONOME_DIR: '/lab/node1' }), undefined);
});
