import { existsSync } from 'node:fs';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { Sandbox, type Variables, withoutMounts } from './sandbox.js';

const UPSTREAM = '/usr/lib/ocf/resource.d/pacemaker';
const NAMES = ['HealthCPU', 'HealthIOWait', 'HealthSMART', 'SysInfo', 'ifspeed', 'ClusterMon'];

const defaultsIn = (metadata: string): Map<string, string> =>
  new Map(
    [...parseXml(metadata).walk()]
      .filter(({ name }) => name === 'parameter')
      .map((parameter) => [parameter.get('name') ?? '', parameter.child('content')?.get('default') ?? '']),
  );

const withoutUpstream = !existsSync(`${UPSTREAM}/HealthCPU`) && 'needs pacemaker-resource-agents';

t.test("the parameters and defaults are Pacemaker's", { skip: withoutUpstream }, async (t) => {
  const sandbox = new Sandbox(t);
  for (const name of NAMES) {
    const ours = defaultsIn(sandbox.agent(name, 'meta-data').stdout);
    const env = { OCF_ROOT: '/usr/lib/ocf', OCF_RESOURCE_INSTANCE: 'test' };
    const theirs = defaultsIn(sandbox.run([`${UPSTREAM}/${name}`, 'meta-data'], env).stdout);
    for (const [parameter, value] of theirs) {
      // The default of a state file depends on the environment.
      const isStateFile = parameter === 'state' || (name === 'SysInfo' && parameter === 'pidfile');
      t.equal(ours.get(parameter), isStateFile ? '' : value, `${name} ${parameter}`);
    }
  }
});

t.test('invalid parameters', async (t) => {
  const sandbox = new Sandbox(t);
  const rows: [agent: string, Variables, status: number, RegExp][] = [
    ['HealthCPU', { red_limit: '10%' }, 6, /Invalid red_limit '10%'/],
    ['HealthIOWait', { yellow_limit: 'high' }, 6, /Invalid yellow_limit 'high'/],
    ['HealthSMART', { temp_warning: '5C' }, 6, /Invalid temp_warning '5C'/],
    ['HealthSMART', { smartctl: sandbox.path('absent') }, 5, /absent is not installed/],
    ['SysInfo', { disk_unit: 'GB' }, 6, /Invalid disk_unit 'GB'/],
    ['SysInfo', { min_disk_free: '10%' }, 6, /Invalid min_disk_free '10%'/],
    ['ifspeed', {}, 6, /iface or ip is required/],
    ['ifspeed', { iface: 'lo', weight_base: '1e3' }, 6, /Invalid weight_base '1e3'/],
    ['ClusterMon', { update: '5s' }, 6, /Invalid update '5s'/],
    ['ClusterMon', { user: 'no-such-user' }, 2, /no-such-user does not exist/],
    ['ClusterMon', { htmlfile: sandbox.path('absent/page.html') }, 2, /directory of .*page.html/],
  ];
  for (const [agent, parameters, status, stderr] of rows) {
    for (const action of ['validate-all', 'start'])
      t.match(sandbox.agent(agent, action, parameters), { status, stderr }, `${agent} ${action} ${stderr}`);
    t.equal(sandbox.agent(agent, 'monitor', parameters).status, 7);
    t.same(sandbox.attributes(), {});
  }
});

/** During the agent's pause, 100 ticks pass. The long idle time before it must not count. */
function spend(sandbox: Sandbox, idle: number, iowait: number): void {
  const line = (user: number, idle: number, iowait: number) =>
    `cpu  ${user} 0 0 ${9000 + idle} ${iowait} 0 0 0 ${user} 0`;
  const file = sandbox.write('stat', `${line(0, 0, 0)}\n`);
  sandbox.mounts.set('/proc/stat', 'stat');
  sandbox.mock('sleep', `echo '${line(100 - idle - iowait, idle, iowait)}' > '${file}'`);
}

