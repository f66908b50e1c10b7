import * as fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { readText } from '../../../lib/os/fs/text.js';
import { buildPackages } from '../../harness/debian/cluster.js';
import { Container } from '../../harness/debian/container.js';
import { DebianHosts } from '../../harness/debian/hosts.js';
import { debianImage } from '../../harness/debian/image.js';
import { corosyncConf, PACKAGES } from '../../harness/debian/pacemaker.js';
import { repository } from '../../harness/repository.js';
import { type Layout, REMOTE } from './layouts.js';
import type { SchedulerInput } from './schedulers.js';

export const REMOTE_PACKAGES = ['pacemaker-remote', 'pacemaker-cli-utils'];

/** All hosts have it as /mnt/shared. */
const RECORDS = '/run/shared-volume';
const AGENTS = '/usr/lib/ocf/resource.d/test';
/** Long enough for a loaded machine. */
const TOKEN_MS = 6000;
const QUIET_MS = 4000;
const POLL_MS = 1000;
const TIMEOUT_MS = 300_000;

/** A witness that sets promotion scores as ocf:pacemaker:Stateful does. */
const REPLICA = `#!/bin/sh
${AGENTS}/Witness "$1" || exit
score() { crm_attribute -N "$(uname -n)" -l reboot -n master-db "$@"; }
case $1 in start | demote) score -v 5 ;; promote) score -v 10 ;; stop) score -D ;; esac
exit 0
`;

export interface Running {
  readonly service: string;
  readonly node: string;
  readonly isPromoted: boolean;
}

export class WitnessCluster {
  private configured: readonly string[] = [];
  private isolated: string | undefined;

  private constructor(readonly hosts: DebianHosts) {}

  static async create(): Promise<WitnessCluster> {
    fs.mkdirSync(RECORDS, { recursive: true });
    const [tools = ''] = buildPackages('deb', undefined, 'tools');
    const witness = fs.readFileSync(
      join(repository(import.meta.dirname), 'test/long/incidents/random/Witness'),
      'utf8',
    );
    const hosts = await DebianHosts.startOn(
      4,
      (host) => new Container(host, debianImage(host === REMOTE ? REMOTE_PACKAGES : PACKAGES)),
    );
    hosts.bootsAfterFencing = false;
    const fence = hosts.fence.bind(hosts);
    hosts.fence = async (host, action) => {
      await fence(host, action);
      fs.appendFileSync(join(RECORDS, 'log'), `${Date.now()} ${host} - Fenced\n`);
    };
    await hosts.each(async (host) => {
      await hosts.write(host, `${AGENTS}/Witness`, witness.replace('@RECORDS@', '/mnt/shared'), '755');
      await hosts.write(host, `${AGENTS}/Replica`, REPLICA, '755');
      await hosts.write(host, '/etc/pacemaker/authkey', 'the key of the test hosts');
      await hosts.run(
        host,
        `systemctl disable corosync ssh ${host === REMOTE ? 'pacemaker_remote' : 'pacemaker pcsd pcsd-ruby'}`,
      );
      if (host === REMOTE) return;
      await hosts.upload(host, tools, '/root/tools.deb');
      await hosts.run(host, 'dpkg -i tools.deb; rm tools.deb');
    });
    return new WitnessCluster(hosts);
  }

  get members(): string[] {
    return this.configured.filter(this.hosts.isOn);
  }

  /** The members of each partition. */
  get sides(): string[][] {
    const sides = [true, false].map((is) => this.members.filter((node) => (node === this.isolated) === is));
    return sides.filter((side) => side.length > 0);
  }

  /** Reboots the hosts into a new cluster. */
  async start({ votes, twoNode, hasRemote, statements }: Layout): Promise<void> {
    const { hosts } = this;
    await hosts.each(hosts.crash);
    hosts.heal();
    this.isolated = undefined;
    for (const name of fs.readdirSync(RECORDS)) fs.rmSync(join(RECORDS, name), { recursive: true });
    for (const name of ['faults', 'monitored', ...hosts.names.map((host) => `up/${host}`)])
      fs.mkdirSync(join(RECORDS, name), { recursive: true });
    fs.writeFileSync(join(RECORDS, 'log'), '');
    this.configured = Object.keys(votes);
    await Promise.all([...this.configured, ...(hasRemote ? [REMOTE] : [])].map(hosts.boot));
    if (hasRemote) await hosts.run(REMOTE, 'systemctl start pacemaker_remote');
    const load = 'cibadmin --empty > /mnt/shared/new.xml; CIB_file=/mnt/shared/new.xml mcrm -F configure load update -';
    await hosts.run('node1', load, statements.join('\n'));
    const conf = corosyncConf(this.configured)
      .replace('version: 2', `$&\ntoken: ${TOKEN_MS}`)
      .replace('corosync_votequorum', `$&\ntwo_node: ${Number(twoNode)}`)
      .replace(/name: (node\d)/g, (line, name) => `${line}\nquorum_votes: ${votes[name]}`);
    const script = `cat > /etc/corosync/corosync.conf; rm -f /var/lib/pacemaker/*/* /var/log/pacemaker/*.log
      install -o hacluster -g haclient -m 600 /mnt/shared/new.xml /var/lib/pacemaker/cib/cib.xml; systemctl start pacemaker`;
    await Promise.all(this.configured.map((host) => hosts.run(host, script, conf)));
    await this.waitForIdle();
  }

