/** The rules of CONTRIBUTING.md for imports, settings, function length, the clock and dead files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { RAW_READS, STORED_TEXT } from './stored-text.js';

const root = findRoot(dirname(fileURLToPath(import.meta.url)));
const FOLDERS = ['cib', 'lib', 'daemon', 'tools', 'shell', 'completions', 'web'];
const MAX_FUNCTION_LINES = 70;

/** A file imports only from its own layer and earlier ones. The last entry that matches a path is its layer. */
const LAYERS = ['cib/', 'cib/cluster/', 'lib/', 'daemon/', 'tools/', 'shell/', 'completions/', 'web/', 'web/page/'];

/** Besides main.ts, these start a daemon. */
const DAEMON_ENTRY_POINTS = ['tools/ldirectord.ts', 'tools/pacemakerd.ts', 'web/main.ts'];

/** The I/O modules. All others receive the clock and randomness as arguments. */
const IO_MODULES = [
  'lib/os/',
  'lib/command/process.ts',
  'shell/main.ts',
  'shell/terminal/',
  'lib/clients/',
  'web/page/',
];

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

function sources(folder: string, extension = /\.tsx?$/): Source[] {
  return readdirSync(join(root, folder), { recursive: true })
    .map(String)
    .filter((file) => extension.test(file))
    .map((file) => ({
      path: `${folder}/${file.split(sep).join('/')}`,
      text: readFileSync(join(root, folder, file), 'utf8'),
    }));
}

const all = FOLDERS.flatMap((folder) => sources(folder));
const pathsOf = (found: readonly Source[]): string[] => found.map(({ path }) => path);
const matching = (found: readonly Source[], pattern: RegExp): string[] =>
  pathsOf(found.filter(({ text }) => pattern.test(text)));

/** The targets of the import statements that match, as paths from the root. */
const importedBy = ({ path, text }: Source, statements: RegExp): string[] =>
  [...text.matchAll(statements)].map(([, target]) =>
    relative(root, join(root, dirname(path), target as string))
      .split(sep)
      .join('/')
      .replace(/\.js$/, (_, at, file) => (existsSync(join(root, `${file.slice(0, at)}.tsx`)) ? '.tsx' : '.ts')),
  );

/** All imports, including types and dynamic imports. */
const imports = (source: Source): string[] => importedBy(source, /(?:from|import\()\s*'(\.[^']+)'/g);

