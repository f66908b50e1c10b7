// @ts-check
/**
 * CPU time of `crm test`, `crm audit` and `impact` on a CIB file with three nodes. Needs ocf:pacemaker:Dummy.
 *
 *   node bench/prediction.mjs [--resources N] [--previous DIST] [--keep DIRECTORY] [--audit RUNS]
 *
 * `--previous` names the build that `impact` is compared with. `--audit` measures only the elapsed time of `crm audit`,
 * alternating with that build.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({
  options: {
    resources: { type: 'string', default: '300' },
    previous: { type: 'string' },
    keep: { type: 'string' },
    audit: { type: 'string' },
  },
});
const home = values.keep ?? mkdtempSync(join(tmpdir(), 'bench-prediction-'));
const RUNS = 5;
const SCENARIOS = 20;
const NODES = ['n1', 'n2', 'n3'];

/**
 * User and system seconds of a command.
 * @param {string} command
 */
function cpuOf(command, dist = at('dist')) {
  const env = { PATH: `${join(dist, 'bin')}:${process.env['PATH']}`, HOME: home, CIB_file: join(home, 'cib.xml') };
  const times = execFileSync('bash', ['-ec', `{ ${command}; } >/dev/null; times`], {
    env,
    cwd: home,
    encoding: 'utf8',
  });
  return [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, [, m, s]) => sum + 60 * Number(m) + Number(s), 0);
}

/** @param {() => number} measure */
const median = (measure, runs = RUNS) =>
  Array.from({ length: runs }, measure).sort((a, b) => a - b)[runs >> 1] ?? Number.NaN;

/**
 * @param {string} name
 * @param {string[]} lines
 */
const write = (name, lines) => writeFileSync(join(home, name), `${lines.join('\n')}\n`);

/**
 * Five primitives: a group of three, one that follows the group, and one with a preferred node.
 * @param {number} i
 */
const application = (i) => [
  ...['disk', 'ip', 'app', 'proxy', 'job'].map(
    (name) => `primitive ${name}${i} ocf:pacemaker:Dummy params fake=0 op monitor interval=10s`,
  ),
  `group g${i} disk${i} ip${i} app${i}`,
  `colocation with${i} inf: proxy${i} g${i}`,
  `order after${i} Mandatory: g${i} proxy${i}`,
  `location prefer${i} job${i} 50: ${NODES[i % NODES.length]}`,
];

/** @param {number} i */
const scenario = (i) => [
  `scenario "application ${i}"`,
  [`fail node of g${i}`, `standby node of g${i}`, `fail monitor of ip${i}`][i % 3] ?? '',
  `expect proxy${i} started with g${i}`,
];

function prepare() {
  mkdirSync(home, { recursive: true });
  const count = Math.ceil(Number(values.resources) / 5);
  write('all.crm', [
    ...NODES.map((name, i) => `node ${i + 1}: ${name}`),
    'property have-watchdog=true stonith-watchdog-timeout=10s',
    'rsc_defaults resource-stickiness=100',
    ...Array.from({ length: count }, (_, i) => application(i)).flat(),
  ]);
  write('all.test', Array.from({ length: SCENARIOS }, (_, i) => scenario(i % count)).flat());
  cpuOf('cibadmin --empty >cib.xml; crm --force configure load update all.crm 2>&1');
  cpuOf(
    `crm_simulate -x cib.xml -q 1 ${NODES.map((name) => `-u ${name}`).join(' ')} -S -O next.xml; mv next.xml cib.xml`,
  );
}

const EDITS = {
  'a parameter': 'set ip0.fake 1',
  'a new resource': 'primitive new ocf:pacemaker:Dummy',
  'a ban': 'location ban g0 -inf: n1',
  'a cluster property': 'property no-quorum-policy=freeze',
  'a lost failover': 'location pin g0 rule -inf: #uname ne n1',
};

/** @param {number} runs */
function timeAudits(runs) {
  const builds = [at('dist'), ...(values.previous ? [values.previous] : [])];
  const rounds = Array.from({ length: runs }, () =>
    builds.map((dist, index) => {
      const start = performance.now();
      const cpu = cpuOf(`crm audit full >audit${index}.txt`, dist);
      return { cpu, elapsed: (performance.now() - start) / 1000 };
    }),
  );
  for (const [index, dist] of builds.entries()) {
    const { elapsed = 0, cpu = 0 } =
      rounds.flatMap((each) => each[index] ?? []).sort((a, b) => a.elapsed - b.elapsed)[runs >> 1] ?? {};
    const isSame = readFileSync(join(home, `audit${index}.txt`)).equals(readFileSync(join(home, 'audit0.txt')));
    console.log(
      `${elapsed.toFixed(3)} s elapsed, ${cpu.toFixed(2)} s of CPU in the command: ${dist}${isSame ? '' : ', with other output'}`,
    );
  }
}

function timeAll() {
  console.log(`median CPU seconds of ${RUNS} runs, with ${values.resources} resources`);
  console.log(`${median(() => cpuOf('crm test all.test')).toFixed(2)}  crm test, ${SCENARIOS} scenarios (goal: 2)`);
  console.log(`${median(() => cpuOf('crm audit')).toFixed(2)}  crm audit (goal: 5)`);
  for (const [name, edit] of Object.entries(EDITS)) {
    write('edit.crm', ['configure', edit, 'impact', 'refresh']);
    const command = 'crm --force -f edit.crm';
    const seconds = median(() => cpuOf(command));
    // The builds take turns, so that a change of the machine's load affects both.
    const ratio = values.previous && median(() => cpuOf(command) / cpuOf(command, values.previous), 3 * RUNS);
    console.log(
      `${seconds.toFixed(2)}  impact of ${name}${ratio ? `: ${ratio.toFixed(2)} × the previous build (goal: 1.5)` : ''}`,
    );
  }
}

try {
  prepare();
  if (values.audit) timeAudits(Number(values.audit));
  else timeAll();
} finally {
  if (!values.keep) rmSync(home, { recursive: true, force: true });
}
