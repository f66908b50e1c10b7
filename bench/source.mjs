/**
 * The cost of `crm check`, `crm fmt` and the language server at one size, and at ten times that size. Linear cost gives
 * a ratio of at most 10. Needs ocf:heartbeat:Dummy.
 *
 *   node bench/source.mjs [--resources N]
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { createProtocolConnection } from 'vscode-languageserver/node';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({ options: { resources: { type: 'string', default: '1000' } } });
const home = mkdtempSync(join(tmpdir(), 'bench-source-'));
const env = { PATH: process.env.PATH, HOME: home };
const RUNS = 5;
const KEYS = 10;
const TICKS_PER_SECOND = 100;

const median = (figures) => figures.toSorted((a, b) => a - b)[figures.length >> 1];

/** Groups of four resources, each with a location. */
function configuration(count, parameter = 'state') {
  const lines = ['node 1: n1', 'node 2: n2', 'node 3: n3', 'property stonith-enabled=false'];
  for (let i = 0; i < count; i++) {
    lines.push(
      `primitive r${i} ocf:heartbeat:Dummy \\\n\tparams ${parameter}="/run/r${i}" \\\n\top monitor interval=10s`,
    );
    if (i % 4 === 3) lines.push(`group g${i} r${i - 3} r${i - 2} r${i - 1} r${i}`, `location on-g${i} g${i} 100: n1`);
  }
  return `${lines.join('\n')}\n`;
}

/** User and system seconds of a command on a text. */
function cpuOf(command, text, status = 0) {
  writeFileSync(join(home, 'all.crm'), text);
  const script = `'${at('dist', 'bin')}'/${command} <all.crm >/dev/null; [ $? = ${status} ] && times`;
  const once = () => {
    const children = execFileSync('sh', ['-c', script], { env, cwd: home, encoding: 'utf8' }).split('\n')[1];
    return [...children.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, [, m, s]) => sum + 60 * m + Number(s), 0);
  };
  return median(Array.from({ length: RUNS }, once));
}

function cpuOfProcess(pid) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11);
  return (Number(user) + Number(system)) / TICKS_PER_SECOND;
}

/** Seconds from a change to its diagnostics, and from a request to its answer. */
async function serverTimes(text) {
  const server = spawn(at('dist', 'bin', 'crm'), ['lsp'], { env, stdio: ['pipe', 'pipe', 'inherit'] });
  const connection = createProtocolConnection(server.stdout, server.stdin);
  const textDocument = { uri: pathToFileURL(join(home, 'all.crm')).href, languageId: 'crm', version: 1 };
  const diagnosed = (method, params) =>
    new Promise((resolve) => {
      connection.onNotification('textDocument/publishDiagnostics', resolve);
      connection.sendNotification(`textDocument/${method}`, params);
    });
  const type = (line) => diagnosed('didChange', { textDocument, contentChanges: [{ text: `${line}\n${text}` }] });
  const ask = (method, character, params) =>
    connection.sendRequest(`textDocument/${method}`, { textDocument, position: { line: 0, character }, ...params });
  const timed = async (action) => {
    const times = [];
    for (let run = 0; run < RUNS; run++) {
      const start = performance.now();
      await action(run);
      times.push((performance.now() - start) / 1000);
    }
    return median(times);
  };
  try {
    connection.listen();
    await connection.sendRequest('initialize', { processId: null, rootUri: null, capabilities: {} });
    await diagnosed('didOpen', { textDocument: { ...textDocument, text } });
    const before = cpuOfProcess(server.pid);
    for (let run = 0; run < KEYS; run++) await type(`primitive new Dummy params fake=${run}`);
    return {
      'lsp: diagnostics after a key (CPU)': (cpuOfProcess(server.pid) - before) / KEYS,
      'lsp: diagnostics after a key': await timed((run) => type(`primitive new Dummy params st${run}=1`)),
      'lsp: the same, if the schema is violated': await timed((run) =>
        type(`primitive new Dummy op stop on-fail=${run}`),
      ),
      'lsp: the same, in a half-written statement': await timed((run) => type(`order o${run} Mandatory: g3 g7:`)),
      'lsp: completion of a resource': await timed(() => ask('completion', 20)),
      'lsp: references': await timed(() => ask('references', 20, { context: { includeDeclaration: true } })),
      'lsp: semantic tokens': await timed(() => ask('semanticTokens/full', 0)),
    };
  } finally {
    connection.dispose();
    server.kill();
  }
}

const measure = async (count) => ({
  'crm check (CPU)': cpuOf('crm check -', configuration(count)),
  'crm check, an error in each resource (CPU)': cpuOf('crm check -', configuration(count, 'stat'), 1),
  'crm fmt (CPU)': cpuOf('crm fmt -', configuration(count)),
  ...(await serverTimes(configuration(count))),
});

try {
  const count = Number(values.resources);
  const small = await measure(count);
  const large = await measure(10 * count);
  console.log(
    `seconds at ${count} (goals: 0.5 of CPU, 0.2 for lsp) and ${10 * count} resources, their ratio (goal: 13)`,
  );
  for (const name of Object.keys(small)) {
    const figures = [small[name].toFixed(3), large[name].toFixed(3), (large[name] / small[name]).toFixed(1)];
    console.log(`${figures.map((figure) => figure.padStart(7)).join(' ')}  ${name}`);
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
