import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { RemoteWatchdog } from '../../../daemon/executor/watchdog/driver.js';
import { Lease } from '../../../daemon/executor/watchdog/lease.js';
import { disklessSbd } from '../../../daemon/executor/watchdog/settings.js';
import { alreadyEnded } from '../../../lib/agents/execute.js';
import { setStandby } from '../../../lib/clients/cib/start-state.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import { readConfiguration } from '../../../lib/fencing/configuration.js';
import { cibWith, pairs } from '../../harness/cib.js';
import { SharedCib } from '../../simulator/cib.js';
import { Host } from '../../simulator/host.js';
import { Random } from '../../simulator/random.js';
import { Timeline } from '../../simulator/timeline.js';

const options = (values: Record<string, string>): string => pairs('cluster_property_set', 'o', values);
const CIB = cibWith({
  crm_config: options({ 'stonith-watchdog-timeout': '15' }),
  resources: '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>',
});

/** A remote node with SBD_WATCHDOG_TIMEOUT=5, connected to a fake cluster node. */
class Remote {
  readonly timeline = new Timeline();
  readonly cib = new SharedCib(CIB, new Random(1), () => 0);
  clusterNode = new Host(this.timeline);
  isQuorate = true;
  isMonitored = true;
  isHealthy = true;
  isMarked = false;
  hasPanicked = false;
  history: Partial<FencingAction>[] = [];

  readonly watchdog = new RemoteWatchdog({
    clock: new Host(this.timeline).clock,
    log() {},
    seconds: 5,
    connect: async () => {
      const host = this.clusterNode;
      const reply = <Value>(value: Value) => new Promise<Value>((resolve) => host.after(1, () => resolve(value)));
      const self = { id: 0, name: 'far', isMember: true };
      return {
        cib: this.cib.connect(host, { onView() {} } as unknown as Membership),
        controller: { nodes: () => reply({ self, nodes: [], isQuorate: this.isQuorate }) },
        fencer: { history: () => reply(this.history as FencingAction[]) },
        close() {},
      };
    },
    isMonitored: () => this.isMonitored,
    reportHealth: (isHealthy) => (this.isHealthy = isHealthy),
    markNeeded: (isNeeded) => (this.isMarked = isNeeded),
    panic: () => (this.hasPanicked = true),
  });

  static async withResource(): Promise<Remote> {
    const remote = new Remote();
    // The first change of this kind loads modules, which takes real time
    await remote.cib.perform(setStandby({ id: 1, name: 'n1' }, 'off'));
    remote.watchdog.tick();
    remote.watchdog.hostChanged(true);
    remote.run('start', 0);
    return remote.after(20);
  }

  run(action: string, exit: number, interval = 0): void {
    const request = { resource: 'db', action, interval } as ResourceAction;
    this.watchdog.track(request, () => alreadyEnded({ status: 'done', exit }));
  }

  setOptions = (values: Record<string, string>) =>
    this.cib.perform({ operation: 'modify', section: 'crm_config', input: parseXml(options(values)) });

  async after(seconds: number): Promise<this> {
    await this.timeline.play(1000 * seconds);
    return this;
  }

  /** Whether a fencer would assume that the node self-fences. */
  get isAssumed(): boolean {
    const { watchdog } = readConfiguration(this.cib.root.clone(), { node: 'n1', now: 0, watchdogSeconds: 5 });
    return watchdog?.nodes.includes('far') === true;
  }
}

type Change = (remote: Remote) => unknown;

t.test('self-fencing is assumed only after the promise, and with a safe timeout', async (t) => {
  t.notOk(new Remote().isAssumed);
  const remote = await Remote.withResource();
  t.same([remote.isAssumed, remote.isHealthy, remote.isMarked, remote.hasPanicked], [true, true, true, false]);
  await remote.setOptions({ 'stonith-watchdog-timeout': '14' });
  t.notOk(remote.isAssumed);
});

