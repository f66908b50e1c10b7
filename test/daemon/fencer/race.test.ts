/** Each side of a split of two nodes runs on its own here. The oracle is the time at which its agent starts. */
import t from 'tap';
import type { FencingRequest } from '../../../lib/clients/fencer/fencer.js';
import { Fencers, type Setup } from './fencers.js';

interface Side {
  readonly node: 1 | 2;
  readonly request?: Partial<FencingRequest>;
  /** The peer's fencer: lost, never seen, or still a member. */
  readonly peer?: 'lost' | 'unseen' | 'member';
  readonly hasTwoNode?: boolean;
}

const SPLIT_AT = 10;

/** @returns the seconds from the request to the agent's start */
async function waitOf(setup: Setup, { node, request, peer = 'lost', hasTwoNode = true }: Side): Promise<number> {
  const fencers = new Fencers();
  const other = 3 - node;
  fencers.hasTwoNode = hasTwoNode;
  for (const id of peer === 'unseen' ? [node] : [1, 2]) await fencers.start(id);
  fencers.configure({ devices: { a: {} }, ...setup });
  if (peer === 'lost') fencers.at(SPLIT_AT - 1, () => fencers.lose(other));
  fencers.at(SPLIT_AT, () => fencers.fence({ target: `n${other}`, ...request }, node));
  await fencers.host.timeline.play(300_000);
  t.match(fencers.events.at(-1), /success$/);
  return Number.parseInt(fencers.events.find((event) => /reboot/.test(event)) ?? '', 10) - SPLIT_AT;
}

const SERVES = { servesAlone: true };

const CASES: readonly (readonly [string, Setup, Side, number])[] = [
  ['the first node', {}, { node: 1 }, 0],
  ['the second node', {}, { node: 2 }, 15],
  ['the first node, if it has not seen its peer', {}, { node: 1, peer: 'unseen' }, 0],
  ['the first node, if only its peer serves', {}, { node: 1, request: SERVES }, 30],
  ['the second node, if only its peer serves', {}, { node: 2, request: SERVES }, 15],
  ['another step', { options: { 'fencing-race-delay': '1min' } }, { node: 1, request: SERVES }, 120],
  ['turned off', { options: { 'fencing-race-delay': '0' } }, { node: 2 }, 0],
  ['the target is a member', {}, { node: 2, peer: 'member' }, 0],
  ['three nodes', {}, { node: 2, hasTwoNode: false }, 0],
  ['a request without delays', {}, { node: 2, request: { delay: -1 } }, 0],
  ['a delay of the operator', { devices: { a: { pcmk_delay_base: 'n2:7' } } }, { node: 2 }, 0],
  ['a delay of 0', { devices: { a: { pcmk_delay_base: 'n1:0s', pcmk_delay_max: '0' } } }, { node: 2 }, 15],
  ['a delay for other nodes', { devices: { a: {}, b: { pcmk_host_list: 'n3', delay: '5' } } }, { node: 2 }, 15],
];

for (const [name, setup, side, seconds] of CASES)
  t.test(name, async (t) => t.equal(await waitOf(setup, side), seconds));

for (const priority of [0, 6, 15, 30, 60])
  t.test(`whatever each side sees, they wait differently (priority-fencing-delay=${priority})`, async (t) => {
    const setup = { options: { 'priority-fencing-delay': String(priority) } };
    const requests = [0, priority * 1000].flatMap((delay) => [{ delay }, { delay, ...SERVES }]);
    const waits = async (node: 1 | 2, ...peers: NonNullable<Side['peer']>[]): Promise<number[]> => {
      const found: number[] = [];
      for (const peer of peers)
        for (const request of requests) found.push(await waitOf(setup, { node, peer, request }));
      return found;
    };
    const common = (a: number[], b: number[]): number[] => a.filter((each) => b.includes(each));
    t.same(common(await waits(1, 'lost', 'unseen'), await waits(2, 'lost', 'unseen')), []);
  });
