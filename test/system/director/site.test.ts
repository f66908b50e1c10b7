/** A site in network namespaces: two clustered directors, three web servers and a client. */
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { Hosts } from '../../harness/hosts.js';
import { inNamespace } from '../../harness/namespace.js';

const BIN = fileURLToPath(new URL('../../../../bin', import.meta.url));
const AGENTS = '/usr/lib/ocf/resource.d/heartbeat';
const MODULES = '/usr/lib/apache2/modules';
const VIRTUAL = '10.9.0.100';
const WAIT_TIMEOUT_MS = 60_000;

const DIRECTORS = { dir1: '10.9.0.1', dir2: '10.9.0.2' } as const;
const WEB = { web1: '10.9.0.11', web2: '10.9.0.12', web3: '10.9.0.13' } as const;

/** As guides print it, without indentation. */
const CONFIGURATION = `checktimeout=10
checkinterval=2
autoreload=yes
logfile="/var/log/ldirectord.log"
quiescent=yes
virtual=${VIRTUAL}:80
real=${WEB.web1}:80 gate
real=${WEB.web2}:80 gate
real=${WEB.web3}:80 gate
fallback=127.0.0.1:80
service=http
request="index.html"
receive="HTTP/1.1 200 OK"
scheduler=rr
protocol=tcp
checktype=negotiate
`;

const corosyncConf = `totem {
  version: 2
  cluster_name: site
  token: 1000
}
nodelist {
${Object.entries(DIRECTORS)
  .map(([name, address], at) => `  node {\n    ring0_addr: ${address}\n    name: ${name}\n    nodeid: ${at + 1}\n  }\n`)
  .join('')}}
quorum {
  provider: corosync_votequorum
  two_node: 1
}
`;

class Site {
  readonly hosts = new Hosts(
    Object.fromEntries(
      Object.entries({ ...DIRECTORS, ...WEB, client: '10.9.0.200' }).map(([name, at]) => [name, `${at}/24`]),
    ),
  );

  constructor(private readonly directory: string) {
    writeFileSync(`${directory}/ldirectord.cf`, CONFIGURATION);
    writeFileSync(`${directory}/corosync.conf`, corosyncConf);
    this.hosts.run('client', [`${BIN}/corosync-keygen`, '-k', `${directory}/authkey`]);
    // With IPVS, the servers need the virtual address, and must not answer ARP for it
    const quiet = 'cd /proc/sys/net/ipv4/conf/all && echo 1 > arp_ignore && echo 2 > arp_announce';
    for (const host of Object.keys(WEB))
      this.hosts.run(host, ['sh', '-c', `${quiet} && ip addr add ${VIRTUAL} dev lo`]);
  }

  private environment(node: string): NodeJS.ProcessEnv {
    return {
      ...process.env,
      METRONOME_DIR: `${this.directory}/${node}`,
      METRONOME_ENGINE: 'embedded',
      METRONOME_NODE: node,
      COROSYNC_MAIN_CONFIG_FILE: `${this.directory}/corosync.conf`,
      PATH: `${BIN}:${process.env['PATH']}:/usr/sbin:/sbin`,
    };
  }

  startNode(node: string): void {
    for (const folder of ['run', 'log']) mkdirSync(`${this.directory}/${node}/${folder}`, { recursive: true });
    this.hosts.start(node, [`${BIN}/corosync`, '-f'], this.environment(node));
    this.hosts.start(node, [`${BIN}/pacemakerd`], this.environment(node));
  }

  on(node: string, command: string, input = ''): string {
    const [name = '', ...words] = command.split(' ');
    return this.hosts.run(node, [`${BIN}/${name}`, ...words], this.environment(node), input);
  }

  startWeb(host: string, text = host): void {
    const folder = `${this.directory}/${host}`;
    mkdirSync(`${folder}/pages`, { recursive: true });
    writeFileSync(`${folder}/pages/index.html`, `${text}\n`);
    const modules = ['mpm_event', 'authz_core', 'dir'].map(
      (name) => `LoadModule ${name}_module ${MODULES}/mod_${name}.so`,
    );
    const lines = [`ServerRoot ${folder}`, `ServerName ${host}`, `PidFile ${folder}/pid`, 'Listen 80', ...modules];
    const more = [`DocumentRoot ${folder}/pages`, `ErrorLog ${folder}/error.log`, 'User nobody', 'Group nogroup'];
    writeFileSync(`${folder}/apache.conf`, `${[...lines, ...more].join('\n')}\n`);
    this.hosts.start(host, ['apache2', '-DFOREGROUND', '-f', `${folder}/apache.conf`]);
  }

