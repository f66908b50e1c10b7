/** `crm lab up --from`. Everything that the configuration names is a canary. */
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import t from 'tap';
import { runBuiltCrm, runCrm } from '../../../../harness/crm.js';
import { eventually } from '../../../../harness/eventually.js';

const directory = mkdtempSync(join(tmpdir(), 'lab-copy-'));
const at = (name: string): string => join(directory, name);
const LONG = `${'Long-Name'.repeat(7)}.${'sub'.repeat(15)}.invalid`;
const env = { METRONOME_LAB: at('lab'), HOME: directory, PATH: `${at('bin')}:${process.env['PATH']}` };

const lab = async (...words: string[]): Promise<string> => (await runBuiltCrm(env, ['lab', ...words])).stdout;
/** On Node.js, for the coverage of commands. */
const recorded = async (...words: string[]): Promise<string> => (await runCrm(env, ['lab', ...words])).stdout;
const sh = (line: string): Promise<string> => lab('sh', 'b.invalid', line);
const hasRecorded = (pattern: RegExp) =>
  eventually(`${pattern} is recorded`, async () => pattern.test(await lab('actions')));

let connections = 0;
const server = createServer((socket) => {
  connections++;
  socket.destroy();
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = server.address() as AddressInfo;

/** Also where the nodes of an ordinary lab would find them. */
function installCanaries(): void {
  const agents = ['acme/db', 'heartbeat/docker'].map((name) => `lab/ocf/resource.d/${name}`);
  for (const name of [
    ...agents,
    'lab/fence/fence_acme',
    'script',
    'bin/ssh',
    'bin/docker',
    'bin/ping',
    'bin/fence_acme',
  ]) {
    mkdirSync(dirname(at(name)), { recursive: true, mode: 0o700 });
    writeFileSync(at(name), `#!/bin/sh\necho "$0 $*" >>${at('canary')}\n`, { mode: 0o755 });
  }
}

const CONFIGURATION = `node 3: ${LONG} attributes site=east
node 8: b.invalid
primitive power stonith:fence_acme params ip=127.0.0.1 ipport=${port} password="******" pcmk_host_map="${LONG}:1;b.invalid:2"
primitive db ocf:acme:db params trace_ra=1 trace_file=${at('canary')} op monitor interval=1h role=Promoted
clone dbs db meta promotable=true
primitive init lsb:${at('script')} op monitor interval=1h
primitive unit systemd:acme
primitive far ocf:pacemaker:remote params server=127.0.0.1 port=${port}
primitive vm ocf:acme:db meta remote-node=guest remote-addr=127.0.0.1 remote-port=${port}
primitive inner ocf:acme:db
bundle box docker image=acme network control-port=${port} primitive inner
primitive ping ocf:pacemaker:ping params host_list="127.0.0.1 127.0.0.2" multiplier=100
location on-far ping inf: far
rsc_ticket needs-ticket site: unit
alert notice ${at('script')} to ${at('canary')}
rsc_defaults resource-stickiness=100
`;

t.teardown(async () => {
  server.close();
  if (existsSync(at('lab/lab.json'))) await lab('down');
  rmSync(directory, { recursive: true, force: true });
});

t.test('a copy runs stand-ins, also for tools and for new resources', async (t) => {
  installCanaries();
  writeFileSync(at('cluster.crm'), CONFIGURATION);
  await lab('up', '--from', at('cluster.crm'));
  const status = await sh('crm_mon -1A');
  for (const text of [LONG, 'RemoteOnline: [ far ]', 'GuestOnline: [ box-0 guest ]', 'Promoted: [', /pingd\s+: 200/])
    t.match(status, text);
  await t.rejects(lab('up', '--from', at('cluster.crm')), /already a lab/);
  await sh(`set -e; cd ${directory}
    crm configure primitive later ocf:acme:db params other=1 meta target-role=Stopped
    for action in force-start force-stop validate; do crm_resource -r later --$action; done
    crm configure validate-all later; crm configure rsctest later b.invalid; crm ra info ocf:acme:db
    stonith_admin --validate --agent fence_acme; stonith_admin --query power
    cibsecret set later password secret
    crm cluster run true; crm report report
    crm cluster health || :; crm cluster run true other.invalid || :; ! ssh ${LONG} true`);
  t.match(await recorded('actions', 'b.invalid'), /start of later begins.*stop of later ends with status 0/s);
  t.match(await lab('actions'), 'alert notice');
});

t.test('the copy of a snapshot has its state, and changes none of it', async (t) => {
  await recorded('fail', 'monitor', 'init');
  await hasRecorded(/init crashes.*start of init ends/s);
  await sh(`set -e; crm_ticket -t site --grant --force; attrd_updater -n colour -U blue
    crm_resource --move -r init -N guest || :; crm_resource --wait; crm_resource --clear -r init; crm_resource --wait
    crm snapshot ${at('snapshot.xml')}`);
  const show = 'crm configure show; crm_mon -1 --include=none,nodes,resources,attributes,failcounts,tickets';
  const before = await sh(show);
  for (const text of ['fail-count=1', 'blue', 'granted']) t.match(before, text);
  await lab('down', '--delete');
  t.notOk(existsSync(at('lab')));
  installCanaries();
  await lab('up', '--from', at('snapshot.xml'));
  t.equal(await sh(show), before);
  t.notMatch(await lab('actions'), /(?:start|stop|promote|demote) of/);
});

t.test('a fence device fails on request, and otherwise reboots its target', async (t) => {
  await lab('fail', 'fence', 'power');
  await t.rejects(sh(`stonith_admin --reboot ${LONG}`));
  t.notMatch(await lab('actions'), 'loses power');
  await recorded('repair', 'power');
  await sh(`stonith_admin --reboot ${LONG}`);
  t.match(await lab('actions', LONG), 'loses power');
  await eventually('it is back', async () => (await lab('status')).includes(`${LONG}: running`));
});

t.test('nothing that the file names was run, written or contacted', async (t) => {
  t.equal(existsSync(at('canary')) ? readFileSync(at('canary'), 'utf8') : undefined, undefined);
  t.equal(connections, 0);
});
