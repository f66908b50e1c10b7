import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { Element } from '../../../../../cib/xml/element.js';
import { bench, CONFIGURE } from '../../../../shell/harness.js';

/** Work is counted, not timed: every search, comparison and copy of a tree goes through these methods. */
let work = 0;
const { get, cloneShallow, elements } = Element.prototype;
Object.assign(Element.prototype, {
  get(this: Element, name: string) {
    work++;
    return get.call(this, name);
  },
  cloneShallow(this: Element) {
    work++;
    return cloneShallow.call(this);
  },
  elements(this: Element, name?: string) {
    work += this.children.length;
    return elements.call(this, name);
  },
});
t.teardown(() => {
  Object.assign(Element.prototype, { get, cloneShallow, elements });
});

type Lines = (ids: readonly string[]) => readonly string[];

const each =
  (line: (id: string, at: number) => string): Lines =>
  (ids) =>
    ids.map(line);
const one =
  (head: string, word: (id: string) => string = (id) => id, joint = ' '): Lines =>
  (ids) => [`${head} ${ids.map(word).join(joint)}`];
const all =
  (...parts: readonly Lines[]): Lines =>
  (ids) =>
    parts.flatMap((part) => part(ids));
const line =
  (text: string): Lines =>
  () => [text];

const PRIMITIVES = each((id) => `primitive ${id} Dummy params state=v op monitor interval=10s`);
const LOCATED = all(
  PRIMITIVES,
  each((id) => `location on-${id} ${id} 1: alpha`),
);
const GROUP = one('group g');
const ORDER = one('order o Mandatory:');
const RULE = one('location l web rule 1:', (id) => `${id} eq v`, ' or ');
const PARAMETERS = one('primitive p Dummy params', (id) => `${id}=v`);
const PROPERTIES = one('property mine:', (id) => `${id}=v`);
const DELETES = each((id) => `delete ${id}`);
const RENAMES = each((id) => `rename ${id} new-${id}`);
const FILTER = line("filter 'sed s/=v/=w/g'");

/** What is configured before, the commands whose work is counted, and the file that they read. */
const CASES: Readonly<Record<string, readonly [before: Lines, commands: Lines, file?: Lines]>> = {
  statements: [all(), LOCATED],
  'statements that fail': [LOCATED, all(LOCATED, line('rename web www'))],
  'load update': [all(), line('load update FILE'), LOCATED],
  'load replace': [LOCATED, line('load replace FILE'), all(PRIMITIVES, GROUP)],
  'load of monitors': [
    all(),
    line('load update FILE'),
    all(
      PRIMITIVES,
      each((id) => `monitor ${id} 20s`),
    ),
  ],
  'load of hidden values': [
    PARAMETERS,
    line('load update FILE'),
    one('primitive p Dummy params', (id) => `${id}=******`),
  ],
  apply: [all(LOCATED, PROPERTIES), line('apply FILE --plan'), all(PRIMITIVES, line('property mine: other=v'))],
  filter: [all(LOCATED, GROUP), FILTER],
  'filter of huge objects': [all(PRIMITIVES, ORDER, RULE, PARAMETERS, PROPERTIES), FILTER],
  deletes: [LOCATED, DELETES],
  'one delete': [LOCATED, one('delete')],
  'deletes from a group, a tag and a set': [all(PRIMITIVES, GROUP, one('tag t'), ORDER), DELETES],
  renames: [all(LOCATED, one('tag t'), ORDER), RENAMES],
  'set and monitor': [
    PRIMITIVES,
    all(
      each((id) => `set ${id}.state w`),
      each((id) => `monitor ${id} 20s`),
    ),
  ],
  modgroup: [
    all(PRIMITIVES, line('group g web')),
    all(
      each((id) => `modgroup g add ${id} before web`),
      each((id) => `modgroup g remove ${id}`),
    ),
  ],
  'a group that takes over constraints': [all(LOCATED, ORDER), GROUP],
  'many rules': [all(), one('location l web', (id) => `rule 1: ${id} eq v`)],
  'many properties': [
    all(),
    all(
      PROPERTIES,
      each((id) => `property mine: ${id}=w`),
    ),
  ],
  'many sets of properties': [each((id) => `property ${id}: a=v`), FILTER],
  'show of many': [PRIMITIVES, one('show')],
};

async function workOf(directory: string, [before, commands, file]: (typeof CASES)[string], size: number) {
  const ids = Array.from({ length: size }, (_, at) => `r${at}`);
  const { session, run, output } = bench(directory);
  session.stack.push(CONFIGURE);
  const path = join(directory, 'input.crm');
  writeFileSync(path, file?.(ids).join('\n') ?? '');
  if (!(await run('schema pacemaker-4.0', ...before(ids), 'commit force'))) throw new Error(output());
  work = 0;
  await run(...commands(ids).map((text) => text.replace('FILE', path)));
  return { work, acted: session.openWorkspace?.isChanged === true || /^(primitive|- \w+) /m.test(output()) };
}

t.test('the work of editing grows linearly with the configuration', async (t) => {
  const directory = t.testdir();
  for (const [name, each] of Object.entries(CASES)) {
    const small = await workOf(directory, each, 10);
    const medium = await workOf(directory, each, 20);
    const large = await workOf(directory, each, 40);
    t.ok(large.acted || name === 'load of hidden values', `${name}: has its effect`);
    // The growth doubles with the size if work is linear, and quadruples if it is quadratic.
    const ratio = (large.work - medium.work) / (medium.work - small.work);
    t.ok(ratio > 1.9 && ratio < 2.1, `${name}: growth by ${ratio.toFixed(2)}`);
  }
});