t.test('a node that the cluster may have given up resets itself in time', async (t) => {
  const faults: Record<string, Change> = {
    'cut off': (remote) => remote.clusterNode.crash(),
    disconnected: (remote) => remote.watchdog.hostChanged(false),
    'connected to a minority': (remote) => (remote.isQuorate = false),
    'being fenced': (remote) => remote.history.push({ state: 'pending', action: 'reboot' }),
    'maintenance mode is forced in a minority'(remote) {
      remote.isQuorate = false;
      return remote.setOptions({ 'maintenance-mode': 'true' });
    },
    'cut off after a failed monitor and stop'(remote) {
      remote.run('monitor', 7, 10_000);
      remote.run('stop', 1);
      remote.clusterNode.crash();
    },
  };
  for (const [name, inject] of Object.entries(faults)) {
    const remote = await Remote.withResource();
    await inject(remote);
    t.notOk((await remote.after(5)).isHealthy, name);
    t.ok((await remote.after(5)).hasPanicked, name);
  }
});

t.test('a node stays up', async (t) => {
  const events: Record<string, Change> = {
    'disconnected without active resources'(remote) {
      remote.run('stop', 0);
      remote.watchdog.hostChanged(false);
    },
    'fenced earlier, and being unfenced': (remote) =>
      remote.history.push({ state: 'success', action: 'reboot' }, { state: 'pending', action: 'on' }),
    async 'another cluster node takes over in time'(remote) {
      remote.clusterNode.crash();
      await remote.after(6);
      remote.clusterNode = new Host(remote.timeline);
      remote.watchdog.hostChanged(true);
    },
  };
  for (const [name, happen] of Object.entries(events)) {
    const remote = await Remote.withResource();
    await happen(remote);
    await remote.after(30);
    t.same([remote.isAssumed, remote.isHealthy, remote.hasPanicked], [true, true, false], name);
  }
});

t.test('the promise is withdrawn', async (t) => {
  const reasons: Record<string, Change> = {
    'sbd has stopped': (remote) => (remote.isMonitored = false),
    'maintenance mode': (remote) => remote.setOptions({ 'maintenance-mode': 'true' }),
    shutdown: (remote) => void remote.watchdog.withdraw(),
  };
  for (const [name, happen] of Object.entries(reasons)) {
    const remote = await Remote.withResource();
    await happen(remote);
    (await remote.after(3)).clusterNode.crash();
    (await remote.after(30)).watchdog.close();
    t.same([remote.isAssumed, remote.isMarked, remote.hasPanicked], [false, false, false], name);
  }
});

t.test('a shutdown that cannot withdraw the promise resets the host', async (t) => {
  const remote = await Remote.withResource();
  remote.watchdog.hostChanged(false);
  await remote.watchdog.withdraw();
  remote.watchdog.close();
  t.ok(remote.hasPanicked);
});

t.test("sbd's settings", async (t) => {
  const read = (env: NodeJS.ProcessEnv) => disklessSbd({ SBD_WATCHDOG_TIMEOUT: '5', ...env });
  t.same(read({ SBD_DEVICE: '' }), { seconds: 5, node: undefined });
  t.same(read({ SBD_OPTS: '-n far-d -1 60' }), { seconds: 60, node: 'far-d' });
  for (const env of [{ SBD_DEVICE: '/dev/sdb' }, { SBD_OPTS: '-d /dev/sdb' }, { SBD_WATCHDOG_TIMEOUT: '0' }])
    t.equal(read(env), undefined);
});

t.test('a resource needs the lease unless its probe shows that it is stopped', async (t) => {
  for (const [status, exit, isNeeded] of [
    ['done', 0, true],
    ['timeout', 1, true],
    ['noSecrets', 1, true],
    ['done', 7, false],
    ['notInstalled', 5, false],
  ] as const) {
    const lease = new Lease(5000);
    lease.isPromised = true;
    lease.ended({ resource: 'a', action: 'monitor', interval: 0 }, { status, exit });
    t.equal(lease.isNeeded, isNeeded, `${status} ${exit}`);
  }
});
