/**
 * `crm --host` against `ssh node crm` with crmsh, on one node that Debian's Pacemaker runs, in a container. Each command
 * logs in anew. A proxy delays the connection's bytes, so TCP's slow start is not modelled. Needs root.
 *
 *   node bench/workstation.mjs
 *
 * RESOURCES (300), RUNS (7) and RTT (50, in milliseconds) set the size, and DEBIAN_RELEASE the release.
 */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { loadavg } from 'node:os';
import { configuration, median, resources, runs, startPacemaker } from './pacemaker-node.mjs';

const { PACKAGES } = await import('../dist/js/test/harness/debian/from-workstation.js');
const { addressOf, DebianHosts, withDebianHosts } = await import('../dist/js/test/harness/debian/hosts.js');
const { Workstation } = await import('../dist/js/test/harness/debian/workstation.js');

const rtt = Number(process.env.RTT ?? 50);

function delay(from, to) {
  from.setNoDelay().on('error', () => {});
  from.on('data', (chunk) => setTimeout(() => to.write(chunk), rtt / 2));
  from.on('close', () => setTimeout(() => to.end(), rtt / 2));
}

/** The first wait stands for TCP's handshake. */
const proxy = createServer((client) =>
  setTimeout(() => {
    const server = connect(22, addressOf('node1'));
    delay(client, server);
    delay(server, client);
  }, rtt),
);

async function commits(hosts, workstation) {
  const location = (id) => `configure location ${id} r1 100: node1`;
  const cases = {
    'crm --host': (run) => `crm ${location(`ours${run}`)}`,
    'ssh, crmsh': (run) => `ssh prod crm ${location(`theirs${run}`)}`,
    'ssh, true': () => 'ssh prod true',
  };
  const times = Object.fromEntries(Object.keys(cases).map((name) => [name, []]));
  // The first run fills the caches.
  for (let run = 0; run <= runs; run++)
    for (const [name, command] of Object.entries(cases)) {
      await hosts.run('node1', 'crm_resource --wait');
      const output = await workstation.run(`bash -c 'TIMEFORMAT="%R"; time ${command(run)}' && echo done`);
      const [, seconds] = /([\d.]+)\ndone\n$/.exec(output) ?? [];
      if (seconds === undefined) throw new Error(output);
      if (run > 0) times[name].push(Number(seconds));
    }
  for (const [name, list] of Object.entries(times)) console.log(`${name.padEnd(24)} ${median(list).toFixed(3)} s`);
  console.log(`${'ratio'.padEnd(24)} ${(median(times['crm --host']) / median(times['ssh, crmsh'])).toFixed(2)}`);
}

const KEYS = [
  ['Tab, a resource', `show r${resources - 1}`, new RegExp(`show r${resources - 1} $`)],
  ['Tab, an agent', 'primitive x ocf:pacemaker:Statef', /Stateful $/],
  ['Tab, a parameter', 'primitive x ocf:pacemaker:Dummy params fak', /fake=/],
];

async function tabs(workstation) {
  const terminal = workstation.terminal('crm configure');
  await terminal.shows(/configure# $/);
  for (const [name, typed, answer] of KEYS) {
    const times = [];
    for (let run = 0; run <= runs; run++) {
      await terminal.dialogue([typed, typed]);
      const begin = performance.now();
      await terminal.dialogue(['\t', answer]);
      if (run > 0) times.push(performance.now() - begin);
      await terminal.dialogue(['\u0015', /configure# $/]);
    }
    console.log(`${name.padEnd(24)} ${median(times).toFixed(0)} ms`);
  }
  await terminal.close();
}

if (withDebianHosts(PACKAGES)) {
  const hosts = await DebianHosts.start(1, PACKAGES);
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening');
  const workstation = await Workstation.of(hosts, proxy.address().port);
  try {
    await startPacemaker(hosts);
    await workstation.run(`crm configure load update - <<'END'\n${configuration}\nEND`);
    await commits(hosts, workstation);
    await tabs(workstation);
    console.log(`${'load average'.padEnd(24)} ${loadavg()[0].toFixed(1)}`);
  } finally {
    await hosts.end();
  }
}
