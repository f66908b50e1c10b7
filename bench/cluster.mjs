/**
 * npm run bench:cluster -- [PART…] [OPTIONS]
 *
 *   failover [--nodes 3,5] [--runs 3]   labs on the embedded engine lose nodes in every way
 *   load [--resources 300]              three busy nodes on Corosync, beside the host's Pacemaker
 *   recovery [--runs 3]                 a crashed service restarts, also during a start of 60 s, beside Pacemaker
 *   pairs --ref BIN_DIR [--runs 3]      the start and the evacuation of `load`, alternating with another build
 *   floor [--resources 300]             the agents of `load`, started by plain loops
 *   growth [--sizes 3x300,16x1000]      cost per operation, by nodes x resources
 *   soak [--minutes 30]                 memory, descriptors, threads and files under constant change
 *   scrape                              crm_exporter with 1,000 resources
 *
 * With --ref BIN_DIR,BIN_DIR, `growth` and `scrape` also measure those builds. `load` and `recovery` take one, instead
 * of Pacemaker. The default is `failover load recovery`.
 * All but `failover` and `floor` need root, corosync and pacemaker.
 */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const PARTS = ['failover', 'load', 'recovery', 'pairs', 'floor', 'growth', 'soak', 'scrape'];
const DEFAULTS = { nodes: '3,5', runs: '3', resources: '300', minutes: '30', sizes: '3x300,3x3000,16x1000', ref: '' };

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: Object.fromEntries(Object.keys(DEFAULTS).map((name) => [name, { type: 'string' }])),
});
const unknown = positionals.find((part) => !PARTS.includes(part));
if (unknown !== undefined) {
  console.error(`Unknown part '${unknown}': use ${PARTS.join(', ')}`);
  process.exit(64);
}

// Each part is a process of its own, since most enter a namespace.
const env = { ...process.env, BENCH_OPTIONS: JSON.stringify({ ...DEFAULTS, ...values }) };
for (const part of positionals.length > 0 ? positionals : ['failover', 'load', 'recovery']) {
  const { status } = spawnSync(process.execPath, [at('bench', 'cluster', `${part}.mjs`)], {
    stdio: 'inherit',
    env,
  });
  if (status !== 0) process.exitCode = 1;
}
