/** With a snapshot, `check` judges files as `apply` would on that cluster. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { snapshotElement } from '../../../cib/document/snapshot.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { unitFiles } from '../../../lib/agents/list.js';
import { cibWith, pairs, primitive } from '../../harness/cib.js';
import { bench } from '../harness.js';

const directory = t.testdir({ units: { 'app@.service': '', 'plain.timer': '', 'notes.txt': '' } });
const metadata = (name: string): string =>
  `<resource-agent name="${name}"><parameters/><actions><action name="start"/><action name="stop"/></actions></resource-agent>`;
const AGENTS = new Map([
  ['ocf:pacemaker:Dummy', metadata('Dummy')],
  ['stonith:fence_x', metadata('fence_x')],
]);

function snapshotWith(units: readonly string[] | undefined): string {
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', { 'batch-limit': 5 }),
    nodes: '<node id="1" uname="n1"/>',
    resources: `<primitive id="f" class="stonith" type="fence_x"/><primitive id="f2" class="stonith" type="fence_x"/>
      ${primitive('db', pairs('meta_attributes', 'shared', { priority: 1 }))}`,
    status: serialize(snapshotElement({ agents: AGENTS, omitted: [], votes: undefined, units })),
  });
  writeFileSync(join(directory, 'snapshot.xml'), cib);
  return join(directory, 'snapshot.xml');
}

async function check(text: string, units?: readonly string[]) {
  writeFileSync(join(directory, 'a.crm'), text);
  const { run, output, result } = bench(directory, { env: { CIB_file: '' }, options: { format: 'json' } });
  await run(`check --strict --snapshot ${snapshotWith(units)} ${directory}/a.crm`);
  const found: { severity: string; code: string }[] = JSON.parse(output()).result;
  return [result().status, ...found.map(({ severity, code }) => `${severity} ${code}`)];
}

const FENCE = 'primitive f stonith:fence_x\n';
const WEB = 'primitive web ocf:pacemaker:Dummy';

t.test('a set keeps the id that it has in the cluster', async (t) => {
  const user = `${WEB} meta $id-ref=shared`;
  t.same(await check(`${FENCE}primitive db ocf:pacemaker:Dummy meta priority=2\n${user}`), [0]);
  t.same(await check(`${FENCE}primitive db ocf:pacemaker:Dummy\n${user}`), [1, 'error reference-missing']);
  t.same(await check(`${FENCE}${user}`), [1, 'error reference-missing']);
});

t.test("a level's device cannot be deleted", async (t) => {
  t.same(await check(`${FENCE}fencing_topology f f2`), [1, 'error reference-missing']);
  t.same(await check(`${FENCE}fencing_topology f f3`), [1, 'warning reference-missing']);
});

t.test("a team's files may refer to the cluster's other objects", async (t) => {
  t.same(await check(`${WEB}\norder o Mandatory: db web`), [0, 'note files-partial']);
  t.same(await check(`${WEB}\norder o Mandatory: bd web`), [1, 'note files-partial', 'error reference-missing']);
  t.same(
    await check(`${FENCE}${WEB}\norder o Mandatory: db web`),
    [1, 'error reference-missing'],
    'whole files may not',
  );
});

t.test('a whole configuration that has lost its fence devices is not taken for a part', async (t) => {
  const [status, ...found] = await check(`primitive db ocf:pacemaker:Dummy\n${WEB}`);
  t.equal(status, 1);
  t.notOk(found.includes('note files-partial'));
});

t.test('a unit needs its own file or that of its template', async (t) => {
  const units = unitFiles([join(directory, 'units')]);
  t.same(units, ['app@.service', 'plain.timer']);
  for (const unit of ['app@one', 'app@one.service', 'plain.timer'])
    t.same(await check(`${FENCE}primitive a systemd:${unit}`, units), [0, 'note agent-not-checked'], unit);
  for (const unit of ['other@one', 'plain', 'other.timer'])
    t.same(await check(`${FENCE}primitive a systemd:${unit}`, units), [1, 'warning agent-missing'], unit);
  t.same(await check(`${FENCE}primitive a systemd:other`, []), [1, 'warning agent-missing']);
  t.same(await check(`${FENCE}primitive a systemd:other@one`), [0, 'note agent-not-checked'], 'an older snapshot');
});

t.test('a missing snapshot is reported as a missing file', async (t) => {
  writeFileSync(join(directory, 'a.crm'), WEB);
  for (const command of ['check', 'configure apply --plan']) {
    const { run, output } = bench(directory);
    t.notOk(await run(`${command} --snapshot ${directory}/nosuch.xml ${directory}/a.crm`));
    t.match(output(), 'nosuch.xml: No such file or directory', command);
  }
});
