import { readFileSync } from 'node:fs';
import t from 'tap';
import { nodes, willing } from '../../../shell/levels/cluster/nodes.js';
import { install, type Program } from '../../hosts/fake.js';

const PROFILES = `\uFEFFmicrosoft-azure: # before the default
  corosync.totem.token: 25000
  sbd.watchdog_timeout: "40"
default:
  corosync.totem.token: 1000
  sbd.watchdog_timeout: 15
  sbd.msgwait: 45
knet-default:
  corosync.totem.token: 10000
`.replaceAll('\n', '\r\n');
const FLOW = 'default: {corosync.totem.token: 9000, sbd.watchdog_timeout: 15, sbd.msgwait: 45}';
const MERGED = `common: &common
  corosync.totem.token: 9000
  sbd.msgwait: &long 45
  sbd.watchdog_timeout: *long
default:
  <<: *common
  sbd.watchdog_timeout: 15
knet-default:
`;
const AZURE = '7783-7084-3265-9085-8269-3286-77\n';

async function init(directory: string, profiles: string, tag: string, kind: string) {
  const program: Program = (argv, ...rest) => (argv[1] === `--${kind}` ? { stdout: 'some\n' } : willing(argv, ...rest));
  const { step, node, conf } = nodes(directory, { conf: '', program });
  const { files } = node('host');
  install(node('host'), 'sbd');
  if (profiles) files.set('/etc/crm/profiles.yml', Buffer.from(profiles));
  files.set('/sys/class/dmi/id/chassis_asset_tag', Buffer.from(tag));
  return { ...(await step('cluster init -y -s /dev/a')), conf, files };
}

for (const [name, profiles, tag, kind, token, watchdog, msgwait, delay, timeout] of [
  ['hardware', PROFILES, '', 'none', 10000, 15, 45, 'no', undefined],
  ['a flow mapping', FLOW, '', 'none', 9000, 15, 45, 'no', undefined],
  ['a merge key', MERGED, '', 'none', 9000, 15, 45, 'no', undefined],
  ['a virtual machine', PROFILES, '', 'vm', 10000, 15, 45, 97, 117],
  ['Azure', PROFILES, AZURE, 'vm', 25000, 40, 80, 165, 198],
  ['Azure without the file', '', AZURE, 'vm', 30000, 60, 120, 216, 260],
  ['a container on Azure', PROFILES, AZURE, 'container', 10000, 15, 45, 'no', undefined],
] as const)
  t.test(name, async (t) => {
    const { ok, said, log, conf, files } = await init(t.testdir(), profiles, tag, kind);
    t.ok(ok, said);
    t.match(readFileSync(conf, 'utf8'), `token: ${token}\n`);
    t.ok(log.includes(`host: sbd -1 ${watchdog} -2 2 -3 1 -4 ${msgwait} -d /dev/a create`));
    t.match(String(files.get('/etc/sysconfig/sbd')), `SBD_DELAY_START=${delay}\n`);
    t.equal(
      files.get('/etc/systemd/system/sbd.service.d/sbd_delay_start.conf')?.toString(),
      timeout && `[Service]\nTimeoutSec=${timeout}\n`,
    );
    t.equal(files.has('/run/systemd/system/sbd.service.d/sbd_delay_start_disabled.conf'), kind === 'vm');
  });

for (const [profiles, error] of [
  [PROFILES.replace('45', 'long'), "/etc/crm/profiles.yml: invalid sbd.msgwait 'long' in profile default"],
  ['default:\n  sbd.msgwait: 45\n corosync.totem.token: 1', '/etc/crm/profiles.yml:3: '],
  ['default: 45', '/etc/crm/profiles.yml: invalid profile default: expected a mapping'],
  ['default:\n  corosync.totem.token: [1]', '/etc/crm/profiles.yml: invalid corosync.totem.token in profile default'],
] as const)
  t.test(`refused before any change: ${error}`, async (t) => {
    const { said, log } = await init(t.testdir(), profiles, '', 'none');
    t.match(said, error);
    t.notMatch(log.join(), /write|create/);
  });
