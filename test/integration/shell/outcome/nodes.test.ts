/** The plans and verdicts of the commands on nodes, against what real daemons do. */
import t from 'tap';
import { CRM } from '../../../harness/crm.js';
import { startLab } from '../../../harness/lab-shell.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../../harness/pty.js';

const { directory, env, sh } = await startLab(t, 3);

const service = (id: string): string => `crm configure primitive ${id} ocf:pacemaker:Dummy op monitor interval=10s`;
t.match(
  await sh(`crm configure primitive power stonith:fence_lab; crm configure rsc_defaults resource-stickiness=1
    ${service('web')}; crm configure location web-home web 100: node3; crm configure location web-next web 50: node2
    ${service('ledger')}; crm -w configure location ledger-only ledger rule -inf: '#uname' ne node3`),
  { status: 0 },
);

async function restore(): Promise<void> {
  const back = 'crm expect ledger started on node3 --timeout 120s; crm expect web started on node3 --timeout 120s';
  t.match(await sh(`crm cluster start --all; ${back}; crm cluster wait_for_startup 120`), { status: 0 });
}

t.test('the dry runs of crm and pcs agree, and change nothing', async (t) => {
  for (const line of ['cluster stop', 'node fence']
    .map((verb) => `crm ${verb} node3 --dry-run`)
    .concat(
      ['cluster stop', 'stonith fence', 'stonith confirm --override second-copy'].map(
        (verb) => `pcs ${verb} node3 --dry-run`,
      ),
    ))
    t.match(await sh(line), { status: 0, output: /Lasting outage: ledger\n.*Move +web from node3 to node2/s }, line);
  for (const flag of ['', '--yes', '--force'])
    t.match(await sh(`pcs stonith confirm node3 --dry-run ${flag}`), { status: 1, output: /it is online.*--override/ });
  t.match(await sh('crm --dry-run cluster stop node2 node3'), { output: /node1 will have no quorum/ });
  t.match(await sh('crm --dry-run node clearstate node3'), { status: 0, output: /Dry run: nothing was changed/ });
  t.match(await sh('crm -o json --dry-run cluster stop node3'), { output: /"outages": \[\s*"ledger"/ });
  t.match(await sh('crm expect ledger started on node3 --timeout 0'), { status: 0 });
});

t.test('the prompt asks before an outage', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const terminal = new Terminal([...CRM, 'lab', 'sh', 'node1', 'crm'], { env, cwd: directory, columns: 120 });
  t.teardown(() => terminal.close());
  await terminal.shows(/# $/);
  await terminal.dialogue([
    'cluster stop node3\r',
    /Stop +ledger.*This leaves ledger down. Do you want to go on.*\? $/s,
  ]);
  t.match(await terminal.dialogue(['n\r', /stopped[\s\S]*# $/]), /No node was stopped/);
});

t.test('a stop that a blocked resource would hold up is refused', async (t) => {
  const frozen = 'crm --force configure rsc_ticket needs site: ledger loss-policy=freeze; crm_resource --wait';
  t.match(await sh(frozen), { status: 0 });
  for (const command of ['crm', 'pcs'])
    t.match(await sh(`${command} cluster stop node3`), { status: 1, output: /Cannot stop node3, .* blocked ledger/ });
  t.match(await sh('crm -w configure delete needs'), { status: 0 });
});

t.test('a script is warned of an outage, and refused if quorum would be lost', async (t) => {
  t.match(await sh('crm cluster stop node3'), { status: 0, output: /WARNING: Lasting outage: ledger/ });
  t.match(await sh('crm cluster stop node2'), { status: 1, output: /leave node1 without quorum.*--force/ });
  await restore();
});

t.test('an outage fails the verdict, also on the node that stops', async (t) => {
  const { status, output } = await sh('crm --follow cluster stop', 'node3');
  t.equal(status, 3, output);
  t.match(output, /start +web on node2: ok.*The command was carried out, but failed.*not running: ledger/s);
  await restore();
});

t.test('a restart is followed until the services are back', async (t) => {
  for (const node of ['node1', 'node3']) {
    const script = 'crm --follow cluster restart node3; crm expect ledger started on node3 --timeout 0';
    t.match(await sh(script, node), { status: 0, output: /Restart +ledger on node3.*went as planned/s }, node);
  }
});

t.test('shutdown-lock asks for the outage', async (t) => {
  t.match(await sh('crm -w configure property shutdown-lock=true; crm --follow cluster stop node3'), {
    status: 0,
    output: /shutdown-lock keeps web, ledger on node3.*went as planned/s,
  });
  t.match(await sh('crm get services web; crm resource why web'), {
    output: /lock:node3.*crm resource refresh web node3.*web would run on node3/s,
  });
  t.match(await sh('crm --dry-run resource refresh web node3'), { output: /Start +web on node2/ });
  const release = await sh('crm --follow resource refresh web node3');
  t.match(release, { status: 0, output: /start +web on node2: ok/ });
  t.notMatch(release.output, /is locked/);
  t.match(await sh('crm --follow cluster start node3'), {
    status: 0,
    output: /start +ledger on node3: ok.*went as planned/s,
  });
  await restore();
});

t.test('a node that has left services running must rejoin before its maintenance ends', async (t) => {
  t.match(await sh('crm -w node maintenance node3; crm --follow cluster stop node3'), {
    status: 0,
    output: /left running on node3: web.*went as planned/s,
  });
  const { output } = await sh('crm cluster health');
  t.match(output, /must rejoin/);
  t.notMatch(output, /node ready/);
  await restore();
  const ready = await sh('crm --dry-run node ready node3; crm -w node ready node3');
  t.match(ready, { status: 0, output: /Nothing will be started, stopped or moved/ });
  t.notMatch(ready.output, /refresh/, 'the cluster probes by itself');
});

t.test('a fencing is judged by its plan', async (t) => {
  const { status, output } = await sh('crm -w resource stop ledger; crm --force --follow node fence node3');
  t.equal(status, 0, output);
  t.match(output, /Fence \(reboot\) node3.*Move +web from node3 to node2.*start +web on node2: ok/s);
  t.notMatch(output, /meanwhile/);
});

t.test('so is the confirmation that a lost node is down', async (t) => {
  const lose = `crm lab start node3 || :; crm expect web started on node3 --timeout 120s; crm -w resource stop power
    crm lab kill node3; until crm status | grep -q UNCLEAN; do sleep 0.2; done`;
  t.match(await sh(`${lose}; crm --force --follow node clearstate node3`), {
    status: 0,
    output: /Fence \(confirmed\) node3.*Move +web from node3 to node2.*start +web on node2: ok.*as planned/s,
  });
});
