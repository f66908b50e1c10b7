/** A random but sound cluster on five simulated hosts, and the model's view of it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError } from '../../../../../cib/result/error.js';
import { cibWith, pairs } from '../../../../harness/cib.js';
import type { FakeNode, Program } from '../../../../lib/hosts/fake.js';
import { SharedDisks } from '../../../../lib/hosts/sbd/disks.js';
import { FIVE_NAMES, SBD_FILE } from '../../../../lib/hosts/site.js';
import { PcsdSite } from '../pcsd-site.js';
import {
  divergenceFaults,
  earlyFencing,
  faultsOf,
  haveSameVotes,
  type ModelNode,
  NO_HEADER,
  nodeList,
  type SbdDaemon,
  startSbd,
  TIE,
} from './model.js';
import { failNodes, isCut, type Outage, repairNodes } from './outages.js';

export interface Start {
  /** Of each member. */
  readonly votes: readonly number[];
  /** crm can join only the local host. */
  readonly isLocalMember: boolean;
  readonly disks: readonly string[];
  readonly watchdog: number;
  readonly hasPowerFencing: boolean;
  readonly hasExpectedVotes: boolean;
  readonly namesSlots: boolean;
}

const STORED_CIB = '/var/lib/pacemaker/cib/cib.xml';
const hasCib = ({ services }: FakeNode): boolean => services.get('pacemaker')?.active === true;
const withoutNames = (fault: string): string => fault.replace(new RegExp(`(${FIVE_NAMES.join('|')}|,)+`, 'g'), 'NODE');
const idOf = (name: string): number => FIVE_NAMES.indexOf(name) + 1;
export const addressOf = (name: string): string => `10.0.0.${idOf(name)}`;

function configuration(members: readonly string[], { votes, hasExpectedVotes }: Start): string {
  const entry = (name: string, at: number): string =>
    ` node {\n ring0_addr: ${addressOf(name)}\n name: ${name}\n nodeid: ${idOf(name)}\n quorum_votes: ${votes[at]}\n }\n`;
  const expected = hasExpectedVotes ? ` expected_votes: ${votes.reduce((a, b) => a + b)}\n` : '';
  return `totem {\n cluster_name: web\n}\nquorum {\n${expected}}\nnodelist {\n${members.map(entry).join('')}}\n`;
}

function cib({ disks, watchdog, hasPowerFencing }: Start): string {
  const device = (type: string, parameters: Record<string, string>): string =>
    `<primitive id="${type}" class="stonith" type="${type}">${pairs('instance_attributes', `${type}-i`, parameters)}</primitive>`;
  const sbd = disks.length > 0 ? device('fence_sbd', { devices: disks.join() }) : '';
  return cibWith({
    crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', {
      'have-watchdog': 'true',
      'stonith-timeout': `${60 + 2 * watchdog}s`,
      ...(!sbd && { 'stonith-watchdog-timeout': `${2 * watchdog}s` }),
    }),
    resources: sbd + (hasPowerFencing ? device('fence_xvm', { multicast_address: '225.0.0.12' }) : ''),
  });
}

export class Cluster {
  readonly storage = new SharedDisks();
  readonly transcript: string[] = [];
  outage: Outage | undefined;
  /** Whether the kernels report their watchdogs' timeouts. */
  hasWatchdogSysfs = false;
  /** What commands have made worse during an outage. */
  private readonly harm: string[] = [];
  /** The far side of a split keeps the CIB from before it. */
  private farCib = '';
  readonly site: PcsdSite;
  private readonly daemons = new Map<FakeNode, SbdDaemon>();

  constructor(directory: string, start: Start) {
    const { votes, disks, watchdog } = start;
    const members = FIVE_NAMES.slice(start.isLocalMember ? 0 : 1).slice(0, votes.length);
    const layout = { members, hosts: FIVE_NAMES, text: configuration(members, start), hasSbd: true };
    const program: Program = (argv, node, input) => {
      if (argv[3] === 'sbd-watchdog' && this.hasWatchdogSysfs)
        return { stdout: `${this.daemons.get(node)?.watchdog}\n` };
      return argv[0] === 'cibadmin' && !hasCib(node)
        ? { status: 102, stderr: 'Connection refused\n' }
        : this.storage.program(argv, node, input);
    };
    this.site = new PcsdSite(directory, layout, { cib: cib(start), program });
    const { session } = this.site.shell;
    const connect = session.cib.bind(session);
    session.cib = () => (this.cibError ? Promise.reject(this.cibError) : connect());
    for (const disk of disks) this.storage.create(disk, [watchdog, 2, 1, 2 * watchdog]);
    for (const name of members) {
      const options = start.namesSlots ? `SBD_OPTS="-n ${name}"\n` : '';
      const text = `SBD_DEVICE="${disks.join(';')}"\nSBD_WATCHDOG_TIMEOUT=${watchdog}\n${options}`;
      this.site.shell.node(name).files.set(SBD_FILE, Buffer.from(text));
    }
    this.site.onChange = () => {
      this.followDaemons();
      if (!this.site.shell.saved().includes('uname="host"')) this.listNodes();
    };
    this.followDaemons();
    this.listNodes();
    this.storeCib();
  }