t.test('HealthCPU and HealthIOWait', { skip: withoutMounts }, async (t) => {
  const sandbox = new Sandbox(t);
  const rows: [idle: number, iowait: number, Variables, cpu: string, io: string][] = [
    [50, 10, {}, 'green', 'green'],
    [49, 11, {}, 'yellow', 'yellow'],
    [10, 15, {}, 'yellow', 'yellow'],
    [9, 16, {}, 'red', 'red'],
    [9, 16, { yellow_limit: '20', red_limit: '8.5' }, 'yellow', 'red'],
    [0, 0, { yellow_limit: '0', red_limit: '0' }, 'green', 'green'],
  ];
  for (const [idle, iowait, limits, cpu, io] of rows) {
    for (const action of ['start', 'monitor', 'reload-agent']) {
      for (const agent of ['HealthCPU', 'HealthIOWait']) {
        spend(sandbox, idle, iowait);
        t.equal(sandbox.agent(agent, action, limits).status, 0);
      }
      t.same(sandbox.attributes(), { '#health-cpu': cpu, '#health-iowait': io }, `${action}: ${idle}, ${iowait}`);
    }
  }
  t.same(
    ['stop', 'stop', 'monitor'].map((action) => sandbox.agent('HealthCPU', action).status),
    [0, 0, 7],
  );
  t.same(sandbox.attributes(), {}, 'a stop leaves the attribute');
});

const PASSED = 'SMART overall-health self-assessment test result: PASSED';
const ata = (degrees: number, verdict = PASSED): string =>
  `${verdict}\n  9 Power_On_Hours 0x0032 095 095 000 Old_age Always - 21000
194 Temperature_Celsius 0x0022 064 049 000 Old_age Always - ${degrees} (Min/Max 18/71)`;

t.test('HealthSMART', async (t) => {
  const sandbox = new Sandbox(t);
  const smartctl = sandbox.mock('smartctl', 'for word; do type=$drive drive=$word; done; cat "$drive.$type"');
  const common = { smartctl, drives: `${sandbox.path('good')} ${sandbox.path('other')}` };
  sandbox.write('good.auto', ata(30));
  t.match(sandbox.agent('HealthSMART', 'start', common), { status: 5, stderr: /no SMART status for .*other/ });
  sandbox.write('other.auto', ata(30));
  t.equal(sandbox.agent('HealthSMART', 'start', common).status, 0);
  const rows: [report: string, colour: string, Variables?][] = [
    [ata(55), 'green'],
    [ata(56), 'yellow'],
    [ata(60), 'yellow'],
    [ata(61), 'red'],
    [ata(4), 'yellow'],
    [ata(4), 'green', { temp_lower_limit: '-10' }],
    [ata(4), 'red', { temp_lower_limit: '5' }],
    [ata(65), 'yellow', { temp_upper_limit: '70', temp_warning: '10' }],
    [ata(30, PASSED.replace('PASSED', 'FAILED!')), 'red'],
    [`${PASSED}\nTemperature:      72 Celsius\nTemperature Sensor 1:   30 Celsius`, 'red'],
    ['SMART Health Status: OK\nCurrent Drive Temperature:     58 C\nDrive Trip Temperature:  85 C', 'yellow'],
    ['SMART Health Status: FAILURE PREDICTION THRESHOLD EXCEEDED [asc=5d, ascq=0]', 'red'],
    [PASSED, 'green'],
    ['Smartctl open device: /dev/sdb failed: No such device', 'red'],
  ];
  for (const [report, colour, limits] of rows) {
    sandbox.write('other.auto', report);
    t.equal(sandbox.agent('HealthSMART', 'monitor', { ...common, ...limits }).status, 0);
    t.same(sandbox.attributes(), { '#health-smart': colour }, report);
  }
  sandbox.write('raid.megaraid,0', ata(30));
  sandbox.write('raid.megaraid,1', ata(58));
  sandbox.agent('HealthSMART', 'monitor', { smartctl, drives: sandbox.path('raid'), devices: 'megaraid,0 megaraid,1' });
  t.same(sandbox.attributes(), { '#health-smart': 'yellow' }, 'each device type is queried');
  sandbox.write('first.sat', ata(30));
  sandbox.write('second.nvme', ata(31));
  const drives = `${sandbox.path('first')} ${sandbox.path('second')}`;
  sandbox.agent('HealthSMART', 'monitor', { smartctl, drives, devices: 'sat nvme' });
  t.same(sandbox.attributes(), { '#health-smart': 'green' }, 'as many types as drives are paired');
});

