/**
 * The interactive shell on a CIB daemon with a large configuration: milliseconds from a key to its answer on an
 * 80x24 terminal. With --ref, also the shells of other builds, on the same daemon, and the CPU time of one-shot
 * commands against theirs. --key measures only the keys whose title begins so. Needs ocf:heartbeat:Dummy.
 * The menu of resources must exceed the screen.
 *
 *   node bench/typing.mjs [--resources N] [--runs N] [--key TEXT] [--ref BIN_DIR,BIN_DIR]
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({
  options: {
    resources: { type: 'string', default: '1000' },
    runs: { type: 'string', default: '9' },
    key: { type: 'string', default: '' },
    ref: { type: 'string' },
  },
});
const runs = Number(values.runs);
const references = values.ref?.split(',').map((bin) => resolve(bin)) ?? [];
const home = mkdtempSync(join(tmpdir(), 'bench-typing-'));
const env = { PATH: `${at('dist', 'bin')}:${process.env.PATH}`, HOME: home, METRONOME_DIR: home, TERM: 'xterm' };
const median = (list) => list.toSorted((a, b) => a - b)[list.length >> 1];

function populate() {
  const statements = Array.from({ length: Number(values.resources) }, (_, i) => [
    `primitive r${i} Dummy params fake=${i} op monitor interval=10s`,
    `location l${i} r${i} 10: n1`,
  ]);
  writeFileSync(
    join(home, 'all.crm'),
    ['property stonith-enabled=false', 'node 1: n1', ...statements.flat()].join('\n'),
  );
  execFileSync('crm', ['-F', 'configure', 'load', 'update', 'all.crm'], { env, cwd: home, stdio: 'pipe' });
}

/** A title, what is typed first, the key that is timed, and what answers it. Each run starts after a command. */
const TOP_LEVEL = [
  ['a letter', 'resource sto', 'p', 'p'],
  ['a letter that makes the command unknown', 'statu', 'x', '4mstatux'],
  ['a letter that makes the id unknown', 'resource stop r1', 'x', '4mr1x'],
  ['a letter that brings a suggestion', ' \x7f', 'l', '2ms'],
  ['Tab: the menu of all resources, reading the CIB', 'resource stop ', '\t', 'typing narrows'],
];
const CONFIGURE = [
  ['Tab: the menu of all objects', 'show ', '\t', 'typing narrows'],
  ['Tab: the next choice', 'show \t', '\t', '> '],
  ['a letter that narrows the menu', 'show \t', 'r', 'typing narrows'],
  ['a letter that makes the id unknown', 'colocation c inf: r1 r2', 'x', '4mr2x'],
  ['a letter in a long statement', `primitive x Dummy ${'op monitor interval=1s '.repeat(10)}met`, 'a', '33mmeta'],
  ['Tab: parameters', 'primitive x Dummy params ', '\t', 'fake='],
  ['?', 'colocation c inf: ', '?', 'typing narrows'],
  ['Up', 'l', '\x1b[A', 's'],
  ['Enter: a statement, checked and staged', 'set r1.fake RUN', '\r', 'configure# '],
];

/** Milliseconds that the shell's main thread has run. On a busy host, wall time is mostly waiting for a core. */
function shellCpu() {
  const pid = readFileSync(join(home, 'pid'), 'utf8').trim();
  return Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
}

async function measureKeys(bin) {
  const shell = spawn('script', ['-qec', 'stty cols 80 rows 24; echo $$ >pid; exec crm', '/dev/null'], {
    // A home of its own: each shell leaves its staged edits as a draft, which the next would offer to resume.
    env: { ...env, PATH: `${bin}:${process.env.PATH}`, HOME: mkdtempSync(join(home, 'user-')) },
    cwd: home,
  });
  let seen = '';
  shell.stdout.on('data', (chunk) => (seen += chunk));
  const type = async (keys, wanted) => {
    seen = '';
    shell.stdin.write(keys);
    while (!wanted.test(seen)) await once(shell.stdout, 'data', { signal: AbortSignal.timeout(30_000) });
  };
  const prompt = /\x1b\[\?2004h.*# /s;
  const measure = async ([title, before, key, answer]) => {
    if (!title.startsWith(values.key)) return;
    const samples = [];
    for (let run = 0; run < runs; run++) {
      // The pipe keeps a long listing out of the pager.
      await type('\x15ls | cat\r', prompt);
      await type(before.replace('RUN', `v${run}`), before.endsWith('\t') ? /typing narrows/ : /\S/);
      // As a person does, pause before the key: the echo of the line is not its answer.
      await new Promise((resolve) => setTimeout(resolve, 200));
      const cpu = shellCpu();
      const wall = performance.now();
      await type(key, new RegExp(answer));
      samples.push({ wall: performance.now() - wall, cpu: shellCpu() - cpu });
      await type('\x03', prompt);
    }
    const of = (name) => [samples[0][name], median(samples.map((sample) => sample[name]))];
    const figures = [...of('wall'), ...of('cpu')].map((figure) => figure.toFixed(1).padStart(6));
    console.log(`${figures.join(' ')}  ${title}`);
  };
  try {
    await type('', prompt);
    console.log(
      `   wall time      CPU time  ${bin}\n first median  first median  milliseconds with ${values.resources} resources (goal: 10 for a letter, else 50)`,
    );
    for (const each of TOP_LEVEL) await measure(each);
    await type('configure\r', /configure# /);
    for (const each of CONFIGURE) await measure(each);
  } finally {
    if (shell.kill()) await once(shell, 'close');
  }
}

const REPEATS = 20;

/** Milliseconds of user and system time for one run of a command. */
function cpuOf(directory, command) {
  const script = `for i in $(seq ${REPEATS}); do "$0"/crm ${command} >/dev/null; done; times`;
  const small = { ...env, CIB_file: at('bench', 'cib.xml') };
  const children = execFileSync('bash', ['-ec', script, directory], { env: small, encoding: 'utf8' }).split('\n')[1];
  const seconds = [...children.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, [, m, s]) => sum + 60 * m + Number(s), 0);
  return (1000 * seconds) / REPEATS;
}

function measureStart(reference) {
  console.log(`  ours   ref  ratio  CPU milliseconds against ${reference} (goal: 1.00)`);
  for (const command of ['--version', 'status', 'configure show', 'node show']) {
    const pairs = Array.from({ length: runs }, () => [cpuOf(at('dist', 'bin'), command), cpuOf(reference, command)]);
    const [ours, theirs] = [0, 1].map((side) =>
      median(pairs.map((pair) => pair[side]))
        .toFixed(1)
        .padStart(6),
    );
    console.log(`${ours}${theirs}   ${median(pairs.map(([a, b]) => a / b)).toFixed(2)}  crm ${command}`);
  }
}

process.env.METRONOME_DAEMON = at('dist', 'bin', 'metronome');
const { DaemonProcess } = await import(at('dist', 'js', 'test', 'daemon', 'cib', 'process.js'));
const daemon = await DaemonProcess.start(home);
try {
  populate();
  for (const bin of [at('dist', 'bin'), ...references]) await measureKeys(bin);
  if (values.key === '') for (const bin of references) measureStart(bin);
} finally {
  await daemon.kill('SIGTERM');
  rmSync(home, { recursive: true, force: true });
}