  private get cibError(): CibError | undefined {
    return hasCib(this.site.shell.node('host')) ? undefined : new CibError('ENOTCONN');
  }

  private get configuration(): string {
    const { all, shell } = this.site;
    return [...all.filter(({ down }) => !down), ...all].map(shell.votes.fileOf).find(Boolean) ?? '';
  }

  get members(): string[] {
    return nodeList(this.configuration).map(({ name }) => name);
  }

  get hasQuorumDevice(): boolean {
    return this.configuration.includes('model: net');
  }

  /** As configured on the local host. */
  get sbd(): SbdDaemon | undefined {
    return this.nextSbd(this.site.shell.node('host'));
  }

  get disks(): readonly string[] {
    return this.sbd?.disks ?? [];
  }

  /** @param targets disks or nodes */
  fail(kind: Outage, ...targets: readonly string[]): void {
    this.outage = kind;
    this.transcript.push(`outage: ${kind} ${targets.join(' ')}`);
    this.farCib = this.site.shell.saved();
    if (kind === 'disk') for (const disk of targets) this.storage.failed.add(disk);
    else failNodes(this.site, kind, targets, this.members);
    this.followDaemons();
  }

  async repair(): Promise<void> {
    this.outage = undefined;
    this.transcript.push('the outage ends');
    this.storage.failed.clear();
    repairNodes(this.site, this.members, this.configuration);
    this.followDaemons();
    const units = ['corosync', ...(this.hasQuorumDevice ? ['corosync-qdevice'] : []), 'pacemaker'];
    for (const name of this.members)
      for (const unit of units) {
        const { node, runner } = this.site.shell;
        if (!node(name).services.get(unit)?.active) await runner.run(name, ['systemctl', 'start', `${unit}.service`]);
      }
    this.storeCib();
  }

