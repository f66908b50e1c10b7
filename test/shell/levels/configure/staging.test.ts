import assert from 'node:assert/strict';
import t from 'tap';
import { serialize } from '../../../../cib/xml/serialize.js';
import { Configuration } from '../../../../lib/editing/workspace/configuration.js';
import { fc } from '../../../harness/property.js';
import { scaled } from '../../../harness/scale.js';
import { bench, CONFIGURE } from '../../harness.js';

const PRIMITIVES = ['vip', 'web', 'a', 'b'];
const CONTAINERS = ['g', 'h'];
const OTHERS = ['c1', 'c2', 't', 'r', 'vip-on-alpha', 'web-with-vip'];
const IDS = [...PRIMITIVES, ...CONTAINERS, ...OTHERS];

const primitive = fc.constantFrom(...PRIMITIVES);
const container = fc.constantFrom(...CONTAINERS);
const resource = fc.constantFrom(...PRIMITIVES, ...CONTAINERS);
const constraint = fc.constantFrom('c1', 'c2');
const number = fc.constantFrom('1', '2');

/** A command with a drawn word in each gap. */
const drawn = (texts: TemplateStringsArray, ...gaps: fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
  fc.tuple(...gaps).map((words) => String.raw(texts, ...words));

const COMMAND = fc.oneof(
  drawn`primitive ${primitive} Dummy params ip=${number}`,
  drawn`group ${container} ${primitive} ${primitive}`,
  drawn`clone ${container} ${resource}`,
  drawn`order ${constraint} Mandatory: ${resource} ${resource} ${resource}`,
  drawn`location ${constraint} ${resource} -inf: alpha`,
  drawn`tag t ${resource} ${resource}`,
  drawn`role r read ref:${resource}`,
  drawn`fencing_topology ${primitive},${primitive}`,
  drawn`property batch-limit=${number}`,
  drawn`node 1: alpha attributes rack=${number}`,
  drawn`delete ${fc.constantFrom(...IDS)}`,
  drawn`rename ${resource} ${resource}`,
  drawn`modgroup ${container} ${fc.constantFrom('add', 'remove')} ${primitive}`,
  drawn`monitor ${primitive} ${number}0s`,
  drawn`set ${primitive}.ip ${number}`,
  drawn`xpath set //op timeout=${number}0s`,
  { arbitrary: fc.constantFrom('undo', 'undo', 'redo'), weight: 5 },
);

/** Everything that the indexes answer. */
const lookups = (configuration: Configuration) => ({
  objects: configuration.objects.map(({ kind, id }) => `${kind.name} ${id}`),
  ids: IDS.flatMap((id) => [id, `${id}-instance_attributes`]).filter((id) => configuration.ids.has(id)),
  found: IDS.map((id) => configuration.find(id)).map((object) => object && serialize(object.element)),
  referrers: IDS.map((id) => configuration.referrersOf(id).map((element) => serialize(element))),
});

t.test('staged commands fail atomically, are undone exactly, and keep the indexes current', async (t) => {
  const directory = t.testdir();
  const property = fc.asyncProperty(fc.array(COMMAND, { minLength: 60, maxLength: 60 }), async (commands) => {
    const { session, run } = bench(directory);
    session.stack.push(CONFIGURE);
    const workspace = await session.workspace();
    const stateOf = () => `${[...workspace.changed].sort()} ${serialize(workspace.cib)}`;
    const base = serialize(workspace.base);
    const states = [stateOf()];
    let at = 0;
    for (const command of commands) {
      const ok = await run(command);
      if (ok && command === 'undo') at--;
      else if (ok && command === 'redo') at++;
      else if (ok && stateOf() !== states[at]) states.splice(++at, states.length, stateOf());
      assert.equal(stateOf(), states[at], command);
      assert.equal(workspace.isChanged, serialize(workspace.cib) !== base, command);
      assert.deepEqual(lookups(workspace), lookups(new Configuration(workspace.cib)), command);
    }
    assert.equal(serialize(workspace.base), base);
  });
  await t.resolves(fc.assert(property, { numRuns: scaled(25) }));
});

t.test('a rename keeps every member of a set, also one that is named twice', async (t) => {
  const { session, run, output } = bench(t.testdir());
  session.stack.push(CONFIGURE);
  t.ok(await run('order o Mandatory: vip:promote web:start vip:start', 'rename web www', 'rename vip ip', 'show o'));
  t.match(output(), 'order o Mandatory: ip:promote www:start ip:start\n');
});
