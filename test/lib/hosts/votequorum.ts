/** A model of Corosync's votequorum for fake nodes. It is the tests' oracle, so it uses no code of the product. */
import type { FakeNode, Program } from './fake.js';

/** Votes are counted around every request to a host, from the same few texts. */
function cached<Value>(read: (text: string) => Value): (text: string) => Value {
  const values = new Map<string, Value>();
  return (text) => {
    if (!values.has(text)) values.set(text, read(text));
    return values.get(text) as Value;
  };
}

const numbersIn = cached((text) =>
  cached((key) => {
    const found = text.match(new RegExp(`\\s${key}: (\\d+)`));
    return found ? Number(found[1]) : undefined;
  }),
);
const numberIn = (text: string, key: string): number | undefined => numbersIn(text)(key);
const entriesOf = cached((text): readonly string[] => text.match(/\snode \{[^}]*/g) ?? []);
const entryOf = (text: string, name: string): string | undefined =>
  entriesOf(text).find((entry) => entry.includes(`name: ${name}\n`));
const listedVotes = (text: string): number =>
  entriesOf(text).reduce((sum, entry) => sum + (numberIn(entry, 'quorum_votes') ?? 1), 0);

export class Votequorum {
  /** The file that each running Corosync has read. */
  readonly loaded = new Map<FakeNode, string>();
  /** The file that it started with. */
  readonly started = new Map<FakeNode, string>();
  /** The far side of a split. Such a node keeps running while it is `down` for the local host. */
  readonly cutOff = new Set<FakeNode>();
  /** Members that keep running while they are `down` for the local host. */
  readonly silent = new Set<FakeNode>();
  serverAnswers = true;
  /** Which side had more of qnetd's clients, while both have some. */
  private isFarSideActive: boolean | undefined;

  constructor(
    private readonly nodes: () => readonly FakeNode[],
    readonly fileOf: (node: FakeNode) => string | undefined,
  ) {}

  /** Follows the starts and stops since the last call. */
  update(): void {
    for (const node of this.nodes()) {
      const text = this.runs(node, 'corosync') ? (this.loaded.get(node) ?? this.fileOf(node)) : undefined;
      if (text !== undefined && !this.loaded.has(node)) this.started.set(node, text);
      if (text === undefined) this.loaded.delete(node);
      else this.loaded.set(node, text);
    }
  }

  private runs(node: FakeNode, service: string): boolean {
    return (
      (!node.down || this.cutOff.has(node) || this.silent.has(node)) && node.services.get(service)?.active === true
    );
  }

  private isSameSide(a: FakeNode, b: FakeNode): boolean {
    return this.cutOff.has(a) === this.cutOff.has(b);
  }

  /** Two nodes communicate if each has the other in its node list. */
  private peers(node: FakeNode): FakeNode[] {
    return [...this.loaded].flatMap(([peer, text]) =>
      this.isSameSide(node, peer) && entryOf(text, node.name) && entryOf(this.text(node), peer.name) ? peer : [],
    );
  }

  private text(node: FakeNode): string {
    return this.loaded.get(node) ?? '';
  }

  private own(node: FakeNode, key: string): number {
    return numberIn(entryOf(this.text(node), node.name) ?? '', key) ?? 1;
  }

  /** qnetd votes for the side with more clients. In a tie it keeps the active side, or else takes the first client's. */
  private casts(node: FakeNode): boolean {
    const clients = this.nodes().filter(
      (each) => this.runs(each, 'corosync-qdevice') && this.text(each).includes('model: net'),
    );
    const side = clients.filter((each) => this.isSameSide(node, each));
    const far = clients.filter((each) => this.cutOff.has(each)).length;
    if (far === 0 || far === clients.length) this.isFarSideActive = undefined;
    else if (2 * far !== clients.length) this.isFarSideActive = 2 * far > clients.length;
    const winsTie = this.cutOff.has(node) === (this.isFarSideActive ?? this.cutOff.has(clients[0] as FakeNode));
    const wins = 2 * side.length + Number(winsTie) > clients.length;
    return this.serverAnswers && clients.includes(node) && wins;
  }

  private breaksTies(node: FakeNode): boolean {
    const isOn = (key: string): boolean => numberIn(this.started.get(node) ?? '', key) === 1;
    return isOn('auto_tie_breaker') && (listedVotes(this.text(node)) % 2 === 0 || isOn('wait_for_all'));
  }

  count(node: FakeNode): { expected: number; total: number; device: number; twoNode: boolean; quorate: boolean } {
    const own = this.text(node);
    const device = numberIn(own, 'votes') ?? (own.includes('model: net') ? entriesOf(own).length - 1 : 0);
    let total = 0;
    let expected = 0;
    for (const peer of this.peers(node)) {
      total += this.own(peer, 'quorum_votes');
      const text = this.text(peer);
      const listed = listedVotes(text) + (numberIn(text, 'votes') === undefined ? device : 0);
      expected = Math.max(expected, numberIn(text, 'expected_votes') ?? listed, total + device);
    }
    if (this.casts(node)) total += device;
    const twoNode = numberIn(this.text(node), 'two_node') === 1;
    const lowest = Math.min(...entriesOf(own).map((entry) => numberIn(entry, 'nodeid') ?? 1));
    const winsTie =
      2 * total === expected &&
      this.breaksTies(node) &&
      this.peers(node).some((peer) => this.own(peer, 'nodeid') === lowest);
    return { expected, total, device, twoNode, quorate: winsTie || total >= (twoNode ? 1 : (expected + 2) >> 1) };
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
