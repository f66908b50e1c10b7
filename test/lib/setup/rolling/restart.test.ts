import t from 'tap';
import { Interruption } from '../../../../lib/hosts/interruption.js';
import type { Setup } from '../../../../lib/hosts/setup.js';
import { sshHosts } from '../../../../lib/hosts/ssh-hosts.js';
import { servicesBy } from '../../../../lib/os/processes/services.js';
import { StackTools } from '../../../../lib/setup/migration/stack.js';
import { DaemonRestart } from '../../../../lib/setup/rolling/restart.js';
import { fakeCluster } from '../../hosts/fake.js';

const NODES = ['n1', 'n2', 'n3'];
const TARGET = { name: 'new', directory: '/new' };

interface Conditions {
  readonly batch?: readonly string[];
  readonly stopped?: readonly string[];
  /** The number of queries that fail before a CIB manager answers. */
  readonly refusals?: number;
}

/** @returns the steps, and the message of a failure. A stop is listed when it begins and when it has ended. */
async function restart({ batch = NODES, stopped = [], refusals = 0 }: Conditions): Promise<string[]> {
  const steps: string[] = [];
  let queries = 0;
  const { runner, node } = fakeCluster(NODES, ([program], { name }) => {
    if (program !== '/new/cibadmin') return {};
    if (queries++ < refusals) return { status: 102 };
    steps.push(`${name} answers`);
    return {};
  });
  for (const name of NODES) node(name).services.set('pacemaker', { active: !stopped.includes(name), enabled: true });
  const real = servicesBy(runner);
  const services: Setup['services'] = {
    ...real,
    async start(host, service) {
      steps.push(`start ${host}`);
      await real.start(host, service);
    },
    async stop(host, service) {
      steps.push(`stop ${host}`);
      await real.stop(host, service);
      steps.push(`${host} stopped`);
    },
  };
  let now = 0;
  const sleep = async (milliseconds: number): Promise<void> => {
    now += milliseconds;
  };
  const env: Setup['context']['env'] = { COROSYNC_MAIN_CONFIG_FILE: '/nonexistent' };
  const context = { env, now: () => new Date(now), sleep } as Setup['context'];
  const hosts = sshHosts(context, runner, services);
  const setup = { runner, services, context, hosts, interruption: new Interruption() } as Setup;
  const daemons = new DaemonRestart(setup);
  await daemons.stop(batch);
  await daemons.start(new StackTools(setup, TARGET), async () => {}).catch(({ message }) => steps.push(message));
  return steps;
}

t.test('one node stops after all others, and serves the CIB before any other starts', async (t) => {
  t.same(await restart({ refusals: 3 }), [
    'stop n2',
    'stop n3',
    'n2 stopped',
    'n3 stopped',
    'stop n1',
    'n1 stopped',
    'start n1',
    'n1 answers',
    'start n2',
    'start n3',
  ]);
});

t.test('a resumed run starts with the same node', async (t) => {
  const starts = ['start n1', 'n1 answers', 'start n2', 'start n3'];
  t.same(await restart({ stopped: ['n2', 'n3'] }), ['stop n1', 'n1 stopped', ...starts]);
  t.same(await restart({ stopped: NODES }), starts);
});

t.test('a node that was down while others ran does not start first', async (t) => {
  t.same(await restart({ stopped: ['n1'] }), [
    'stop n3',
    'n3 stopped',
    'stop n2',
    'n2 stopped',
    'start n2',
    'n2 answers',
    'start n1',
    'start n3',
  ]);
});

t.test('the others stay stopped if the first node does not serve the CIB', async (t) => {
  t.same(await restart({ stopped: NODES, refusals: Number.POSITIVE_INFINITY }), [
    'start n1',
    'n1: did not rejoin the cluster; see its pacemaker.log (waited 300 seconds)',
  ]);
});

t.test('a single node just restarts', async (t) => {
  t.same(await restart({ batch: ['n2'] }), ['stop n2', 'n2 stopped', 'start n2']);
});
