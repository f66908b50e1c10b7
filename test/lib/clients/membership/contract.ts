/** Contract tests that every membership engine must pass. */
import t from 'tap';
import type { GroupMember, Membership } from '../../../../lib/clients/membership/membership.js';

/** A running cluster of nodes 1 to 3. */
export interface TestCluster {
  /** Connect a new client on a node. */
  connect(node: number): Promise<Membership>;
  /** Wait for a condition, or fail with its description. */
  until(what: string, holds: () => boolean): Promise<void>;
  /** Kill a node's engine without notifying its peers. */
  kill(node: number): Promise<void>;
  /** Start it again. */
  start(node: number): Promise<void>;
  /** Cut a node off from the others, or let it reach them again; undefined if this engine cannot be cut off here. */
  readonly cut: ((node: number, off: boolean) => Promise<void>) | undefined;
  close(): Promise<void>;
}

const GROUP = 'contract';
const nameOf = ({ node, pid }: GroupMember): string => `${node}:${pid}`;

/** A group member that records its events. */
class Recorder {
  /** `+nodes`, `-nodes` for changes and the text of messages, in order. */
  readonly story: string[] = [];
  members: readonly GroupMember[] = [];
  closed = false;

  private constructor(readonly membership: Membership) {
    membership.onClosed(() => {
      this.closed = true;
    });
  }

  send: (text: string) => void = () => {};
  leave: () => void = () => {};

  static async join(cluster: TestCluster, node: number): Promise<Recorder> {
    const recorder = new Recorder(await cluster.connect(node));
    const group = await recorder.membership.join(GROUP, {
      changed: (members, joined, left) => {
        recorder.members = members;
        for (const member of left) recorder.story.push(`-${member.node}`);
        for (const member of joined) recorder.story.push(`+${member.node}`);
      },
      received: (message, from) => recorder.story.push(`${from.node}:${message}`),
    });
    recorder.send = (text) => group.send(Buffer.from(text));
    recorder.leave = () => group.leave();
    return recorder;
  }

  get nodes(): string {
    return this.members
      .map(({ node }) => node)
      .sort()
      .join(' ');
  }

  lastChangeOf(node: number): string | undefined {
    return this.story.findLast((line) => line === `+${node}` || line === `-${node}`);
  }

  get messages(): string[] {
    return this.story.filter((line) => line.includes(':'));
  }
}

type Test = (t: Tap, cluster: TestCluster) => Promise<void>;
type Tap = typeof t;

async function joinAll(cluster: TestCluster, nodes: readonly number[] = [1, 2, 3]): Promise<Recorder[]> {
  const recorders: Recorder[] = [];
  for (const node of nodes) recorders.push(await Recorder.join(cluster, node));
  await cluster.until('all are in the group', () => recorders.every(({ members }) => members.length === nodes.length));
  return recorders;
}

const TESTS: Readonly<Record<string, Test>> = {
  async 'the first event of a process is its own join'(t, cluster) {
    const [first, second] = await joinAll(cluster, [1, 2]);
    t.equal(first?.story[0], '+1');
    t.equal(second?.story[0], '+2');
    t.same(first?.members.map(nameOf).sort(), second?.members.map(nameOf).sort(), 'both know the same processes');
  },

  async 'messages are totally ordered, and FIFO for each sender'(t, cluster) {
    const recorders = await joinAll(cluster);
    for (let index = 0; index < 200; index++) for (const { send } of recorders) send(String(index));
    await cluster.until('all messages are there', () => recorders.every(({ messages }) => messages.length === 600));
    for (const { messages } of recorders) t.same(messages, recorders[0]?.messages);
    for (const node of [1, 2, 3]) {
      const own = recorders[0]?.messages.filter((line) => line.startsWith(`${node}:`));
      t.same(
        own,
        Array.from({ length: 200 }, (_, index) => `${node}:${index}`),
        `node ${node} in order`,
      );
    }
  },

  async 'messages of any size'(t, cluster) {
    const [first, second] = await joinAll(cluster, [1, 2]);
    const large = 'x'.repeat(3_000_000);
    for (const text of ['', large, 'end']) first?.send(text);
    await cluster.until('the last is there', () => second?.messages.at(-1) === '1:end');
    t.same(
      second?.messages.map(({ length }) => length),
      [2, 2 + large.length, 5],
    );
  },

  async 'a process that leaves receives nothing more, and its peers are notified'(t, cluster) {
    const [first, second] = await joinAll(cluster, [1, 2]);
    second?.leave();
    await cluster.until('the other knows', () => first?.nodes === '1');
    first?.send('alone');
    await cluster.until('the message is there', () => first?.messages.length === 1);
    t.same(second?.messages, []);
    t.equal(first?.story.at(-2), '-2');
  },

  async 'survivors deliver the same messages before a node loss'(t, cluster) {
    const recorders = await joinAll(cluster);
    const [one, two] = recorders as [Recorder, Recorder, Recorder];
    let sent = 0;
    const sendSome = () => {
      for (const { send } of recorders) send(String(sent));
      sent++;
    };
    while (sent < 50) sendSome();
    await cluster.kill(3);
    while (sent < 100) sendSome();
    await cluster.until('both have lost it', () => one.nodes === '1 2' && two.nodes === '1 2');
    await cluster.until('own messages are there', () =>
      [one, two].every(({ messages }) => messages.filter((line) => !line.startsWith('3')).length === 200),
    );
    t.same(afterJoining(one), afterJoining(two));
    t.same(
      one.membership.view.members.map(({ id }) => id),
      [1, 2],
    );
    t.ok(one.membership.view.quorate, 'two of three are a majority');
    await cluster.start(3);
    await cluster.until('it is back', () => one.membership.view.members.length === 3);
  },

  async 'an isolated node loses quorum, and rejoins as a new member'(t, cluster) {
    if (!cluster.cut) return;
    const [one, two, three] = (await joinAll(cluster)) as [Recorder, Recorder, Recorder];
    await cluster.cut(3, true);
    await cluster.until('both sides know', () => one.nodes === '1 2' && two.nodes === '1 2' && three.nodes === '3');
    t.equal(three.membership.view.quorate, false);
    t.equal(one.membership.view.quorate, true);
    three.send('minority');
    one.send('majority');
    await cluster.until('each side hears itself', () => three.messages.length === 1 && two.messages.length === 1);
    t.same([three.messages, two.messages], [['3:minority'], ['1:majority']]);
    await cluster.cut(3, false);
    await cluster.until('they are together', () => [one, two, three].every(({ nodes }) => nodes === '1 2 3'));
    // Links come back one by one, so a ring without one of the other two may form on the way.
    t.same([three.lastChangeOf(1), three.lastChangeOf(2), one.lastChangeOf(3)], ['+1', '+2', '+3']);
    t.same(one.membership.view.members, three.membership.view.members);
  },

  async 'clients are notified when the engine exits'(t, cluster) {
    const [one] = await joinAll(cluster, [1]);
    await cluster.kill(1);
    await cluster.until('it is closed', () => one?.closed === true);
    t.pass();
    await cluster.start(1);
  },

  async 'the configuration can be queried'(t, cluster) {
    const membership = await cluster.connect(2);
    t.same(
      (await membership.nodes()).map(({ id }) => id),
      [1, 2, 3],
    );
    t.same(membership.self.id, 2);
    t.type(await membership.value('totem.cluster_name'), 'string');
    t.equal(await membership.value('no.such.key'), undefined);
  },
};

