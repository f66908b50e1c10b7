/** Style as a test: import direction, function length, and what only the runtime may touch. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';

const root = findRoot(dirname(fileURLToPath(import.meta.url)));
const FOLDERS = ['cib', 'daemon', 'tools', 'shell', 'completions', 'web'];
const MAX_FUNCTION_LINES = 70;

/**
 * The floors of the house, from the ground up. A file belongs to the longest name that fits, and
 * imports only from its own floor and those above it in this list.
 */
const FLOORS: readonly (readonly string[])[] = [
  ['cib'],
  ['cib/cluster'],
  ['lib/os'],
  // corosync.conf, which daemons read and tools write.
  ['lib/corosync'],
  ['daemon/protection'],
  // The files of a CIB directory, which tools read too.
  ['lib/store'],
  ['lib/ipc'],
  ['lib/clients'],
  ['lib/agents'],
  ['lib/scheduler'],
  ['lib/simulation'],
  // One daemon each: they never import each other.
  [
    ...['daemon/membership', 'daemon/cib', 'daemon/attributes', 'daemon/executor'],
    ...['daemon/fencer', 'daemon/controller', 'daemon/scheduler', 'daemon/launcher', 'lib/pcsd', 'daemon/director'],
  ],
  ['lib/command'],
  ['lib/protection'],
  ['lib/editing'],
  ['lib/hosts'],
  ['lib/setup'],
  ['lib/history'],
  ['tools'],
  ['shell'],
  ['completions'],
  ['web'],
  // What runs in the browser.
  ['web/page'],
];

/** Places that are the edge to the world; everything else gets clock and randomness handed in. */
const EDGES = ['lib/os/', 'lib/command/process.ts', 'shell/main.ts', 'shell/terminal/', 'lib/clients/', 'web/page/'];

interface Source {
  readonly path: string;
  readonly text: string;
}

function findRoot(from: string): string {
  for (let at = from; ; at = dirname(at)) {
    if (readdirSync(at).includes('ARCHITECTURE.md')) return at;
    if (at === dirname(at)) throw new Error('no root found');
  }
}

function sources(folder: string): Source[] {
  return readdirSync(join(root, folder), { recursive: true })
    .map(String)
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => ({
      path: `${folder}/${file.split(sep).join('/')}`,
      text: readFileSync(join(root, folder, file), 'utf8'),
    }));
}

const all = FOLDERS.flatMap(sources);
const pathsOf = (found: readonly Source[]): string[] => found.map(({ path }) => path);
const matching = (found: readonly Source[], pattern: RegExp): string[] =>
  pathsOf(found.filter(({ text }) => pattern.test(text)));

/** What a file imports by statements that a pattern finds: files by their paths from the root. */
const importedBy = ({ path, text }: Source, statements: RegExp): string[] =>
  [...text.matchAll(statements)].map(([, target]) =>
    relative(root, join(root, dirname(path), target as string))
      .split(sep)
      .join('/')
      .replace(/\.js$/, (_, at, file) => (existsSync(join(root, `${file.slice(0, at)}.tsx`)) ? '.tsx' : '.ts')),
  );

/** All imports: of types too, and those that wait until they are needed. */
const imports = (source: Source): string[] => importedBy(source, /(?:from|import\()\s*'(\.[^']+)'/g);

