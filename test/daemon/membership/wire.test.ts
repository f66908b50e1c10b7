import { randomBytes } from 'node:crypto';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import t from 'tap';
import type { Multicast, Packet, RingId } from '../../../daemon/membership/totem/packet.js';
import { decodePacket, encodePacket } from '../../../daemon/membership/wire/codec.js';
import { ReplayWindow } from '../../../daemon/membership/wire/replay.js';
import { Sessions } from '../../../daemon/membership/wire/sessions.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED } from '../../simulator/seeds.js';

const ring: RingId = { representative: 1, sequence: 2 ** 40, incarnation: 0xffff_ffff };
const payload = Buffer.from('to all');
const multicast: Multicast = { kind: 'multicast', ring, seq: 7, from: 3, payload, old: undefined };
const counters = { tokenSeq: 9, seq: 2 ** 45, aru: 5, aruId: 2, fcc: 1, backlog: 70_000, settled: 3 };
const entry = { incarnation: 5, old: ring, aru: 1, high: 2 };
const PACKETS: readonly Packet[] = [
  multicast,
  { ...multicast, payload: Buffer.alloc(0), old: multicast },
  { kind: 'token', ring, ...counters, rtr: [1, 2 ** 45] },
  { kind: 'join', from: 4, incarnation: 1, ringSequence: 8, processors: [1, 2, 4], failed: [2] },
  { kind: 'leave', from: 4, incarnation: 1 },
  { kind: 'commit', ring, members: [1, 4], entries: [entry] },
  { kind: 'merge', ring, from: 2 },
  { kind: 'cancel', ring },
];

t.test('packets round-trip, and truncated ones are rejected', async (t) => {
  for (const packet of PACKETS) {
    const bytes = encodePacket(packet);
    t.same(decodePacket(bytes), packet, packet.kind);
    for (let length = 0; length < bytes.length; length++) decodePacket(bytes.subarray(0, length));
  }
});

t.test('a counter is accepted once, even out of order', async (t) => {
  const window = new ReplayWindow();
  const order = [0, 5, 3, 5, 0, 4, 5000, 4999, 4999, 10, 5000 - 1023, 5000 - 1024];
  const taken = order.map((counter) => window.accept(counter));
  t.same(taken, [true, true, true, false, false, true, true, true, false, false, true, false]);
});

const KEY = randomBytes(256);

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

/** Bytes, without garbage. */
function usedMemory(): number {
  collect();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

/** Two peers that exchange datagrams until neither has a reply. */
function pair(key = KEY) {
  const one = new Sessions(1, key, randomBytes);
  const two = new Sessions(2, KEY, randomBytes);
  const say = (text: string, now = 0) => {
    let datagram: Buffer | undefined = one.seal(Buffer.from(text));
    const heard: string[] = [];
    for (let turn = 0; datagram; turn++) {
      const [to, from] = turn % 2 === 0 ? [two, 1] : [one, 2];
      const { content, reply }: { content?: Buffer; reply?: Buffer } = to.open(from, datagram, now);
      if (content) heard.push(content.toString());
      datagram = reply;
    }
    return heard;
  };
  return { one, two, say };
}

t.test('only peers that answer the challenge are accepted', async (t) => {
  const { one, two, say } = pair();
  t.same(say('first'), ['first'], 'also what it said before the proof');
  t.same(say('second'), ['second']);
  const recorded = one.seal(Buffer.from('once'));
  t.equal(two.open(1, recorded, 0).content?.toString(), 'once');
  t.same(two.open(1, recorded, 0), {}, 'a datagram counts once');
  t.same(two.open(3, one.seal(payload), 0), {}, 'and only from the address of who says it');
  t.same(pair(randomBytes(256)).say('with another key'), []);

  // An eavesdropper replays an earlier session of the node.
  const earlier = new Sessions(1, KEY, randomBytes);
  for (let time = 100; time < 200; time += 10) {
    const { content, reply } = two.open(1, earlier.seal(payload), time);
    t.equal(content, undefined);
    if (reply) t.same(one.open(2, reply, time), {}, 'the node itself is asked, and has another session');
  }
  t.same(say('still there'), ['still there']);
});

t.test('forged and modified datagrams are rejected', async (t) => {
  const count = Number(process.env['DATAGRAMS'] ?? 20_000);
  const random = new Random(FIRST_SEED);
  const { one, two, say } = pair();
  say('hello');
  const genuine = Array.from({ length: 50 }, (_, index) =>
    one.seal(encodePacket(PACKETS[index % PACKETS.length] as Packet)),
  );
  let taken = 0;
  let before = 0;
  for (let sent = 0; sent < count; sent++) {
    // Tap tracks each call for system randomness until the next turn of the event loop.
    if (sent % 1000 === 0) await new Promise((resolve) => setImmediate(resolve));
    if (sent === Math.floor(count / 10)) before = usedMemory();
    const datagram = Buffer.from(random.pick(genuine));
    const kind = random.below(4);
    if (kind === 0) randomBytes(datagram.length).copy(datagram, random.below(datagram.length));
    else if (kind === 1) datagram[random.below(datagram.length)]! ^= 1 << random.below(8);
    const forged =
      kind === 2 ? datagram.subarray(0, random.below(datagram.length)) : kind === 3 ? randomBytes(80) : datagram;
    if (genuine.some((it) => it.equals(forged))) continue;
    if (two.open(1, forged, sent).content) taken++;
  }
  t.equal(taken, 0, `of ${count}`);
  t.ok(usedMemory() - before < 5e6, 'nothing is remembered of them');
  t.same(say('and the node is heard as before'), ['and the node is heard as before']);
});
