/**
 * What each hardening check of Bun's ahead-of-time compiler costs: CPU time of the two daemons that take input from the
 * network, and of the scheduler, which is in the same executable. All traffic stays on loopback.
 *
 *   node bench/hardening.mjs [--rounds N] [--keep DIR]
 *
 * It compiles the executable once for each setting, which takes minutes. `--keep` stores these, and uses them again.
 */
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, get } from 'node:https';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { at, findBun } from '../build/bootstrap.mjs';
import { buildAll, compileExecutable } from '../build/compile.mjs';
import { identifyBuild } from '../build/identity.mjs';

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '7' }, keep: { type: 'string' } } });

await buildAll();
const { connectRemoteExecutor } = await import('../dist/js/lib/clients/executor/remote.js');

const SETTINGS = ['none', 'bounds-checks', 'proof-checks'];
const CONNECTIONS = 100;
const REQUESTS = 50;
const RESOURCES = 3000;
const HOST = '127.0.0.1';

const home = mkdtempSync(join(tmpdir(), 'bench-harden-'));
const key = randomBytes(256);
const env = {
  PATH: process.env.PATH,
  HOME: home,
  METRONOME_DIR: home,
  PCMK_stderr: '1',
  PCMK_authkey_location: join(home, 'authkey'),
  PCMK_remote_address: HOST,
  PCSD_BIND_ADDR: HOST,
};

function executableFor(setting) {
  const directory = join(values.keep ?? home, setting);
  const outfile = join(directory, 'metronome');
  if (existsSync(outfile)) return outfile;
  console.error(`Compiling with ${setting} …`);
  mkdirSync(directory, { recursive: true });
  cpSync(at('dist', 'koffi'), join(directory, 'koffi'), { recursive: true });
  const harden = setting === 'none' ? [] : [setting];
  compileExecutable(findBun(), { outfile, identity: identifyBuild(), aot: true, harden });
  return outfile;
}

async function freePort() {
  const server = createServer().listen(0, HOST);
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Of all threads. */
const cpuMilliseconds = (pid) =>
  readdirSync(`/proc/${pid}/task`)
    .map((task) => Number(readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'utf8').split(' ')[0]) / 1e6)
    .reduce((sum, each) => sum + each, 0);

/** The CPU time that a daemon takes to serve `session` once for each connection. */
async function costInDaemon(executable, name, session) {
  const port = await freePort();
  const daemon = spawn(executable, [name, '--port', String(port)], { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(daemon, 'exit');
  try {
    for await (const line of createInterface(daemon.stderr)) if (line.includes('accepting connections')) break;
    daemon.stderr.resume();
    const before = cpuMilliseconds(daemon.pid);
    for (let connection = 0; connection < CONNECTIONS; connection++) await session(port);
    return cpuMilliseconds(daemon.pid) - before;
  } finally {
    daemon.kill('SIGKILL');
    await exited;
  }
}

/** Requests without a token, which anybody on the network can send. */
async function pcsdSession(port) {
  const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  for (let request = 0; request < REQUESTS; request++) {
    const [response] = await once(get({ host: HOST, port, path: '/remote/check_auth', agent }), 'response');
    if (response.statusCode !== 401) throw new Error(`pcsd answered with status ${response.statusCode}`);
    await once(response.resume(), 'end');
  }
  agent.destroy();
}

async function remoteSession(port) {
  const executor = await connectRemoteExecutor({ host: HOST, port, key }, env, 'bench');
  for (let request = 0; request < REQUESTS; request++) await executor.ping();
  executor.close();
}

function costOfScheduler(executable) {
  const script = '"$0" crm_simulate -x cib.xml -q true -u n1 -u n2 -u n3 -R >/dev/null; times';
  const output = execFileSync('bash', ['-ec', script, executable], { env, cwd: home, encoding: 'utf8' });
  const children = [...output.matchAll(/(\d+)m([\d.]+)s/g)].slice(2);
  return children.reduce((sum, [, minutes, seconds]) => sum + 1000 * (60 * minutes + Number(seconds)), 0);
}

function writeCib() {
  const nodes = [1, 2, 3].map((id) => `node ${id}: n${id}`);
  const resources = Array.from({ length: RESOURCES }, (_, i) => `primitive r${i} ocf:metronome:Dummy`);
  writeFileSync(join(home, 'cluster.crm'), ['property fencing-enabled=false', ...nodes, ...resources].join('\n'));
  const script = '"$0" cibadmin --empty >cib.xml; CIB_file=cib.xml "$0" crm --force configure load update cluster.crm';
  execFileSync('sh', ['-ec', script, at('dist', 'metronome')], { env, cwd: home, stdio: 'pipe' });
}

const WORKLOADS = {
  pcsd: (executable) => costInDaemon(executable, 'pcsd', pcsdSession),
  'pacemaker-remoted': (executable) => costInDaemon(executable, 'pacemaker-remoted', remoteSession),
  scheduler: costOfScheduler,
};

const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

try {
  const executables = SETTINGS.map(executableFor);
  writeFileSync(env.PCMK_authkey_location, key, { mode: 0o600 });
  writeCib();
  for (const [name, costOf] of Object.entries(WORKLOADS)) {
    const costs = SETTINGS.map(() => []);
    for (let round = 0; round < Number(values.rounds); round++)
      for (const [setting, executable] of executables.entries()) costs[setting].push(await costOf(executable));
    const ratios = SETTINGS.slice(1).map((setting, i) => {
      const ratio = median(costs[i + 1].map((cost, round) => cost / costs[0][round]));
      return `${setting} ${ratio.toFixed(2)}`;
    });
    console.log(`${name}: ${median(costs[0]).toFixed(0)} ms without checks; ratios: ${ratios.join(', ')}`);
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