/** Imports that must be done before the file itself can run. */
const imperative = (source: Source): string[] =>
  importedBy(source, /^(?:import|export) (?!type )(?:[^;']*? from )?'(\.[^']+)'/gm);

interface Room {
  readonly name: string;
  readonly floor: number;
}

function roomOf(path: string): Room {
  const fitting = FLOORS.flatMap((names, floor) =>
    names.filter((name) => path.startsWith(`${name}/`)).map((name) => ({ name, floor })),
  );
  const [best] = fitting.sort((a, b) => b.name.length - a.name.length);
  if (!best) throw new Error(`${path} is in no room: give it a floor`);
  return best;
}

t.test('imports go one way', async (t) => {
  const wrong = all.flatMap((source) => {
    const room = roomOf(source.path);
    const upward = imports(source).filter((target) => {
      const to = roomOf(target);
      return to.floor >= room.floor && to.name !== room.name;
    });
    return upward.map((target) => `${source.path} imports ${target}`);
  });
  t.same(wrong, []);
});

t.test('no files need each other to run', async (t) => {
  const needs = new Map(all.map((source) => [source.path, imperative(source)]));
  t.same(circlesOf(needs), []);
});

/** Groups of files each of which can be reached from all others of the group (Tarjan's algorithm). */
function circlesOf(needs: ReadonlyMap<string, readonly string[]>): string[][] {
  const order = new Map<string, number>();
  const open: string[] = [];
  const circles: string[][] = [];
  const visit = (path: string): number => {
    order.set(path, order.size);
    let low = order.size - 1;
    open.push(path);
    for (const next of needs.get(path) ?? []) {
      if (!order.has(next)) low = Math.min(low, visit(next));
      else if (open.includes(next)) low = Math.min(low, order.get(next) as number);
    }
    if (low !== order.get(path)) return low;
    const group = open.splice(open.indexOf(path));
    if (group.length > 1) circles.push(group.sort());
    return low;
  };
  for (const path of needs.keys()) if (!order.has(path)) visit(path);
  return circles;
}

t.test('kinds of resources are told apart in one place', async (t) => {
  // Who has to know what a resource is, or is part of, asks there
  const answering = /\/kinds\/|^cib\/cluster\/model\/relations\.ts$/;
  // A grammar, too, has groups, which are no resources
  const others = all.filter(({ path }) => !answering.test(path) && !path.startsWith('cib/schema/'));
  t.same(matching(others, /\bkind [!=]== '(?:primitive|group|clone|bundle)'/), []);
});

t.test('no function is longer than a look', async (t) => {
  t.same(all.flatMap(longFunctions), []);
});

const CONTROL = /^\s*(?:\} )?(?:if|for|while|switch|catch|else|do|try|finally)\b/;
const OPENS_FUNCTION = /(?:=>|\)(?:: [^{]*)?|\bfunction\b.*) \{$/;

/** By the layout that the formatter gives: a body ends where a brace closes at the depth at which it was opened. */
function longFunctions({ path, text }: Source): string[] {
  const lines = text.split('\n');
  return lines.flatMap((line, opened) => {
    if (!OPENS_FUNCTION.test(line) || CONTROL.test(line)) return [];
    const depth = /^ */.exec(line)?.[0] ?? '';
    const length = lines.slice(opened).findIndex((each) => each.startsWith(`${depth}}`)) + 1;
    return length > MAX_FUNCTION_LINES ? [`${path}:${opened + 1} has ${length} lines`] : [];
  });
}

t.test('clock and randomness are handed in', async (t) => {
  const inside = all.filter(({ path }) => !EDGES.some((edge) => path.startsWith(edge)));
  t.same(matching(inside, /Date\.now\(|new Date\(\)|Math\.random\(|\bBun\./), []);
});

/** Used by tests only for the moment, and why. */
const AWAITED: Readonly<Record<string, string>> = {
  'lib/scheduler/reschedule.ts': 'for who holds a live CIB; measured by bench/scheduler.mjs',
};

t.test('no file is dead', async (t) => {
  // A test is no user: what only tests import is of no use to anyone
  const main = { path: 'main.ts', text: readFileSync(join(root, 'main.ts'), 'utf8') };
  const used = new Set([main, ...all].flatMap(imports)).add('completions/main.ts').add('web/page/main.tsx');
  const isAwaited = (path: string): boolean => Object.keys(AWAITED).some((begin) => path.startsWith(begin));
  t.same(pathsOf(all.filter(({ path }) => !path.endsWith('.d.ts') && !used.has(path) && !isAwaited(path))), []);
});

t.test('ARCHITECTURE.md names rooms that are there', async (t) => {
  const text = readFileSync(join(root, 'ARCHITECTURE.md'), 'utf8');
  const named = [...text.matchAll(/`((?:cib|daemon|tools|shell|test)\/[\w./-]+)`/g)].map(([, path]) => path as string);
  t.same(
    named.filter((path) => !existsSync(join(root, path))),
    [],
  );
});

t.test('nothing names a place of one machine', async (t) => {
  t.same(matching([...all, ...sources('test')], /['"`]\/(work|opt\/ref)\//), []);
});
