import { readFileSync } from 'node:fs';
import t from 'tap';
import { emptyCib } from '../../../cib/document/empty.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { readConfiguration } from '../../../daemon/membership/configuration.js';
import { parseDocument } from '../../../lib/corosync/document.js';
import { writeCopy } from '../../../lib/lab/copy/files.js';
import { planCopy } from '../../../lib/lab/copy/plan.js';
import { LabLayout } from '../../../lib/lab/layout.js';
import { labCopyDirectory } from '../../../lib/os/lab.js';
import { primitive } from '../../harness/cib.js';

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

t.test('a note names each attribute that a rule reads and nothing sets', async (t) => {
  const reads = ['#health-storage', '#uname', 'pingd', 'site', 'master-db'];
  const rules = reads.map(
    (name, at) => `<rsc_location id="l${at}" rsc="db"><rule id="r${at}" score="-INFINITY">
      <expression id="e${at}" attribute="${name}" operation="not_defined"/></rule></rsc_location>`,
  );
  const cib = parseXml(`<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config/>
    <nodes><node id="1" uname="a"><instance_attributes id="i"><nvpair id="p" name="site" value="x"/></instance_attributes></node></nodes>
    <resources>${primitive('db')}<primitive id="ping" class="ocf" provider="pacemaker" type="ping"/></resources>
    <constraints>${rules.join('')}</constraints></configuration><status/></cib>`);
  t.same(
    (await planCopy(cib, 0)).notes.filter((note) => note.includes('attribute')),
    [
      "No stand-in sets the node attribute #health-storage, which location l0 reads: run `crm lab sh NODE attrd_updater -n '#health-storage' -U VALUE`",
    ],
  );
});
