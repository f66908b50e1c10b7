/** A replica of 0.8.0 can label a change with protocol 1, and then performs it differently. */

import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import { PROTOCOL_VERSIONS } from '../../../lib/os/versions.js';
import { Host } from '../../simulator/host.js';
import { FakeMembership } from '../../simulator/membership.js';
import { Random } from '../../simulator/random.js';
import { type SimulatedCib, startCib } from '../../simulator/replicated-cib.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { Timeline } from '../../simulator/timeline.js';
import { freshDisk } from './simulation.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));
/** Shorter than the interval of the regular audit. */
const PROMPT_MS = 1500;
const SETTLE_MS = 30_000;

const CURRENT = `"version":${PROTOCOL_VERSIONS.max}}`;

const rewritten = (data: Buffer, edit: (text: string) => string): Buffer => Buffer.from(edit(data.toString()));

/** Sends protocol 1, and compares no digests because of it. What it takes for `old`, the others take for `new`. */
function asPreviousRelease(membership: Membership): Membership {
  const read = (text: string) => text.replace('"version":1}', CURRENT);
  const write = (text: string) =>
    text.includes('"kind":"update"') ? text.replace(CURRENT, '"version":1}').replace('"old', '"new') : text;
  const join: Membership['join'] = async (name, listener) => {
    const group = await membership.join(name, {
      ...listener,
      received: (data, from) => listener.received(rewritten(data, read), from),
    });
    const send = (data: Buffer) => group.send(rewritten(data, write));
    return { backlog: 0, send, leave: () => group.leave() };
  };
  return Object.create(membership, { join: { value: join } });
}

async function boot(seed: number, previous: readonly number[]) {
  const timeline = new Timeline();
  const random = new Random(seed);
  const membership = new FakeMembership(timeline, random, NODES);
  const hosts = NODES.map(() => new Host(timeline));
  const starting = NODES.map(({ id }) => {
    membership.start(id, new Host(timeline));
    const connection = membership.connect(id, id, hosts[id - 1]!);
    const seen = previous.includes(id) ? asPreviousRelease(connection) : connection;
    return startCib(hosts[id - 1]!, random, freshDisk(), 'boot', seen, id, () => {});
  });
  await timeline.play(SETTLE_MS + PROMPT_MS);
  const cibs = await Promise.all(starting);
  const textOn = async (cib: SimulatedCib) => {
    const answer = await cib.ask({ operation: 'query', section: 'crm_config' });
    return answer instanceof CibError ? answer.message : answer.text;
  };
  return {
    timeline,
    hosts,
    texts: (ids = [1, 2, 3]) => Promise.all(ids.map((id) => textOn(cibs[id - 1]!))),
    /** @returns what the node holds when it acknowledges the change; undefined if it does not */
    async add(node: number, id: string) {
      const cib = cibs[node - 1]!;
      const input = parseXml(`<cluster_property_set id="${id}"/>`);
      const answer = await cib.ask({ operation: 'create', section: 'crm_config', input });
      return answer instanceof CibError ? undefined : textOn(cib);
    },
  };
}

for (const previous of [1, 3])
  t.test(`with 0.8.0 on node${previous}, no node acknowledges a result that the cluster then drops`, async (t) => {
    for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(10); seed++) {
      const { timeline, add, texts } = await boot(seed, [previous]);
      const first = add(previous, 'old');
      await timeline.play(new Random(seed).between(0, 30));
      const second = add(2, 'next');
      await timeline.play(PROMPT_MS);
      const [final = '', ...others] = await texts();
      t.same(others, [final, final], `seed ${seed}: the replicas are equal`);
      t.match(final, '"new"');
      const meaning = (text: string) => /"(?:old|new)"/.exec(text)?.[0];
      for (const seen of await Promise.all([first, second]))
        if (seen && meaning(seen)) t.equal(meaning(seen), meaning(final), `seed ${seed}`);
    }
  });

t.test('a change that all replicas perform alike is acknowledged at once', async (t) => {
  const { timeline, add } = await boot(1, [1]);
  const answers = [add(1, 'a'), add(2, 'b'), add(1, 'c')];
  await timeline.play(PROMPT_MS);
  for (const answer of answers) t.ok(await answer);
});

t.test('a replica that hangs delays acknowledgements only until it is excluded', async (t) => {
  const { timeline, hosts, add, texts } = await boot(1, [1]);
  hosts[2]?.freeze();
  void add(1, 'a');
  await timeline.play(SETTLE_MS);
  const answer = add(1, 'b');
  await timeline.play(PROMPT_MS);
  t.same(await texts([1, 2]), [await answer, await answer]);
});
