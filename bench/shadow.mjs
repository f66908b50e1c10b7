/**
 * Shadow copies of a large configuration, on a CIB daemon whose status has every resource running. Each command
 * is paired with our `crm_simulate -L`; Tab is timed from the key to the completed text on a terminal.
 *
 *   node bench/shadow.mjs [--resources N] [--runs N]
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '1000' }, runs: { type: 'string', default: '9' } },
});
const runs = Number(values.runs);
const home = mkdtempSync(join(tmpdir(), 'bench-shadow-'));
const env = {
  PATH: `${at('dist', 'bin')}:${process.env.PATH}`,
  HOME: home,
  METRONOME_DIR: home,
  CIB_shadow_dir: home,
  TERM: 'xterm',
};
const times = (count, make) => Array.from({ length: count }, (_, i) => make(i + 1)).join('');
const median = (list) => list.toSorted((a, b) => a - b)[list.length >> 1];

/** Wall milliseconds of a command. */
function run(line) {
  const [program, ...args] = line.split(' ');
  const start = performance.now();
  execFileSync(program, args, { env, cwd: home, stdio: ['ignore', 'ignore', 'pipe'] });
  return performance.now() - start;
}

function populate() {
  const primitive = (i) => `<primitive id="r${i}" class="ocf" provider="metronome" type="Dummy">
    <instance_attributes id="r${i}-params"><nvpair id="r${i}-fake" name="fake" value="0"/></instance_attributes>
    <operations><op id="r${i}-monitor" name="monitor" interval="10s" timeout="20s"/></operations></primitive>`;
  const location = (i) => `<rsc_location id="l${i}" rsc="r${i}" node="n${(i % 3) + 1}" score="10"/>`;
  writeFileSync(
    join(home, 'large.xml'),
    `<cib validate-with="pacemaker-4.0" admin_epoch="1" epoch="1" num_updates="0" have-quorum="1"><configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes>${times(3, (i) => `<node id="${i}" uname="n${i}"/>`)}</nodes>
    <resources>${times(Number(values.resources), primitive)}</resources>
    <constraints>${times(Number(values.resources), location)}</constraints></configuration><status/></cib>`,
  );
  run('crm_simulate -x large.xml -u n1 -u n2 -u n3 -S -O running.xml');
  run('cibadmin --replace --xml-file running.xml');
  run('crm cib new s');
}

function measureCommands() {
  let value = 0;
  for (const verb of ['status', 'rebase', 'commit']) {
    const pairs = Array.from({ length: runs }, () => {
      // Both sides change, and the copy's change restarts a resource.
      run(`crm -c s resource param r1 set fake ${++value}`);
      run(`crm_attribute -N n1 -n rack -v ${value}`);
      return [run(`crm cib ${verb} s`), run('crm_simulate -L')];
    });
    const [ours, reference] = [0, 1].map((side) => median(pairs.map((pair) => pair[side])).toFixed(0));
    console.log(
      `cib ${verb}: ${ours} ms / ${reference} ms, ratio ${median(pairs.map(([a, b]) => a / b)).toFixed(2)} (goal: 2)`,
    );
  }
}

async function measureTab() {
  const shell = spawn('script', ['-qec', 'stty cols 200; exec crm -c s configure', '/dev/null'], { env });
  const type = async (keys, wanted) => {
    const start = performance.now();
    shell.stdin.write(keys);
    for (let seen = ''; !seen.includes(wanted); )
      seen += (await once(shell.stdout, 'data', { signal: AbortSignal.timeout(30_000) }))[0];
    return performance.now() - start;
  };
  try {
    await type('', 'configure# ');
    for (const [line, completion] of [
      ['xpath show //prim', 'itive'],
      ['xpath show //op[@tim', 'eout'],
      ["xpath show //op[@id='r1-m", 'onitor'],
    ]) {
      const samples = [];
      for (let i = 0; i < runs; i++) {
        await type(`\x15${line}`, line.slice(-4));
        samples.push(await type('\t', completion));
      }
      console.log(
        `Tab after ${line}: first ${samples[0].toFixed(0)} ms, median ${median(samples).toFixed(0)} ms (goal: 50)`,
      );
    }
  } finally {
    shell.kill();
  }
}

process.env.METRONOME_DAEMON = at('dist', 'bin', 'metronome');
const { DaemonProcess } = await import(at('dist', 'js', 'test', 'daemon', 'cib', 'process.js'));
const daemon = await DaemonProcess.start(home);
try {
  populate();
  measureCommands();
  await measureTab();
} finally {
  await daemon.kill('SIGTERM');
  rmSync(home, { recursive: true, force: true });
}
