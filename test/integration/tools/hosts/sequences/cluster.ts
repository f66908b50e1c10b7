/** A random but sound cluster on five simulated hosts, and the model's view of it. */
import { writeFileSync } from 'node:fs';
import { cibWith, pairs } from '../../../../harness/cib.js';
import type { FakeNode } from '../../../../tools/hosts/fake.js';
import { SharedDisks } from '../../../../tools/hosts/sbd/disks.js';
import { FIVE_NAMES, SBD_FILE } from '../../../../tools/hosts/site.js';
import { PcsdSite } from '../pcsd-site.js';
import { faultsOf, type ModelNode, nodeList, type SbdDaemon, startSbd, TIE } from './model.js';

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
    resources: sbd + (hasPowerFencing ? device('fence_xvm', { port: '1' }) : ''),
  });
}

export class Cluster {
  readonly storage = new SharedDisks();
  readonly transcript: string[] = [];
  private readonly site: PcsdSite;
  private readonly daemons = new Map<FakeNode, SbdDaemon>();

  constructor(directory: string, start: Start) {
    const { votes, disks, watchdog } = start;
    const members = FIVE_NAMES.slice(start.isLocalMember ? 0 : 1).slice(0, votes.length);
    const layout = { members, hosts: FIVE_NAMES, text: configuration(members, start), hasSbd: true };
    this.site = new PcsdSite(directory, layout, { cib: cib(start), program: this.storage.program });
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
  }

  get members(): string[] {
    const { votes } = this.site.shell;
    return nodeList(this.site.all.map(votes.fileOf).find(Boolean) ?? '').map(({ name }) => name);
  }

  get hasQuorumDevice(): boolean {
    return this.site.all.some((node) => this.site.shell.votes.fileOf(node)?.includes('model: net'));
  }

  /** As configured on the local host. */
  get sbd(): SbdDaemon | undefined {
    return this.nextSbd(this.site.shell.node('host'));
  }

  get disks(): readonly string[] {
    return this.sbd?.disks ?? [];
  }

  /** @returns whether the command succeeded */
  async run(line: string): Promise<boolean> {
    const { ok, said } = line.startsWith('pcs ')
      ? await this.site.pcs(line.slice(4)).then(({ code, stderr }) => ({ ok: code === 0, said: stderr }))
      : await this.site.shell.step(line.slice(4));
    this.followDaemons();
    this.listNodes();
    const notes = said.split('\n').filter((each) => /^error|\]$/i.test(each));
    this.transcript.push(`${ok ? 'done' : 'refused'}: ${line}`, ...notes.map((each) => `    ${each}`));
    return ok;
  }

  /** A tie that resets all nodes is an outage of which the commands only warn. */
  unannouncedFaults(): string[] {
    const wasWarned = this.transcript.some((line) => line.endsWith('[sbd-even-split]'));
    return this.faults().filter((fault) => !(wasWarned && fault.endsWith(TIE)));
  }

  /** Of the cluster as it runs, and as it would run after a power failure. */
  private faults(): string[] {
    const { votes, node, saved } = this.site.shell;
    const members = this.members.map(node);
    const running = [...votes.loaded].map(
      ([each, loaded]): ModelNode => ({
        name: each.name,
        started: votes.started.get(each) ?? '',
        loaded,
        sbd: this.daemons.get(each),
      }),
    );
    const disks = structuredClone(this.storage.disks);
    const restarted = members.map((each): ModelNode => {
      const [file = '', sbd] = [votes.fileOf(each), this.nextSbd(each)];
      if (sbd) for (const path of sbd.disks) disks.get(path)?.slots.add(sbd.slot);
      return { name: each.name, started: file, loaded: file, sbd };
    });
    return [
      ...(running.length === members.length ? [] : ['the running nodes are not the members']),
      ...faultsOf({ nodes: running, disks: this.storage.disks, cib: saved() }),
      ...faultsOf({ nodes: restarted, disks, cib: saved() }).map((fault) => `after a restart: ${fault}`),
    ];
  }

  private nextSbd({ name, files, services }: FakeNode): SbdDaemon | undefined {
    return services.get('sbd')?.enabled ? startSbd(name, String(files.get(SBD_FILE)), this.storage.disks) : undefined;
  }

  private followDaemons(): void {
    this.site.shell.votes.update();
    for (const node of this.site.all) {
      const sbd = node.services.get('sbd')?.active ? (this.daemons.get(node) ?? this.nextSbd(node)) : undefined;
      if (!sbd) this.daemons.delete(node);
      else this.daemons.set(node, sbd);
      if (sbd) for (const path of sbd.disks) this.storage.disks.get(path)?.slots.add(sbd.slot);
    }
  }

  /** The controller keeps the CIB's nodes in step with Corosync's. */
  private listNodes(): void {
    const { file, saved } = this.site.shell;
    const nodes = this.members.map((name) => `<node id="${idOf(name)}" uname="${name}"/>`);
    writeFileSync(file, saved().replace(/<nodes\/>|<nodes>.*<\/nodes>/s, `<nodes>${nodes.join('')}</nodes>`));
  }
}
