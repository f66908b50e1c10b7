/** A model of Corosync's votequorum for fake nodes. It is the tests' oracle, so it uses no code of the product. */
import type { FakeNode, Program } from './fake.js';

const numberIn = (text: string, key: string): number | undefined => {
  const found = text.match(new RegExp(`\\s${key}: (\\d+)`));
  return found ? Number(found[1]) : undefined;
};
const entriesOf = (text: string): string[] => text.match(/\snode \{[^}]*/g) ?? [];
const entryOf = (text: string, name: string): string | undefined =>
  entriesOf(text).find((entry) => entry.includes(`name: ${name}\n`));
const listedVotes = (text: string): number =>
  entriesOf(text).reduce((sum, entry) => sum + (numberIn(entry, 'quorum_votes') ?? 1), 0);
const runs = (node: FakeNode, service: string): boolean => !node.down && node.services.get(service)?.active === true;

export class Votequorum {
  /** The file that each running Corosync has read. */
  readonly loaded = new Map<FakeNode, string>();
  /** The file that it started with. */
  readonly started = new Map<FakeNode, string>();
  serverAnswers = true;

  constructor(
    private readonly nodes: () => readonly FakeNode[],
    readonly fileOf: (node: FakeNode) => string | undefined,
  ) {}

  /** Follows the starts and stops since the last call. */
  update(): void {
    for (const node of this.nodes()) {
      const text = runs(node, 'corosync') ? (this.loaded.get(node) ?? this.fileOf(node)) : undefined;
      if (text !== undefined && !this.loaded.has(node)) this.started.set(node, text);
      if (text === undefined) this.loaded.delete(node);
      else this.loaded.set(node, text);
    }
  }

  /** Two nodes communicate if each has the other in its node list. */
  private peers(node: FakeNode): FakeNode[] {
    return [...this.loaded].flatMap(([peer, text]) =>
      entryOf(text, node.name) && entryOf(this.text(node), peer.name) ? peer : [],
    );
  }

  private text(node: FakeNode): string {
    return this.loaded.get(node) ?? '';
  }

  private own(node: FakeNode, key: string): number {
    return numberIn(entryOf(this.text(node), node.name) ?? '', key) ?? 1;
  }

  private casts(node: FakeNode): boolean {
    return this.serverAnswers && runs(node, 'corosync-qdevice') && this.text(node).includes('model: net');
  }

  private breaksTies(node: FakeNode): boolean {
    const isOn = (key: string): boolean => numberIn(this.started.get(node) ?? '', key) === 1;
    return isOn('auto_tie_breaker') && (listedVotes(this.text(node)) % 2 === 0 || isOn('wait_for_all'));
  }

  count(node: FakeNode): { expected: number; total: number; device: number; twoNode: boolean; quorate: boolean } {
    const own = this.text(node);
    const device = numberIn(own, 'votes') ?? (own.includes('model: net') ? entriesOf(own).length - 1 : 0);
    let [total, expected] = [0, 0];
    for (const peer of this.peers(node)) {
      total += this.own(peer, 'quorum_votes');
      const text = this.text(peer);
      expected = Math.max(expected, numberIn(text, 'expected_votes') ?? listedVotes(text), total + device);
    }
    if (this.casts(node)) total += device;
    const twoNode = numberIn(this.text(node), 'two_node') === 1;
    return { expected, total, device, twoNode, quorate: total >= (twoNode ? 1 : (expected + 2) >> 1) };
  }

  readonly program: Program = ([name, ...args], node) => {
    this.update();
    if (!this.loaded.has(node)) return undefined;
    if (name === 'corosync-quorumtool' && args.includes('-p')) return { stdout: this.status(node) };
    if (name === 'corosync-cmapctl') {
      const lines = entriesOf(this.text(node)).flatMap((entry, at) =>
        [...entry.matchAll(/(name|ring\d_addr): (.*)/g)].map(
          ([, key, value]) => `nodelist.node.${at}.${key} (str) = ${value}\n`,
        ),
      );
      return { stdout: lines.join('') };
    }
    if (name !== 'corosync-cfgtool' || args[0] !== '-R') return undefined;
    for (const peer of this.peers(node)) this.loaded.set(peer, this.fileOf(peer) ?? this.text(peer));
    return {};
  };

  private status(node: FakeNode): string {
    const { expected, device, twoNode, quorate } = this.count(node);
    const row = (peer: FakeNode): string =>
      `  ${this.own(peer, 'nodeid')}  ${this.own(peer, 'quorum_votes')}  ${this.casts(peer) ? 'A,V,NMW' : 'NR'} ${peer.name}`;
    return [
      `Node ID:          ${this.own(node, 'nodeid')}`,
      `Quorate:          ${quorate ? 'Yes' : 'No'}`,
      `Highest expected: ${expected}`,
      `Flags:            ${twoNode ? '2Node ' : ''}${this.breaksTies(node) ? 'AutoTieBreaker' : ''}`,
      ...this.peers(node).map(row),
      this.casts(node) ? `  0  ${device}  Qdevice` : `  0  0  Qdevice (votes ${device})`,
    ].join('\n');
  }
}