/** Static imports of values. */
const staticImports = (source: Source): string[] =>
  importedBy(source, /^(?:import|export) (?!type )(?:[^;']*? from )?'(\.[^']+)'/gm);

const edges = all.flatMap((source) => imports(source).map((to) => ({ from: source.path, to })));
const layerOf = (path: string): number => LAYERS.findLastIndex((layer) => path.startsWith(layer));
/** A library, a daemon or a tool. */
const partOf = (path: string): string => path.split('/', 2).join('/');
const edgesInto = (folder: string) =>
  edges.filter(({ from, to }) => to.startsWith(folder) && partOf(from) !== partOf(to));

t.test('imports follow the layers', async (t) => {
  t.same(
    edges.filter(({ from, to }) => layerOf(to) < 0 || layerOf(to) > layerOf(from)),
    [],
  );
});

t.test('the folders of lib/ form no cycle', async (t) => {
  const needs = new Map<string, string[]>();
  for (const { from, to } of edgesInto('lib/'))
    needs.set(partOf(from), [...(needs.get(partOf(from)) ?? []), partOf(to)]);
  t.same(cyclesOf(needs), []);
});

t.test('only entry points import a daemon', async (t) => {
  t.same(
    edgesInto('daemon/').filter(({ from }) => !DAEMON_ENTRY_POINTS.includes(from)),
    [],
  );
});

t.test("a tool's folder is private, except for its main.ts", async (t) => {
  const isPrivate = (path: string): boolean => path !== partOf(path) && path !== `${partOf(path)}/main.ts`;
  // The web UI runs pcs commands, and the completions describe them.
  const usesPcs = (from: string, to: string): boolean =>
    /^(?:web|completions)\//.test(from) && partOf(to) === 'tools/pcs';
  t.same(
    edgesInto('tools/').filter(({ from, to }) => isPrivate(to) && !usesPcs(from, to)),
    [],
  );
});

t.test('lib/editing is used through the entry files at its top', async (t) => {
  const isEntry = (path: string): boolean => /^lib\/editing\/[\w-]+\.ts$/.test(path);
  t.same(
    edges.filter(
      ({ from, to }) =>
        to.startsWith('lib/editing/') && isEntry(to) === from.startsWith('lib/editing/') && !isEntry(from),
    ),
    [],
  );
  t.ok(all.filter(({ path }) => isEntry(path)).length <= 10);
});

/** Why these write the configuration without verifying it. */
const UNVERIFIED: Readonly<Record<string, string>> = {
  'lib/attributes/edit.ts':
    'crm_master, crm_standby and crm_failcount write only node attributes; other callers bring the gate',
  'lib/hosts/steps/cib.ts': 'the host driver checks its own steps',
  'lib/live-test/changes.ts': "a scenario's edits are its faults",
  'lib/outcome/rollback.ts': 'a rollback restores the earlier problems too',
  'lib/setup/bootstrap/remove.ts': 'the host driver checks its own steps',
  'lib/setup/configure.ts': 'the configuration is still incomplete',
  'tools/cibsecret/cleanup.ts': 'a cleanup changes no configuration',
  'tools/cibsecret/parameter.ts': 'a low-level tool',
  'shell/levels/configure/upgrade.ts': 'an upgrade keeps the meaning of the configuration',
};

t.test('front ends write through a transaction that verifies', async (t) => {
  const writes = /\b(?:changeCib|deleteNode)\(|checks: 'none'|shadow, 'none'/;
  const writers = all.filter(({ path, text }) => !path.startsWith('lib/editing/') && writes.test(text));
  t.same(writers.map(({ path }) => path).sort(), Object.keys(UNVERIFIED).sort());
});

/** The files of shell/ that open connections. This list may only shrink. */
const CONNECTING = ['shell/connection.ts', 'shell/session.ts', 'shell/ssh.ts'];

t.test('a command gets its connections from the session, or ones that only query', async (t) => {
  const opener =
    /(?<!\.)\b(?:openCib|connect(?:Attributes|Controller|Fencer)|localDaemons|sshRunner|runnerFor)\(|\bconnect\(session|\/cib\/(?:open|live|file)\.js/;
  t.same(matching(sources('shell'), opener).sort(), CONNECTING);
});

t.test('static imports form no cycle', async (t) => {
  const needs = new Map(all.map((source) => [source.path, staticImports(source)]));
  t.same(cyclesOf(needs), []);
});

/** Groups of files each of which can be reached from all others of the group (Tarjan's algorithm). */
function cyclesOf(needs: ReadonlyMap<string, readonly string[]>): string[][] {
  const order = new Map<string, number>();
  const open: string[] = [];
  const cycles: string[][] = [];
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
    if (group.length > 1) cycles.push(group.sort());
    return low;
  };
  for (const path of needs.keys()) if (!order.has(path)) visit(path);
  return cycles;
}

t.test('kinds of resources are told apart in one place', async (t) => {
  const answering = /\/kinds\/|^cib\/cluster\/model\/relations\.ts$|^cib\/view\//;
  // A schema's groups are not resources.
  const others = all.filter(({ path }) => !answering.test(path) && !path.startsWith('cib/schema/'));
  t.same(matching(others, /\bkind [!=]== '(?:primitive|group|clone|bundle)'/), []);
});

t.test('one module knows what crm -R changes', async (t) => {
  const others = all.filter(({ path }) => path !== 'shell/transcript.ts');
  t.same(matching(others, /\boptions\.transcript\b/), []);
});

t.test('settings are read through the view', async (t) => {
  const reads = all.flatMap(({ path, text }) =>
    RAW_READS.filter(([pattern]) => pattern.test(text)).map(([, replacement]) => ({ path, replacement })),
  );
  const exceptions = STORED_TEXT.flatMap(([, ...paths]) => paths);
  t.same(
    reads
      .filter(({ path }) => !exceptions.some((prefix) => path.startsWith(prefix)))
      .map(({ path, replacement }) => `${path}: use ${replacement}, or give a reason in test/stored-text.ts`),
    [],
  );
  t.same(
    exceptions.filter((prefix) => !reads.some(({ path }) => path.startsWith(prefix))),
    [],
    'every exception is needed',
  );
});

t.test("one module knows the ids of a resource's last operation and last failure", async (t) => {
  t.same(matching(all, /_last_(?:0|failure)/), ['cib/cluster/history/operation.ts']);
});

t.test('no function has more than 70 lines', async (t) => {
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

/** Several declarations or properties that share a line only to save lines, and tags in the middle of a comment. */
const PACKED = [
  /^ *(?:export )?(?:const|let) \[.*\] = \[(?!\.\.\.)(?!.*\]\.\w+\().*\](?: as .*)?;$/m,
  /^( *)(?:export )?(?:const|let) \[.*\] = \[\n(?:\1 (?! *\.\.\.).*\n)+\1\](?: as .*)?;$/m,
  /\.\.\.\{/,
  /^ *\/?\*.*[^*\s] +@(?:param|returns|throws)\b/m,
];

t.test('no line is packed', async (t) => {
  const packed = all.flatMap(({ path, text }) =>
    PACKED.flatMap((pattern) => pattern.exec(text)?.[0] ?? []).map((line) => `${path}: ${line.trim()}`),
  );
  t.same(packed, []);
});

t.test('no list is spread into another only to keep it on one line', async (t) => {
  t.same(matching(all, /^ *\.\.\.\[.*\],$/m), []);
});

t.test("a type of the glossary is exported once, besides the library's released names", async (t) => {
  const internal = all.filter(({ path }) => !path.startsWith('shell/library/'));
  const exporters = (word: string): string[] =>
    matching(internal, new RegExp(`^export (?:interface|type|class) ${word}\\b`, 'm'));
  const words = 'Answer Draft Finding Hold Outcome Plan Prediction Service Snapshot Trial Verdict'.split(' ');
  t.same(
    words.map(exporters).filter((paths) => paths.length > 1),
    [],
  );
});

t.test('clock and randomness are injected', async (t) => {
  const inside = all.filter(({ path }) => !IO_MODULES.some((edge) => path.startsWith(edge)));
  t.same(matching(inside, /Date\.now\(|new Date\(\)|Math\.random\(|\bBun\./), []);
});

t.test('no file is dead', async (t) => {
  // An import by a test does not count.
  const main = { path: 'main.ts', text: readFileSync(join(root, 'main.ts'), 'utf8') };
  const used = new Set([main, ...all].flatMap(imports))
    .add('completions/library-types.ts')
    .add('completions/main.ts')
    .add('shell/library/index.ts')
    .add('web/page/main.tsx');
  t.same(pathsOf(all.filter(({ path }) => !path.endsWith('.d.ts') && !used.has(path))), []);
});

t.test('the paths in ARCHITECTURE.md and the design pages exist', async (t) => {
  const design = readdirSync(join(root, 'docs/design')).map((page) => `docs/design/${page}`);
  const text = ['ARCHITECTURE.md', ...design].map((page) => readFileSync(join(root, page), 'utf8')).join('\n');
  const named = [...text.matchAll(/`((?:bench|build|cib|daemon|lib|shell|test|tools|web)\/[\w./-]+)`/g)].map(
    ([, path]) => path as string,
  );
  t.same(
    named.filter((path) => !existsSync(join(root, path))),
    [],
  );
});

t.test('no machine-specific path appears', async (t) => {
  t.same(matching([...all, ...sources('test')], /['"`]\/(work|opt\/ref)\//), []);
});

t.test('the imports of benchmarks and comparisons exist', async (t) => {
  const scripts = ['bench', 'test/compare'].flatMap((folder) => sources(folder, /\.mjs$/));
  t.same(
    scripts.flatMap(imports).filter((path) => !existsSync(join(root, path.replace(/^dist\/js\//, '')))),
    [],
  );
});