  async sh(script: string): Promise<string> {
    return (await this.hosts.attempt(this.members[0] ?? 'node1', script)).output;
  }

  /** A line for each action of an agent: time, node, instance, and its new role or the failure. */
  get log(): string {
    return fs.readFileSync(join(RECORDS, 'log'), 'utf8');
  }

  running(): Running[] {
    return this.hosts.names.filter(this.hosts.isOn).flatMap((node) =>
      fs.readdirSync(join(RECORDS, 'up', node)).map((name) => ({
        service: name.replace(/:\d+$/, ''),
        node,
        isPromoted: fs.readFileSync(join(RECORDS, 'up', node, name), 'utf8').trim() === 'Promoted',
      })),
    );
  }

  async cibOn(node: string): Promise<Element> {
    return parseXml(await this.hosts.run(node, 'cibadmin -Q'));
  }

  /** The inputs that any DC has saved since that time, oldest first. */
  async schedulerInputs(since: number): Promise<SchedulerInput[]> {
    const files = this.configured.flatMap((node) => {
      const directory = `/run/disks/${node}/upper/var/lib/pacemaker/pengine`;
      const names = fs.readdirSync(directory).filter((name) => name.endsWith('.bz2'));
      return names.map((name) => {
        const path = join(directory, name);
        return { name: `${node}:${name}`, path, written: fs.statSync(path).mtimeMs };
      });
    });
    const recent = files.filter(({ written }) => written >= since).sort((a, b) => a.written - b.written);
    return Promise.all(recent.map(async ({ name, path }) => ({ name, cib: parseXml(await readText(path)) })));
  }

  /** Makes the node's DC run the scheduler, as `cluster-recheck-interval` would. */
  async recheck(node: string): Promise<void> {
    await this.hosts.run(node, `crm_attribute -n last-lrm-refresh -v ${Date.now()}`);
    await this.waitForIdle();
  }

  async failNode(node: string): Promise<void> {
    await this.hosts.crash(node);
    if (node === REMOTE)
      await this.until('the connection has failed', async () =>
        (await this.sh('cibadmin -Q')).includes(`${REMOTE}_last_failure_0`),
      );
    await this.waitForIdle();
  }

  async isolate(node: string): Promise<void> {
    this.hosts.cut(node);
    this.isolated = node;
    await this.waitForIdle();
  }

  /** The services of which two instances have run, or were promoted, at once. Clones' instances do not count. */
  doubleRuns(clones: readonly string[]): string[] {
    const holders = new Map<string, Set<string>>();
    const found = new Set<string>();
    for (const [, node = '', service = '', state] of this.log.matchAll(
      /^\d+ (\S+) ([^\s:]+)\S* (Started|Promoted|Stopped|Fenced)$/gm,
    )) {
      const nodes = holders.get(service) ?? new Set();
      holders.set(service, nodes);
      if (state === (clones.includes(service) ? 'Promoted' : 'Started')) nodes.add(node);
      else for (const each of state === 'Fenced' ? holders.values() : [nodes]) each.delete(node);
      if (nodes.size > 1) found.add(service);
    }
    return [...found];
  }

  /** The service ends, and cannot be started on that node until the cluster is idle again. */
  async failService(service: string, node: string): Promise<void> {
    const fault = join(RECORDS, 'faults', `${node}.${service}.start`);
    const seen = this.log.length;
    fs.writeFileSync(fault, '1\n');
    fs.rmSync(join(RECORDS, 'up', node, service));
    await this.until('a monitor has failed', async () => this.log.includes(`${node} ${service} failed-monitor`, seen));
    await this.waitForIdle();
    fs.rmSync(fault);
  }

  private async until(condition: string, holds: () => Promise<boolean>): Promise<void> {
    for (const deadline = Date.now() + TIMEOUT_MS; !(await holds()); await pause(POLL_MS)) {
      if (Date.now() > deadline) throw new Error(`timeout: ${condition}\n${await this.sh('crm_mon -1rf')}`);
    }
  }

  /** The states come from the logs: every controller has joined, and the DC has been idle for a while. */
  private async waitForIdle(): Promise<void> {
    let last = '';
    let since = Date.now();
    await this.until('the cluster is idle', async () => {
      const states = await Promise.all(this.sides.map((side) => this.stateOf(side)));
      const state = JSON.stringify(states);
      if (state !== last) [last, since] = [state, Date.now()];
      return states.every(({ isIdle }) => isIdle && Date.now() - since >= QUIET_MS);
    });
  }

  private async stateOf(side: readonly string[]) {
    const changes = side.map((node) => {
      const log = `/run/disks/${node}/upper/var/log/pacemaker/pacemaker.log`;
      return (fs.existsSync(log) && fs.readFileSync(log, 'utf8').match(/(?<=State transition \w+ -> )\w+/g)) || [];
    });
    const coordinators = changes.map((states) => states.at(-1)).filter((state) => state !== 'S_NOT_DC');
    if (coordinators.join() !== 'S_IDLE') return { changes, isIdle: false };
    const { output } = await this.hosts.attempt(side[0] ?? '', 'corosync-quorumtool -l');
    return {
      changes,
      isIdle:
        output
          .match(/node\d/g)
          ?.sort()
          .join() === side.join(),
    };
  }
}
