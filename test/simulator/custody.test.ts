import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import { ACCEPT, AcceptanceStory } from './acceptance-story.js';
import { CustodyStory, Minorities, setting } from './custody-story.js';
import { Random } from './random.js';
import { FIRST_SEED as FIRST, simulationSeeds } from './seeds.js';

const SEEDS = simulationSeeds(40, 2);
const SUCCESS = { version: Object };

async function cluster(size = 2, properties: Record<string, string> = {}) {
  const nodes = new Minorities(new Random(1), size);
  await nodes.gather();
  const pairs = Object.entries(properties).map(
    ([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`,
  );
  const input = parseXml(`<cluster_property_set id="options">${pairs.join('')}</cluster_property_set>`);
  await nodes.answer(1, { operation: 'create', section: 'crm_config', input });
  return nodes;
}

async function split(properties: Record<string, string> = {}) {
  const nodes = await cluster(2, properties);
  nodes.membership.partition([1], [2]);
  await nodes.timeline.play(2000);
  return nodes;
}

t.test('no acknowledged change is lost, whichever partitions have quorum', async (t) => {
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const story = new CustodyStory(seed);
    try {
      await story.play();
    } catch (error) {
      t.fail(`SEED=${seed}: ${(error as Error).message}`, { told: story.told });
      return;
    }
  }
  t.pass(`seeds ${FIRST} to ${FIRST + SEEDS - 1}`);
});

t.test('an acceptance drops acknowledged changes only if it is the latest that a change has used', async (t) => {
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const story = new AcceptanceStory(seed);
    try {
      await story.play();
    } catch (error) {
      t.fail(`SEED=${seed}: ${(error as Error).message}`, { told: story.told });
      return;
    }
  }
  t.pass(`seeds ${FIRST} to ${FIRST + SEEDS - 1}`);
});

t.test('a change waits for the fencing, and the survivor wins', async (t) => {
  const nodes = await split();
  for (const name of ['a', 'b', 'c']) t.equal(await nodes.answer(2, setting(name)), undefined);
  const waiting = nodes.ask(1, setting('survivor'));
  await nodes.timeline.play(30_000);
  nodes.fence(1, 2);
  await nodes.gather();
  t.match(await waiting, SUCCESS);
  for (const text of await nodes.texts()) {
    t.match(text, 'set-survivor');
    t.notMatch(text, 'set-a"');
  }
});

t.test('the survivor wins even if it has changed nothing', async (t) => {
  const nodes = await split();
  await nodes.answer(2, setting('loser'));
  nodes.fence(1, 2);
  await nodes.timeline.play(2000);
  nodes.powerOff(1);
  await nodes.gather();
  for (const text of await nodes.texts()) t.notMatch(text, 'set-loser"');
});

t.test('without a fencing, the change takes effect and is answered with an error', async (t) => {
  const nodes = await split();
  t.match(await nodes.answer(1, setting('a'), 100_000), { code: 'cib_save', message: /until node2 is fenced/ });
  t.match(await nodes.answer(1, setting('b')), { code: 'cib_save' }, 'the next does not wait again');
  t.match(await nodes.answer(1, { operation: 'query' }), { text: /set-a.*set-b/s });
  const maintained = await split({ 'maintenance-mode': 'true' });
  t.match(await maintained.answer(1, setting('a'), 6000), { code: 'cib_save', message: /until node2 is fenced/ });
});

t.test('tickets, rollbacks and agents do not wait', async (t) => {
  const nodes = await split();
  const input = parseXml('<status><tickets><ticket_state id="a" granted="false"/></tickets></status>');
  const ticket = { operation: 'modify', section: 'status', input } as const;
  t.match(await nodes.answer(1, { ...setting('a'), options: { acceptsProvisional: true } }), SUCCESS);
  t.match(await nodes.answer(1, { ...setting('b'), origin: { user: 'root', client: 'rollback' } }), SUCCESS);
  t.match(await nodes.answer(1, ticket), SUCCESS);
  t.match(await nodes.answer(1, ticket), SUCCESS, 'also without effect');
  const xpath = '//node_state[@uname="node2"]//lrm_resource[@id="absent"]';
  t.match(await nodes.answer(1, { operation: 'delete', xpath }), SUCCESS, 'nor does the cleanup of an offline node');
});

t.test('a dry run neither waits nor claims an effect', async (t) => {
  const nodes = await split();
  await nodes.answer(1, setting('a'));
  t.match(await nodes.answer(1, { ...setting('b'), options: { dryRun: true } }), SUCCESS);
});

t.test('with fencing disabled, both sides acknowledge', async (t) => {
  const nodes = await split({ 'stonith-enabled': 'false' });
  for (const id of [1, 2]) t.match(await nodes.answer(id, setting(id)), SUCCESS);
});

t.test('the node that stopped last can go on alone, and the other only by force', async (t) => {
  const nodes = await cluster();
  void nodes.stop(2);
  await nodes.timeline.play(2000);
  nodes.powerOff(2);
  t.match(await nodes.answer(1, setting('a'), 3000), SUCCESS, 'after a clean stop');
  nodes.powerOff(1);
  nodes.start(1);
  await nodes.timeline.play(3000);
  t.match(await nodes.answer(1, setting('b')), SUCCESS, 'after a restart');
  nodes.powerOff(1);
  nodes.start(2);
  await nodes.timeline.play(3000);
  nodes.fence(2, 1);
  t.match(await nodes.answer(2, setting('c'), 6000), {
    code: 'cib_save',
    message: /until node1 returns.*crm cib accept/,
  });
  t.match(await nodes.answer(2, ACCEPT), SUCCESS);
  t.match(await nodes.answer(2, setting('d')), SUCCESS);
  await nodes.gather();
  for (const text of await nodes.texts()) t.match(text, 'set-d"', 'the accepted configuration wins');
});

t.test('a majority does not outvote the node that ran after it had stopped', async (t) => {
  const nodes = await cluster(3);
  for (const id of [2, 3]) void nodes.stop(id);
  await nodes.timeline.play(3000);
  t.match(await nodes.answer(1, setting('alone')), SUCCESS);
  nodes.powerOff(1);
  for (const id of [2, 3]) nodes.start(id);
  await nodes.timeline.play(3000);
  t.match(await nodes.answer(2, setting('later'), 6000), { code: 'cib_save' });
  await nodes.gather();
  for (const text of await nodes.texts()) t.match(text, 'set-alone');
});

t.test('a partition without quorum cannot overrule the one that has it', async (t) => {
  const nodes = new Minorities(new Random(1), 3, 'device');
  await nodes.gather();
  nodes.membership.partition([1, 2], [3]);
  await nodes.timeline.play(2000);
  t.match(await nodes.answer(1, setting('majority')), SUCCESS);
  const options = { overrulesAbsent: true, withoutQuorum: true };
  t.match(await nodes.answer(3, { operation: 'bump', options }), { code: 'no_quorum' });
  await nodes.gather();
  for (const text of await nodes.texts()) t.match(text, 'set-majority');
});

t.test('a confirmation waits for the fencing, since the survivor would roll the change back', async (t) => {
  const splitInTrial = async () => {
    const nodes = await cluster();
    await nodes.answer(1, { ...setting('trial'), confirmWithin: 60_000 });
    nodes.membership.partition([1], [2]);
    await nodes.timeline.play(2000);
    return nodes;
  };
  const nodes = await splitInTrial();
  t.equal(await nodes.answer(2, { operation: 'confirm' }), undefined);
  const waiting = nodes.ask(1, { operation: 'confirm' });
  nodes.fence(1, 2);
  await nodes.timeline.play(3000);
  t.match(await waiting, SUCCESS);
  const release = { operation: 'confirm', options: { acceptsProvisional: true } } as const;
  t.match(await (await splitInTrial()).answer(1, release), SUCCESS, 'that of a hold does not');
});