/** The events since all three joined. Earlier ones differ by member. */
const afterJoining = ({ story }: Recorder): string[] => story.slice(story.findIndex((line) => line.includes(':')));

/** Nodes that can also hang: from SIGSTOP to SIGCONT. */
export interface ProcessCluster extends TestCluster {
  freeze(node: number, isFrozen: boolean): Promise<void>;
}

/** Five nodes lose three members in three ways, and merge again. */
export function testLosses(name: string, start: () => Promise<ProcessCluster>): void {
  t.test(
    `${name}: five nodes lose members to a crash, a stop and a cut, and merge again`,
    { timeout: TIMEOUT },
    async (t) => {
      const cluster = await start();
      const memberships = new Map<number, Membership>();
      // A client can block on a frozen node, and all clients share this process.
      for (const node of [1, 2]) memberships.set(node, await cluster.connect(node));
      const isKnown = (members: string, quorate: boolean) =>
        [...memberships.values()].every(
          ({ view }) => view.members.map(({ id }) => id).join(' ') === members && view.quorate === quorate,
        );
      try {
        const { cut } = cluster;
        await cluster.kill(5);
        await cluster.freeze(4, true);
        await cut?.(3, true);
        await cluster.until('three are lost', () => isKnown(cut ? '1 2' : '1 2 3', !cut));
        await cluster.start(5);
        await cluster.freeze(4, false);
        await cut?.(3, false);
        await cluster.until('all are together', () => isKnown('1 2 3 4 5', true));
        for (const node of [3, 4, 5]) memberships.set(node, await cluster.connect(node));
        const nodes = [...memberships.keys()];
        await cluster.until('all know it', () => isKnown('1 2 3 4 5', true));
        const recorders = await joinAll(cluster, nodes);
        for (const { send } of recorders) send('again');
        await cluster.until('all hear all', () => recorders.every(({ messages }) => messages.length === nodes.length));
        for (const { messages } of recorders) t.same(messages, recorders[0]?.messages);
      } finally {
        for (const membership of memberships.values()) membership.close();
        await cluster.close();
      }
    },
  );
}

/** Milliseconds for a test: real processes take long to start on a busy machine. */
const TIMEOUT = 300_000;

/**
 * Runs every test.
 * @param start gives a cluster of its own to each test, or the same to all
 */
export function testContract(name: string, start: () => Promise<TestCluster>): void {
  for (const [promise, test] of Object.entries(TESTS)) {
    t.test(`${name}: ${promise}`, { timeout: TIMEOUT }, async (t) => {
      const cluster = await start();
      const opened: Membership[] = [];
      const connect = async (node: number) => {
        const membership = await cluster.connect(node);
        opened.push(membership);
        return membership;
      };
      try {
        await test(t as Tap, { ...cluster, connect });
      } finally {
        for (const membership of opened) membership.close();
        await cluster.close();
      }
    });
  }
}