t.test('SysInfo', { skip: withoutMounts }, async (t) => {
  const sandbox = new Sandbox(t);
  const cpu = (number: number) => `processor\t: ${number}\nmodel name\t: Some CPU @ 2.40GHz\nbogomips\t: 4800.00\n\n`;
  sandbox.write('cpuinfo', cpu(0) + cpu(1));
  sandbox.write('meminfo', 'MemTotal:  2097152 kB\nMemFree:  524288 kB\nSwapTotal:  4096 kB\nSwapFree:  2048 kB\n');
  sandbox.write('loadavg', '0.10 0.20 0.30 1/100 42\n');
  for (const name of ['cpuinfo', 'meminfo', 'loadavg']) sandbox.mounts.set(`/proc/${name}`, name);
  sandbox.mock('uname', 'case $1 in -m) echo x86_64 ;; -s) echo Linux ;; -r) echo 6.1.0 ;; esac');
  const available = 'case $path in /) echo " 5242880000" ;; /var/log) echo "    1572864" ;; *) exit 1 ;; esac';
  sandbox.mock('df', `for path; do :; done; echo Avail; ${available}`);
  const disks = '/var/log /elsewhere';
  t.equal(sandbox.agent('SysInfo', 'start', { disks }).status, 0);
  t.strictSame(sandbox.attributes(), {
    arch: 'x86_64',
    os: 'Linux-6.1.0',
    ram_total: '2048',
    ram_free: '512',
    free_swap: '2',
    cpu_info: 'Some CPU @ 2.40GHz',
    cpu_speed: '4800.00',
    cpu_cores: '2',
    cpu_load: '0.20',
    root_free: '5000',
    var_log_free: '1',
    '#health_disk': null,
  });
  const rows: [Variables, free: string, colour: string][] = [
    [{ min_disk_free: '1.5' }, '1', 'green'],
    [{ min_disk_free: '2' }, '1', 'red'],
    [{ min_disk_free: '1537MB' }, '1', 'red'],
    [{ min_disk_free: '1536', disk_unit: 'm' }, '1536', 'green'],
    [{ min_disk_free: '2g', disk_unit: 'B' }, '1610612736', 'red'],
  ];
  for (const [parameters, free, colour] of rows) {
    t.equal(sandbox.agent('SysInfo', 'monitor', { disks, ...parameters }).status, 0);
    t.hasStrict(sandbox.attributes(), { var_log_free: free, '#health_disk': colour }, JSON.stringify(parameters));
  }
  t.same([sandbox.agent('SysInfo', 'stop').status, sandbox.agent('SysInfo', 'monitor').status], [0, 7]);
  t.same(sandbox.attributes(), {}, 'a stop leaves the attributes');
  sandbox.mock('attrd_updater', 'exit 102');
  t.equal(sandbox.agent('SysInfo', 'start', { min_disk_free: '1' }).status, 1, 'a failed update fails the action');
});