  stopWeb(host: string): void {
    const stop = 'pid=$(cat "$0") && kill $pid && while [ -e /proc/$pid ]; do sleep 0.05; done';
    this.hosts.run(host, ['sh', '-c', stop, `${this.directory}/${host}/pid`]);
  }

  /**
   * Wait until exactly these servers answer at the virtual address.
   * @returns the servers last seen
   */
  until(expected: string): string {
    // Avoid fetch, which waits for an unanswered connection before it opens the next
    const ask = `import { get } from 'node:http';
      import { text } from 'node:stream/consumers';
      import { setTimeout } from 'node:timers/promises';
      const end = performance.now() + ${WAIT_TIMEOUT_MS};
      const fetched = () => new Promise((resolve, reject) =>
        get('http://${VIRTUAL}/', { agent: false, signal: AbortSignal.timeout(1000) }, resolve).on('error', reject));
      let seen = '';
      do {
        await setTimeout(50);
        const answers = new Set();
        for (let i = 0; i < ${expected.split(' ').length * 2}; i++)
          answers.add(await fetched().then(text).catch(() => 'nobody'));
        seen = [...answers].map((answer) => answer.trim()).toSorted().join(' ');
      } while (seen !== '${expected}' && performance.now() < end);
      console.log(seen);`;
    return this.hosts.run('client', [process.execPath, '--input-type=module', '-e', ask]).trim();
  }
}

const missing = [`${AGENTS}/ldirectord`, `${AGENTS}/IPaddr2`, MODULES, `${BIN}/ldirectord`].find(
  (file) => !existsSync(file),
);
if (missing) t.test('a site', { skip: `${missing} is missing` }, async () => {});
else if (inNamespace(['nft', 'apache2'])) {
  t.test('connections reach healthy servers, even after a director failover', async (t) => {
    t.setTimeout(10 * WAIT_TIMEOUT_MS);
    // Socket paths have a length limit
    const directory = mkdtempSync(join(tmpdir(), 'site-'));
    chmodSync(directory, 0o755);
    const site = new Site(directory);
    t.teardown(() => {
      site.hosts.end();
      rmSync(directory, { recursive: true, force: true });
    });
    for (const node of Object.keys(DIRECTORS)) {
      site.startNode(node);
      site.startWeb(node, 'sorry');
    }
    for (const host of Object.keys(WEB)) site.startWeb(host);
    const commands = [
      'property stonith-enabled=false',
      `primitive address ocf:heartbeat:IPaddr2 params ip=${VIRTUAL} cidr_netmask=24 nic=eth0 arp_count=1 arp_interval=10`,
      `primitive director ocf:heartbeat:ldirectord params configfile=${directory}/ldirectord.cf ldirectord=${BIN}/ldirectord`,
      'group balancer address director',
      'commit',
    ];
    await configured(() => site.on('dir1', 'crm configure', `${commands.join('\n')}\n`));
    t.equal(site.until('web1 web2 web3'), 'web1 web2 web3', 'all take their share');
    site.stopWeb('web1');
    t.equal(site.until('web2 web3'), 'web2 web3', 'one is lost');
    const active = /address\s+\(.*Started (\w+)/.exec(site.on('dir2', 'crm_mon -1'))?.[1] as keyof typeof DIRECTORS;
    const other = active === 'dir1' ? 'dir2' : 'dir1';
    t.match(site.on(active, 'ipvsadm -ln'), new RegExp(`TCP  ${VIRTUAL}:80 rr\n  -> ${WEB.web1}:80 +Route   0 `));
    site.hosts.kill(active);
    t.equal(site.until('web2 web3'), 'web2 web3', 'the other director takes over');
    for (const host of ['web2', 'web3']) site.stopWeb(host);
    t.equal(site.until('sorry'), 'sorry', 'nobody is left');
    t.match(site.on(other, 'ipvsadm -ln'), /-> 127\.0\.0\.1:80 +Route {3}1 /);
    site.startWeb('web1');
    t.equal(site.until('web1'), 'web1', 'one is back');
  });
}

/** Retry until the cluster is up. */
async function configured(configure: () => void): Promise<void> {
  for (const end = performance.now() + WAIT_TIMEOUT_MS; ; await sleep(500)) {
    try {
      configure();
      return;
    } catch (error) {
      if (performance.now() > end) throw error;
    }
  }
}
