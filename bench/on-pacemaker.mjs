/**
 * Our shell against crmsh on one node that Debian's Pacemaker runs, in a container. Each change is committed
 * to an idle cluster. Needs root.
 *
 *   node bench/on-pacemaker.mjs
 *
 * RESOURCES (300) and RUNS (7) set the size, and DEBIAN_RELEASE the release.
 */
import { configuration, median, resources, runs, startPacemaker } from './pacemaker-node.mjs';

const { buildPackages } = await import('../dist/js/test/harness/debian/cluster.js');
const { DebianHosts, withDebianHosts } = await import('../dist/js/test/harness/debian/hosts.js');
const { PACKAGES } = await import('../dist/js/test/harness/debian/pacemaker.js');

const CASES = {
  'configure show': () => 'configure show',
  'one-line commit': (id) => `configure location ${id} r1 100: node1`,
  restart: () => 'resource restart r0',
  'restart -w': () => '-w resource restart r0',
  refresh: () => 'resource refresh',
};

async function setUp(hosts) {
  await hosts.upload('node1', buildPackages('deb', undefined, 'tools')[0], '/root/tools.deb');
  await hosts.run('node1', 'dpkg -i tools.deb');
  await startPacemaker(hosts);
  await hosts.run('node1', 'mcrm configure load update -', configuration);
}

/** Wall and CPU seconds of a command and its children. Pacemaker's daemons are not included. */
async function timed(hosts, command) {
  await hosts.run('node1', 'crm_resource --wait');
  const output = await hosts.run('node1', `TIMEFORMAT='%R %U %S'; time ${command} >/dev/null`);
  const [wall, user, system] = output.trim().split('\n').at(-1).split(' ').map(Number);
  return { wall, cpu: user + system };
}

async function compare(hosts, name, words) {
  const times = { mcrm: [], crm: [] };
  // The first run fills the caches.
  for (let run = 0; run <= runs; run++) {
    for (const [shell, list] of Object.entries(times)) {
      const time = await timed(hosts, `${shell} ${words(`${shell}${run}`)}`);
      if (run > 0) list.push(time);
    }
  }
  for (const kind of ['wall', 'cpu']) {
    const [ours, theirs] = Object.values(times).map((list) => median(list.map((time) => time[kind])));
    const figures = `metronome ${ours.toFixed(3)} s, crmsh ${theirs.toFixed(3)} s, ratio ${(ours / theirs).toFixed(2)}`;
    console.log(`${name.padEnd(16)} ${kind.padEnd(5)} ${figures}`);
  }
}

if (withDebianHosts(PACKAGES)) {
  const hosts = await DebianHosts.start(1, PACKAGES);
  try {
    await setUp(hosts);
    const versions = await hosts.run('node1', 'dpkg-query -W pacemaker crmsh | xargs');
    console.log(`${versions.trim()}; ${resources} resources, medians of ${runs} runs`);
    for (const [name, words] of Object.entries(CASES)) await compare(hosts, name, words);
  } finally {
    await hosts.end();
  }
}
