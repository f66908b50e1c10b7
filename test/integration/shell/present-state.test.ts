/** Commands, completion and the prompt where they depend on the state of a running cluster. */
import t from 'tap';
import { CRM } from '../../harness/crm.js';
import { startLab } from '../../harness/lab-shell.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';

const { directory, env, sh } = await startLab(t, 2);
const where = async (id: string): Promise<string> => (await sh(`crm_resource --locate -Q -r ${id}`)).output.trim();

t.match(
  await sh(`set -e; crm configure primitive power stonith:fence_lab; crm configure rsc_defaults resource-stickiness=1000
    crm -w node standby node2
    for id in web free idle; do crm configure primitive $id ocf:metronome:Dummy; done
    crm resource stop idle; crm -w configure location home web 50: node2; crm -w node online node2`),
  { status: 0 },
);

t.test('relocate returns only the services that prefer another node, and leaves no constraint', async (t) => {
  t.match(await sh('crm resource relocate --dry-run'), { output: /Move +web .*\(relocation of web\)/ });
  t.equal(await where('web'), 'node1');
  t.match(await sh('crm resource relocate'), { status: 0, output: 'web running on node2' });
  t.same([await where('web'), await where('free')], ['node2', 'node1']);
  t.notMatch((await sh('crm configure show')).output, /relocate|stickiness=1\b/);
  t.match(await sh('crm resource relocate web'), { status: 0, output: 'no resource prefers another node' });
});

t.test("relocate keeps the constraint of another resource's relocation, and names maintenance mode", async (t) => {
  await sh('crm configure location pcs-relocate-free free inf: node1; crm resource relocate web');
  t.match((await sh('crm configure show')).output, 'pcs-relocate-free');
  await sh('crm resource relocate free');
  t.notMatch((await sh('crm configure show')).output, 'pcs-relocate-free');
  await sh('crm -w configure property maintenance-mode=true');
  t.match((await sh('crm resource relocate')).output, 'maintenance mode');
  await sh('crm -w configure property maintenance-mode=false');
});

t.test('relocate says when the stickiness of another resource prevents the move', async (t) => {
  await sh(`for id in lead tail; do crm configure primitive $id ocf:metronome:Dummy; done
    crm configure colocation along inf: tail lead; crm -w resource move lead node1; crm resource clear lead
    crm -w configure location lead-home lead 50: node2`);
  t.match((await sh('crm resource relocate lead')).output, /stickiness of other resources.*lead/);
  t.equal(await where('lead'), 'node1');
  t.match(await sh('crm resource relocate lead tail'), { status: 0, output: 'lead running on node2' });
});

t.test('history names what a transition did on every node', async (t) => {
  const other = (await sh('crmadmin -D -q')).output.trim() === 'node1' ? 'node2' : 'node1';
  await sh(`crm configure primitive far ocf:metronome:Dummy meta target-role=Stopped
    crm configure location there far inf: ${other}; crm -w resource start far`);
  t.match((await sh('crm history transitions')).output.trim().split('\n').at(-1), /\bfar\b/);
  t.match(await sh('crm history why web'), { status: 0, output: /web.*node2/s });
});

t.test('clear --expired removes only what has expired', async (t) => {
  await sh(`crm resource ban idle node2 1h
    cibadmin -Q | sed 's/ end="[0-9]*-/ end="2020-/' | cibadmin -R -p; crm resource ban idle node1 1h`);
  t.match(await sh('crm resource clear --expired'), { status: 0, output: 'Removed cli-ban-idle-on-node2' });
  t.same((await sh('crm configure show')).output.match(/^location cli-\S+/gm), ['location cli-ban-idle-on-node1']);
  t.match(await sh('crm resource clear'), { status: 1, output: 'expected a resource' });
});

t.test('Tab and the prompt know the state', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const terminal = new Terminal([...CRM, 'lab', 'sh', 'node1', 'crm'], { env, cwd: directory, columns: 100, rows: 30 });
  t.teardown(() => terminal.close());
  await terminal.shows(/# $/);
  await terminal.dialogue(['resource start \t', /start \n\s*idle +stopped/]);
  await terminal.dialogue(['\u0015resource clear \t', /clear \n\s*idle +moved or banned/], ['\u0015', /# $/]);
  await sh("crm -F configure location nowhere free rule -inf: defined '#uname'");
  await terminal.shows(/^\[1 down\] crm.*# $/);
  await sh('crm configure delete nowhere');
  await terminal.shows(/^crm.*# $/);
  await terminal.dialogue(['configure\r', /configure# $/], ['order o Optional: web free\r', /staged\].*# $/]);
  await terminal.dialogue(['order o Mandatory: web free\r', /replaces the staged order o\n.*# $/]);
  await terminal.dialogue(['fencing_topology power\r', /2 staged\].*# $/]);
  await terminal.dialogue(['fencing_topology node1: power\r', /replaces the staged fencing_topology\n.*# $/]);
  await terminal.dialogue(['group both lead tail\r', /along deleted\n.*# $/]);
  await terminal.dialogue(['group both tail\r', /lead would lose its constraints.*`undo`/s]);
  await terminal.dialogue(['order p Optional: web far\rorder p Mandatory: web far\r', /existing order with same ID/]);
  t.pass('a pasted block does not replace');
});
