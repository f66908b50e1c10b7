/** The cost of edits, as the number of elements that they copy or read. */
import fc from 'fast-check';
import t from 'tap';
import { Element, equal } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { sideEffects } from '../../../../lib/editing/effects/effects.js';
import { differingObjects } from '../../../../lib/editing/objects/changes.js';
import { graft } from '../../../../lib/editing/workspace/graft.js';
import { Lookup } from '../../../../lib/editing/workspace/lookup.js';
import { revert } from '../../../../lib/editing/workspace/steps.js';
import { Workspace } from '../../../../lib/editing/workspace.js';
import { bench } from '../../../shell/harness.js';

const each = (count: number, text: (at: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => text(at));
const primitives = (count: number): string =>
  each(count, (at) => `<primitive id="r${at}" class="ocf" provider="metronome" type="Dummy"/>`).join('');
const cibText = (resources: string, constraints = ''): string =>
  `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/><resources>${resources}</resources><constraints>${constraints}</constraints></configuration><status/></cib>`;

async function callsOf(method: 'cloneShallow' | 'get', run: () => unknown): Promise<number> {
  const original = Element.prototype[method] as (this: Element, name: string) => unknown;
  let count = 0;
  function counting(this: Element, name: string): unknown {
    count++;
    return original.call(this, name);
  }
  Object.assign(Element.prototype, { [method]: counting });
  try {
    await run();
  } finally {
    Object.assign(Element.prototype, { [method]: original });
  }
  return count;
}

t.test('edits of ten resources do not copy the configuration ten times', async (t) => {
  const scripts = [
    (count: number) => ['configure', ...each(count, (at) => `copy r${at} c${at}`)],
    (count: number) => [`resource stop ${each(count, (at) => `r${at}`).join(' ')}`],
  ];
  const copiedBy = (lines: readonly string[]): Promise<number> => {
    const { run } = bench(t.testdir(), { cib: cibText(primitives(500)) });
    return callsOf('cloneShallow', async () => t.ok(await run(...lines)));
  };
  for (const script of scripts) t.ok((await copiedBy(script(10))) < 2 * (await copiedBy(script(1))));
});

t.test('undo keeps no tree for each edit of a copy', async (t) => {
  const workspace = new Workspace(parseXml(cibText(primitives(5))));
  const describe = (id: string): void =>
    workspace.edit((editor) => {
      editor.findResource(id)?.element.set('description', 'edited');
      return [id];
    });
  const trees = new Set<Element>();
  const states = [serialize(workspace.cib)];
  for (const at of [0, 1, 2]) {
    workspace.editInPlace((editor) => {
      editor.insert(editor.section('resources'), new Element('primitive', { id: `new${at}` }));
      return [`new${at}`];
    });
    describe(`r${at}`);
    describe(`new${at}`);
    workspace.checkpoint(`step ${at}`);
    describe('r4');
    workspace.discard();
    t.notOk(workspace.findResource('r4')?.element.has('description'));
    t.ok(workspace.findResource(`new${at}`)?.element.has('description'));
    states.push(serialize(workspace.cib));
    trees.add(workspace.cib);
  }
  for (const state of states.toReversed()) {
    t.equal(serialize(workspace.cib), state);
    workspace.undo();
    trees.add(workspace.cib);
  }
  for (const state of states) {
    t.equal(serialize(workspace.cib), state);
    workspace.redo();
  }
  t.equal(trees.size, 1);
});

t.test('a graft makes any tree equal to another, and can be reverted', async (t) => {
  const attributes = fc.constantFrom('', ' id="a"', ' id="b"', ' id="c"', ' id="a" x="1"', ' x="1" id="a"');
  const trees = (depth: number): fc.Arbitrary<string> =>
    fc
      .tuple(attributes, fc.array(depth === 0 ? fc.constantFrom('<!--x-->', '<!--y-->', '<f/>') : trees(depth - 1)))
      .map(([own, children]) => `<e${own}>${children.slice(0, 5).join('')}</e>`);
  const law = fc.property(trees(1), trees(1), (from, to) => {
    const lookup = new Lookup(parseXml(from));
    const steps = graft(lookup, parseXml(to));
    const isGrafted = equal(lookup.cib, parseXml(to), true);
    revert(lookup, steps);
    return isGrafted && equal(lookup.cib, parseXml(from), true);
  });
  t.doesNotThrow(() => fc.assert(law, { numRuns: 500 }));
  const lookup = new Lookup(parseXml(cibText(primitives(100))));
  const moved = lookup.cib.clone();
  const resources = moved.child('configuration')?.child('resources') as Element;
  resources.append(resources.children.shift() as Element);
  t.equal(graft(lookup, moved).length, 2);
});

t.test("the side effects of a new group are linear in its members' constraints", async (t) => {
  const editsAt = (count: number, score: string) => {
    const locations = (resource: (at: number) => string): string =>
      each(count, (at) => `<rsc_location id="l${at}" rsc="${resource(at)}" node="n" score="${score}"/>`).join('');
    const base = parseXml(
      cibText(
        primitives(count),
        locations((at) => `r${at}`),
      ),
    );
    const cib = parseXml(
      cibText(
        `<group id="g">${primitives(count)}</group>`,
        locations(() => 'g'),
      ),
    );
    const changes = differingObjects(base, cib);
    return () => sideEffects({ base, cib }, changes, new Set(['g']));
  };
  for (const score of ['1', '-INFINITY'])
    t.ok((await callsOf('get', editsAt(200, score))) < 11 * (await callsOf('get', editsAt(20, score))), score);
  const { effects } = editsAt(200, '-INFINITY')();
  t.equal(effects.length, 200, 'a ban is one effect');
  t.same(
    effects.map(({ subjects }) => subjects().length),
    effects.map(() => 199),
  );
});
