/**
 * Our `pcs` and pcsd with upstream's, in all four pairs and on both engines: set up a cluster, add a node and destroy
 * it. Only our own pair runs by default, because the others take minutes:
 *
 *     PAIRS=all npm run test:system -- pcsd/pairs
 *     PAIRS=theirs/ours/theirs npm run test:system -- pcsd/pairs     # pcs/pcsd/Corosync
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import t, { type Test } from 'tap';
import { inNamespace } from '../../harness/namespace.js';
import { repository } from '../../harness/repository.js';
import { type Maker, needs, type Pair, PairedCluster } from './pairs.js';

const COMMANDS = join(repository(dirname(fileURLToPath(import.meta.url))), 'dist', 'bin');
const MAKERS: readonly Maker[] = ['ours', 'theirs'];

function chosen(text = 'ours/ours/ours'): Pair[] {
  const all = MAKERS.flatMap((corosync) =>
    MAKERS.flatMap((pcsd) => MAKERS.map((pcs): Pair => ({ pcs, pcsd, corosync }))),
  );
  return all.filter((pair) => text === 'all' || text.split(' ').includes(`${pair.pcs}/${pair.pcsd}/${pair.corosync}`));
}

async function runLifecycle(t: Test, pair: Pair): Promise<void> {
  const cluster = new PairedCluster(pair, COMMANDS);
  t.teardown(() => cluster.end());
  await cluster.begin();
  const expectSuccess = (line: string, expected: RegExp = /^/): void => {
    const { status, output } = cluster.pcs(line);
    t.match({ status, output }, { status: 0, output: expected }, line, { said: output });
  };
  const login = 'host auth n1 n2 n3 n4 -u hacluster -p secret';
  // pcsd takes a while to start.
  for (let tries = 0; tries < 300 && cluster.pcs(login).status !== 0; tries++) await setTimeout(200);
  expectSuccess(login, /n4: Authorized/);
  expectSuccess('cluster setup test n1 n2 n3', /successfully set up/);
  expectSuccess('cluster start --all --wait=200', /n3: Started/);
  expectSuccess('status', /Online: \[ n1 n2 n3 \]/);
  expectSuccess('cluster node add n4 --start --wait=200', /n4: (?:Started|Cluster started)/);
  expectSuccess('status nodes', /Online: n1 n2 n3 n4\n/);
  expectSuccess('cluster stop n4');
  expectSuccess('cluster stop --all');
  expectSuccess('cluster destroy --all --force');
  t.notOk(cluster.hasConfiguration('n4'));
}

if (inNamespace([...new Set(chosen(process.env['PAIRS']).flatMap(needs))])) {
  if (!existsSync(join(COMMANDS, 'pcsd'))) t.plan(0, 'there is no executable');
  for (const pair of chosen(process.env['PAIRS'])) {
    t.test(`${pair.pcs} pcs, ${pair.pcsd} pcsd, ${pair.corosync} Corosync`, (t) => runLifecycle(t, pair));
  }
}