t.test('a monitor that cannot update its attribute is degraded, and has not failed', async (t) => {
  const sandbox = new Sandbox(t);
  const smartctl = sandbox.mock('smartctl', `echo '${PASSED}'`);
  sandbox.mock('ping', ':');
  const parameters = { smartctl, drives: '/dev/null', iface: 'lo', host_list: '127.0.0.1' };
  for (const agent of ['HealthCPU', 'HealthIOWait', 'HealthSMART', 'SysInfo', 'ifspeed', 'ping']) {
    sandbox.mock('attrd_updater', ':');
    t.equal(sandbox.agent(agent, 'start', parameters).status, 0, agent);
    sandbox.mock('attrd_updater', 'exit 102');
    t.match(sandbox.agent(agent, 'monitor', parameters), { status: 190, stderr: /Cannot update/ }, agent);
    t.equal(sandbox.agent(agent, 'start', parameters).status, 1, agent);
  }
});

const bridgePort = (name: string, state: number, designated: string): Variables => ({
  [`brif/${name}/state`]: String(state),
  [`brif/${name}/designated_bridge`]: designated,
});

const INTERFACES: Readonly<Record<string, Variables>> = {
  eth0: { speed: '1000' },
  eth1: { speed: '1000' },
  eth2: { speed: '10000' },
  down: { speed: '1000', carrier: '0' },
  virtio: { speed: '-1' },
  lacp: { 'bonding/mode': '802.3ad 4', 'bonding/slaves': 'eth0 eth1 down' },
  backup: { 'bonding/mode': 'active-backup 1', 'bonding/slaves': 'eth2 eth0', 'bonding/active_slave': 'eth0' },
  mirror: { 'bonding/mode': 'broadcast 3', 'bonding/slaves': 'eth0 eth1' },
  'lacp.7': { uevent: 'DEVTYPE=vlan', lower_lacp: '' },
  br0: {
    'bridge/root_id': 'switch',
    ...bridgePort('eth2', 3, 'switch'),
    ...bridgePort('lacp.7', 3, 'switch'),
    ...bridgePort('backup', 4, 'switch'),
    ...bridgePort('mirror', 3, 'self'),
  },
};

t.test('ifspeed', { skip: withoutMounts }, async (t) => {
  const sandbox = new Sandbox(t);
  for (const [name, files] of Object.entries(INTERFACES))
    for (const [file, text] of Object.entries({ carrier: '1', ...files }))
      sandbox.write(`net/${name}/${file}`, `${text}\n`);
  sandbox.mounts.set('/sys/class/net', 'net');
  const held = '*address*192.0.2.1) echo "4: eth2    inet 192.0.2.1/24 scope global eth2" ;;';
  sandbox.mock('ip', `case $* in ${held} *route*) echo "192.0.2.9 dev lacp src 192.0.2.2" ;; esac`);
  const rows: [Variables, value: number][] = [
    [{ iface: 'eth2' }, 10000],
    [{ iface: 'eth2', weight_base: '10' }, 100],
    [{ iface: 'down' }, 0],
    [{ iface: 'absent' }, 0],
    [{ iface: 'virtio' }, 0],
    [{ iface: 'lacp' }, 1600],
    [{ iface: 'lacp.7' }, 1600],
    [{ iface: 'backup' }, 1000],
    [{ iface: 'mirror' }, 1000],
    [{ iface: 'br0' }, 11600],
    [{ iface: 'br0', bridge_ports: 'mirror backup' }, 1000],
    [{ ip: '192.0.2.1' }, 10000],
    [{ ip: '192.0.2.9' }, 1600],
  ];
  for (const [parameters, value] of rows) {
    for (const action of ['start', 'monitor']) {
      t.equal(sandbox.agent('ifspeed', action, parameters).status, 0);
      t.strictSame(sandbox.attributes(), { ifspeed: String(value) }, JSON.stringify(parameters));
    }
  }
  t.same(
    [sandbox.agent('ifspeed', 'stop', { name: 'link' }).status, sandbox.agent('ifspeed', 'monitor').status],
    [0, 7],
  );
  t.strictSame(sandbox.attributes(), { link: null });
});
