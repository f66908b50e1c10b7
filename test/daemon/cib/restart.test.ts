/** All CIB managers stop cleanly and start again while the cluster layer keeps running, and so keeps quorum. */
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import { Host } from '../../simulator/host.js';
import { FakeMembership } from '../../simulator/membership.js';
import { Random } from '../../simulator/random.js';
import { type SimulatedCib, startCib } from '../../simulator/replicated-cib.js';
import { FIRST_SEED } from '../../simulator/seeds.js';
import { Timeline } from '../../simulator/timeline.js';
import { freshDisk } from './simulation.js';

const IDS = [1, 2, 3];
const START_ORDERS = IDS.flatMap((first) => {
  const rest = IDS.filter((id) => id !== first);
  return [rest, [...rest].reverse()].map((others) => [first, ...others]);
});
/** The leader stops first, or last. */
const STOP_ORDERS = [IDS, [...IDS].reverse()];
/** Longer than the timeout for disks; twice that is shorter than the timeout for a missing daemon. */
const STEP_MS = 8000;
const LONG_STEP_MS = 30_000;

class Cluster {
  readonly acknowledged: string[] = [];
  readonly requested: string[] = [];
  private readonly timeline = new Timeline();
  private readonly random = new Random(FIRST_SEED);
  private readonly membership: FakeMembership;
  private readonly disks = new Map(IDS.map((id) => [id, freshDisk()]));
  private readonly running = new Map<number, { host: Host; connection: Membership; cib: SimulatedCib }>();
  private pid = 0;

  /** @param hasDevice the last daemon can then have quorum of its own, so no stop hands custody to all nodes */
  constructor(hasDevice: boolean) {
    const nodes = IDS.map((id) => ({ id, name: `node${id}` }));
    this.membership = new FakeMembership(this.timeline, this.random, nodes, { hasDevice });
    for (const id of IDS) this.membership.start(id, new Host(this.timeline));
  }

  /** Starts daemons in turn. Each gets a request for a change at once. */
  async start(order: readonly number[], stepMs = STEP_MS): Promise<void> {
    for (const id of order) {
      const host = new Host(this.timeline);
      const pid = ++this.pid;
      const connection = this.membership.connect(id, pid, host);
      const starting = startCib(host, this.random, this.disks.get(id)!, `boot-${pid}`, connection, pid, () => {});
      void starting.then((cib) => {
        this.running.set(id, { host, connection, cib });
        this.change(cib);
      });
      await this.timeline.play(stepMs);
    }
  }

  /** Stops daemons in turn. Each makes a change first. */
  async stop(order: readonly number[]): Promise<void> {
    for (const id of order) {
      const { host, connection, cib } = this.running.get(id)!;
      this.change(cib);
      await this.timeline.play(STEP_MS);
      void cib.driver.stop().then(() => {
        connection.close();
        host.crash();
      });
      await this.timeline.play(STEP_MS);
    }
  }

  /** The acknowledged changes that any node lacks. */
  async lostChanges(): Promise<string[]> {
    const queries = [...this.running.values()].map(({ cib }) => cib.ask({ operation: 'query' }));
    await this.timeline.play(STEP_MS);
    const texts = (await Promise.all(queries)).map((answer) => (answer instanceof Error ? '' : answer.text));
    return this.acknowledged.filter((id) => !texts.every((text) => text.includes(`"${id}"`)));
  }

  private change(cib: SimulatedCib): void {
    const id = `change-${this.requested.length}`;
    this.requested.push(id);
    const input = parseXml(`<cluster_property_set id="${id}"/>`);
    void cib.ask({ operation: 'create', section: 'crm_config', input }).then((answer) => {
      if (!(answer instanceof Error)) this.acknowledged.push(id);
    });
  }
}

async function stoppedCluster(order: readonly number[], hasDevice = true): Promise<Cluster> {
  const cluster = new Cluster(hasDevice);
  await cluster.start(IDS);
  await cluster.stop(order);
  return cluster;
}

t.test('no change is lost or refused, in whichever order the daemons start', async (t) => {
  for (const stops of STOP_ORDERS)
    for (const starts of START_ORDERS) {
      const cluster = await stoppedCluster(stops);
      await cluster.start(starts);
      t.same(await cluster.lostChanges(), [], `stop ${stops}, start ${starts}`);
      t.same(cluster.acknowledged.sort(), cluster.requested.sort());
    }
});

t.test('without a quorum device, only the change that the last daemon makes alone is provisional', async (t) => {
  for (const stops of STOP_ORDERS)
    for (const starts of START_ORDERS) {
      const cluster = await stoppedCluster(stops, false);
      const alone = cluster.requested.at(-1);
      await cluster.start(starts);
      t.same(await cluster.lostChanges(), [], `stop ${stops}, start ${starts}`);
      t.same(cluster.acknowledged.sort(), cluster.requested.filter((id) => id !== alone).sort());
    }
});

t.test('if the last daemon to stop starts first, the others may take any time', async (t) => {
  for (const stops of STOP_ORDERS) {
    const cluster = await stoppedCluster(stops);
    await cluster.start([...stops].reverse(), LONG_STEP_MS);
    t.same(await cluster.lostChanges(), [], `stop ${stops}`);
  }
});

t.test('a majority does not wait forever for a daemon that stays stopped', async (t) => {
  const cluster = await stoppedCluster(IDS);
  await cluster.start([3]);
  await cluster.start([2], LONG_STEP_MS);
  t.same(cluster.acknowledged.sort(), cluster.requested.sort());
});
