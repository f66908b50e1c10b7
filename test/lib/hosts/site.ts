/** A cluster of fake nodes that counts every loss of quorum, and injects a fault at a given request. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Runner } from '../../../lib/hosts/runner.js';
import type { BenchOptions } from '../../shell/harness.js';
import { type Nodes, nodes, willing } from '../../shell/levels/cluster/nodes.js';
import { CERTIFICATE, type FakeNode, install, LOCK, type Program } from './fake.js';

export const NAMES = ['host', 'beta', 'gamma'];
export const FIVE_NAMES = [...NAMES, 'delta', 'epsilon'];
export const SBD_FILE = '/etc/sysconfig/sbd';
const DEAD_PID = '0';
/** These requests change nothing, so the nodes are not compared around them. */
const QUERY = /^(test|printenv|corosync-quorumtool|systemctl,show),|,--(query|version|wait|one-shot)|flock -n/;

export interface Layout {
  readonly members: readonly string[];
  /** All hosts, members or not; by default `NAMES`. */
  readonly hosts?: readonly string[];
  /** corosync.conf, instead of the one that the other fields describe. */
  readonly text?: string;
  readonly hasDevice?: boolean;
  readonly hasSbd?: boolean;
  readonly hasSecondLink?: boolean;
  /** An edit of the local corosync.conf that is neither copied nor loaded. */
  readonly edit?: readonly [from: string, to: string];
  readonly stopped?: readonly string[];
  readonly down?: readonly string[];
}

function configuration({ members, hasDevice, hasSecondLink }: Layout): string {
  const entries = members.map((name) => {
    const id = NAMES.indexOf(name) + 1;
    const second = hasSecondLink ? ` ring1_addr: 10.1.0.${id}\n` : '';
    return ` node {\n ring0_addr: 10.0.0.${id}\n${second} name: ${name}\n nodeid: ${id}\n }\n`;
  });
  const device = ' device {\n model: net\n votes: 1\n net {\n host: arbiter\n algorithm: ffsplit\n }\n }\n';
  const votes = hasDevice ? device : ` two_node: ${Number(members.length === 2)}\n`;
  const expected = members.length > 1 ? ` expected_votes: ${members.length + Number(hasDevice ?? 0)}\n` : '';
  return `totem {\n cluster_name: web\n}\nquorum {\n${expected}${votes}}\nnodelist {\n${entries.join('')}}\n`;
}

export class Site {
  readonly shell: Nodes;
  readonly all: FakeNode[];
  /** Each request after which a node that runs Pacemaker no longer had quorum. */
  readonly losses: string[] = [];
  /** Called after each request that changed a node. */
  onChange: () => void = () => {};
  /** While it is set, no request has any effect: the command's process has died. */
  isDead = false;

  constructor(parent: string, layout: Layout, options: BenchOptions & { program?: Program } = {}) {
    const { members, hasDevice, hasSbd, stopped = [], down = [] } = layout;
    const { text = configuration(layout), hosts = NAMES } = layout;
    const program: Program = (argv, ...rest) =>
      argv[3] === 'is-running'
        ? { status: Number(argv[4] === DEAD_PID) }
        : (options.program?.(argv, ...rest) ?? willing(argv, ...rest));
    this.shell = nodes(mkdtempSync(join(parent, 'site')), {
      ...options,
      conf: members.includes('host') ? text : '',
      program,
      hosts,
    });
    this.all = hosts.map(this.shell.node);
    const { node, conf, runner } = this.shell;
    install(node('arbiter'), 'corosync-qnetd');
    for (const each of this.all) install(each, 'corosync-qdevice', 'sbd');
    for (const name of members) {
      node(name).files.set(conf, Buffer.from(text)).set('/etc/corosync/authkey', Buffer.from('key'));
      if (hasDevice) node(name).files.set(CERTIFICATE, Buffer.from('certificate'));
      if (hasSbd) node(name).files.set(SBD_FILE, Buffer.from('SBD_WATCHDOG_TIMEOUT=35\n'));
      for (const unit of [
        'corosync',
        'pacemaker',
        ...(hasDevice ? ['corosync-qdevice'] : []),
        ...(hasSbd ? ['sbd'] : []),
      ])
        node(name).services.set(unit, { active: !stopped.includes(name), enabled: true });
      node(name).down = down.includes(name);
    }
    if (layout.edit) {
      this.shell.votes.update();
      writeFileSync(conf, text.replace(...layout.edit));
    }
    this.watch(runner);
  }

  /** The nodes that run Pacemaker and have, or lack, quorum. */
  withQuorum(quorate = true): string[] {
    const { votes } = this.shell;
    votes.update();
    const running = [...votes.loaded.keys()].filter(({ services }) => services.get('pacemaker')?.active);
    return running.flatMap((node) => (votes.count(node).quorate === quorate ? node.name : [])).sort();
  }

  /** Makes the locks those of a process that has ended. */
  orphanLocks(): void {
    for (const { files } of this.all)
      if (files.has(LOCK)) files.set(LOCK, Buffer.from(String(files.get(LOCK)).replace(/ \d+/, ` ${DEAD_PID}`)));
  }

  /** Requests that were sent together with the last one cannot react to the crash, so a loss is the crash's. */
  crash(node: FakeNode): void {
    node.down = true;
    const { length } = this.losses;
    queueMicrotask(() => this.losses.splice(length));
  }

  boot(node: FakeNode): void {
    this.shell.votes.update();
    node.down = false;
    node.files.delete(LOCK);
    node.files.delete('/run/sbd-started.json');
    for (const service of node.services.values()) service.active = service.enabled;
  }

  private watch(runner: Runner): void {
    const watched =
      <Args extends unknown[], Value>(request: (...args: Args) => Promise<Value>) =>
      async (...args: Args): Promise<Value> => {
        if (this.isDead) throw new Error('killed');
        const [host = 'host', words] = args as unknown[];
        if (QUERY.test(String(words))) return request(...args);
        const quorate = this.withQuorum();
        const state = this.fingerprint();
        // The fake acts at once, so parallel requests are judged one by one.
        const result = request(...args);
        if (/^systemctl,(start|stop),corosync\.service$/.test(String(words)))
          followCorosync(this.shell.node(String(host)));
        if (this.withQuorum(false).some((name) => quorate.includes(name))) this.losses.push(`${host}: ${words}`);
        if (this.fingerprint() !== state) this.onChange();
        return result;
      };
    Object.assign(runner, { run: watched(runner.run), write: watched(runner.write) });
  }

  fingerprint(): string {
    const { loaded } = this.shell.votes;
    return this.all.map((node) => `${[...node.files]}${JSON.stringify([...node.services])}${loaded.get(node)}`).join();
  }
}

/** The dependencies between the systemd units. */
function followCorosync({ services }: FakeNode): void {
  const isActive = services.get('corosync')?.active === true;
  for (const [unit, service] of services)
    service.active = isActive && (unit === 'sbd' ? service.enabled : service.active);
}