  /** @returns whether the command succeeded */
  async run(line: string): Promise<boolean> {
    const before = this.outageFaults().map(withoutNames);
    const quorate = this.site.withQuorum();
    this.site.cibError = this.cibError;
    this.site.losses.length = 0;
    const { ok, said } = line.startsWith('pcs ')
      ? await this.site.pcs(line.slice(4)).then(({ code, stderr }) => ({ ok: code === 0, said: stderr }))
      : await this.site.shell.step(line.slice(4));
    this.followDaemons();
    this.listNodes();
    this.storeCib();
    const notes = said
      .split('\n')
      .filter((each) => /^error|\]$|have quorum|another partition|^Cannot check|Corosync member/i.test(each));
    this.transcript.push(`${ok ? 'done' : 'refused'}: ${line}`, ...notes.map((each) => `    ${each}`));
    // Starts and stops change no settings, and do what the operator has asked for.
    if (/cluster (start|stop|restart)/.test(line)) return ok;
    this.harm.push(...this.outageFaults().filter((fault) => !before.includes(withoutNames(fault))));
    if (this.outage && quorate.length > 0)
      this.harm.push(...this.site.losses.map((request) => `quorum was lost by ${request}`));
    return ok;
  }

  unannouncedFaults(): string[] {
    const warnedOfTie = this.transcript.some((line) => line.endsWith('[sbd-even-split]'));
    return [...this.harm, ...this.faults()].filter((fault) => !(warnedOfTie && fault.endsWith(TIE)));
  }

  /** Once the outage has ended. */
  private faults(): string[] {
    const isComplete = this.outage || this.site.shell.votes.loaded.size === this.members.length;
    return [...(isComplete ? [] : ['the running nodes are not the members']), ...this.faultsWith(this.storage.disks)];
  }

  /** While the outage lasts, or if a skipped node starts with its outdated corosync.conf. */
  private outageFaults(): string[] {
    if (!this.outage) return [];
    if (this.outage === 'disk')
      return this.faultsWith(this.storage.working).flatMap((fault) =>
        fault.endsWith(NO_HEADER) ? [] : `without the disk: ${fault}`,
      );
    const { votes, node, saved } = this.site.shell;
    const sides = new Set(this.site.withQuorum().map((name) => votes.cutOff.has(node(name))));
    const nodes = this.site.all.filter(votes.fileOf).map((each) => this.restarted(each, votes.fileOf(each)));
    const running = nodes.map((each) => this.running(node(each.name)) ?? each);
    const isAbsent = (name: string): boolean =>
      votes.cutOff.has(node(name)) || (Boolean(node(name).down) && !votes.silent.has(node(name)));
    const { disks } = this.storage;
    const faults = faultsOf({ nodes, disks, cib: saved() });
    const farFencing = (all: readonly ModelNode[]): string[] => {
      const targets = all.filter(({ name }) => !isAbsent(name));
      return isCut(this.outage) && sides.has(true)
        ? earlyFencing({ nodes: all, disks, cib: this.farCib }, targets)
        : [];
    };
    const silent = [...votes.silent].filter((each) => votes.loaded.has(each));
    const peers = running.filter(({ name }) => votes.loaded.has(node(name)));
    const isBehind = silent.some((each) =>
      peers.some(({ loaded }) => !haveSameVotes(loaded, votes.loaded.get(each) ?? '')),
    );
    return [
      ...(sides.size > 1 ? ['both sides of the present split have quorum'] : []),
      ...(isBehind ? ['a member runs with other votes than its peers'] : []),
      ...faults.flatMap((fault) => (fault.includes('both sides') ? `with an outdated file: ${fault}` : [])),
      ...[running, nodes].flatMap((all) => divergenceFaults(all, isAbsent, votes.loaded.size === 0)),
      ...[running, nodes].flatMap(farFencing).map((fault) => `with the far side's CIB: ${fault}`),
    ];
  }

  private running(node: FakeNode): ModelNode | undefined {
    const { loaded, started } = this.site.shell.votes;
    const text = loaded.get(node);
    return text === undefined
      ? undefined
      : { name: node.name, started: started.get(node) ?? '', loaded: text, sbd: this.daemons.get(node) };
  }

  /** Of all members as they run or would start, and as they would run after a power failure. */
  private faultsWith(storage: SharedDisks['disks']): string[] {
    const { votes, node, saved } = this.site.shell;
    const { configuration } = this;
    const members = this.members.map(node);
    const restarted = (each: FakeNode): ModelNode =>
      this.restarted(each, each.down ? configuration : votes.fileOf(each));
    const running = (each: FakeNode): ModelNode =>
      (each.down && votes.loaded.get(each) !== configuration ? undefined : this.running(each)) ?? restarted(each);
    const judge = (nodes: readonly ModelNode[]): string[] => {
      const disks = structuredClone(storage);
      for (const { sbd } of nodes) if (sbd) for (const path of sbd.disks) disks.get(path)?.slots.add(sbd.slot);
      return faultsOf({ nodes, disks, cib: saved() });
    };
    return [
      ...judge(members.map(running)),
      ...judge(members.map(restarted)).map((fault) => `after a restart: ${fault}`),
    ];
  }

  private restarted(node: FakeNode, file = ''): ModelNode {
    return { name: node.name, started: file, loaded: file, sbd: this.nextSbd(node) };
  }

  private nextSbd({ name, files, services }: FakeNode, disks = this.storage.disks): SbdDaemon | undefined {
    return services.get('sbd')?.enabled ? startSbd(name, String(files.get(SBD_FILE)), disks) : undefined;
  }

  private followDaemons(): void {
    const { working, disks } = this.storage;
    this.site.shell.votes.update();
    for (const node of this.site.all) {
      // Without any disk, sbd starts only once the failed one is back.
      const start = () =>
        this.nextSbd(node, this.nextSbd(node)?.disks.some((path) => working.has(path)) ? working : disks);
      const sbd = node.services.get('sbd')?.active ? (this.daemons.get(node) ?? start()) : undefined;
      if (!sbd) this.daemons.delete(node);
      else this.daemons.set(node, sbd);
      if (sbd) for (const path of sbd.disks) working.get(path)?.slots.add(sbd.slot);
    }
  }

  /** A stopped node keeps the CIB that it last had. */
  private storeCib(): void {
    const { conf, saved } = this.site.shell;
    for (const { files } of this.site.all.filter(hasCib)) files.set(STORED_CIB, Buffer.from(saved()));
    if (this.cibError) return;
    const directory = join(dirname(conf), 'stored-cib');
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'cib.xml'), saved());
  }

  /** The controller keeps the CIB's nodes in step with Corosync's. */
  private listNodes(): void {
    const { file, saved } = this.site.shell;
    const nodes = this.members.map((name) => `<node id="${idOf(name)}" uname="${name}"/>`);
    writeFileSync(file, saved().replace(/<nodes\/>|<nodes>.*<\/nodes>/s, `<nodes>${nodes.join('')}</nodes>`));
  }
}
