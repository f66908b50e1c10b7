/** What daemons do all year. Each round uses new names, so that whatever is kept by name shows as growth. */
import assert from 'node:assert/strict';
import { parseXml } from '../../../cib/xml/parse.js';
import { Launcher, type LauncherEvent } from '../../../daemon/launcher/core.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Caller, DaemonService } from '../../../lib/ipc/service.js';
import { type Running, runMachine } from '../../../lib/os/machine.js';
import { Reality, simulatedExecutor } from '../../simulator/agents.js';
import { EmbeddedCluster } from '../../simulator/embedded.js';
import { Host } from '../../simulator/host.js';
import { Network } from '../../simulator/network.js';
import { Random } from '../../simulator/random.js';
import { Timeline } from '../../simulator/timeline.js';
import { CIB, type Cluster, MEMBERS } from './cluster.js';

export type Round = (number: number) => Promise<void>;

export interface Workload {
  readonly start: (cluster: Cluster) => Round | Promise<Round>;
  /** Rounds that fill the bounded caches. */
  readonly warmUp: number;
  /** Rounds in `npm test` and in the long suite. */
  readonly quick: number;
  readonly year: number;
}

const DAYS = 365;
const HOURS = 24 * DAYS;
const MINUTES = 60 * HOURS;
const YEAR_MS = 60_000 * MINUTES;
const RESOURCES_PER_COMMIT = 3;
/** More than the attribute manager remembers of deleted attributes, so each round leaves it with none. */
const ATTRIBUTES_PER_ROUND = 120;

const primitive = (id: string): string => `<primitive id="${id}" class="ocf" provider="test" type="Simulated">
  <operations>${[10, 20, 30, 40].map((seconds) => `<op id="${id}-${seconds}" name="monitor" interval="${seconds}s"/>`).join('')}</operations></primitive>`;

/** Create resources, refresh them while they run in every other round, and delete them. */
const commits =
  (cluster: Cluster): Round =>
  async (round) => {
    const ids = Array.from({ length: RESOURCES_PER_COMMIT }, (_, index) => `r${round}-${index}`);
    const haveCopies = (count: number) =>
      cluster.isIdle && ids.every((id) => cluster.reality.places(id).length === count);
    const configure = (primitives: readonly string[]) => {
      const input = parseXml(`<resources>${primitives.join('')}</resources>`);
      return cluster.ask(cluster.node(round), { operation: 'replace', section: 'resources', input });
    };
    const refresh = async () => {
      const requests = cluster.nodes.flatMap(({ controller }) =>
        ids.map((resource) => controller.request({ kind: 'forget', resource })),
      );
      await cluster.finish(Promise.all(requests));
      await cluster.timeline.play(2000);
    };
    await configure(ids.map(primitive));
    await cluster.until(() => haveCopies(1));
    if (round % 2 === 0) await refresh();
    await configure([]);
    await cluster.until(() => haveCopies(0));
    await refresh();
  };

const attributes =
  (cluster: Cluster): Round =>
  async (round) => {
    for (const value of ['1', undefined]) {
      const updates = Array.from({ length: ATTRIBUTES_PER_ROUND }, (_, index) => ({
        name: `a${round}-${index}`,
        value,
      }));
      await cluster.finish(visit(cluster.node(round).attributes, { kind: 'update', updates, wait: 'cluster' }));
      await cluster.timeline.play(2000);
    }
  };

/** A client connects, makes one request and disconnects. */
async function visit(service: DaemonService, body: object): Promise<void> {
  const caller: Caller = {
    pid: 1,
    uid: 0,
    user: 'root',
    groups: [],
    privileged: true,
    program: 'tool',
    send() {},
    sendData() {},
  };
  await service.request(body, caller);
  service.gone?.(caller);
}

const clients =
  (cluster: Cluster): Round =>
  async (round) => {
    const node = cluster.node(round);
    await cluster.finish(
      Promise.all([
        node.cib.ask({ operation: 'query', xpath: `//primitive[@id='r${round}']` }),
        visit(node.attributes, { kind: 'query', name: '#feature-set' }),
        visit(node.fencer.driver, { kind: 'listen' }),
        visit(node.executor, { kind: 'listen' }),
        visit(node.controller, { kind: 'nodes' }),
      ]),
    );
  };

const fencing =
  (cluster: Cluster): Round =>
  async (round) => {
    const request = { target: 'outsider', action: 'reboot', timeout: 60_000 } as const;
    await cluster.finish(cluster.node(round).fencer.client(`tool${round}`).fence(request));
    assert.equal(cluster.power.switched.splice(0).length, 1);
  };

/** With a cleanup, the fencing history need not be filled first. */
const unfencing =
  (cluster: Cluster): Round =>
  async (round) => {
    const { fencer } = cluster.node(round);
    const { state } = await cluster.finish(
      fencer.client('tool').fence({ target: 'outsider', action: 'on', timeout: 60_000 }),
    );
    assert.equal(state, 'success');
    await cluster.finish(visit(fencer.driver, { kind: 'forget-history' }));
  };

const partitions =
  (cluster: Cluster): Round =>
  async (round) => {
    const { controller } = cluster.node(round).controller;
    cluster.membership.partition(MEMBERS.map(({ id }) => id).filter((id) => id !== controller.self.id));
    await cluster.until(() => !controller.isQuorate() && controller.state === 'S_IDLE');
    cluster.membership.heal();
    await cluster.until(() => controller.isQuorate() && cluster.isIdle);
  };

/** The scheduler logs a deprecation that names the clone. */
const deprecations =
  (cluster: Cluster): Round =>
  async (round) => {
    const meta =
      '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/><nvpair id="n" name="master-max" value="1"/></meta_attributes>';
    const cib = CIB.replace(
      '<resources/>',
      `<resources><clone id="c${round}">${meta}${primitive('r')}</clone></resources>`,
    );
    await cluster.node(round).scheduler.request({ cib, now: 0, transition: round });
  };

const monitor = (resource: string, interval: number): ResourceAction => ({
  resource,
  agent: { standard: 'ocf', provider: 'test', type: 'Simulated' },
  action: 'monitor',
  interval,
  timeout: 20_000,
  startDelay: 0,
  parameters: {},
  userData: '',
});

/** A minute of an executor with a 10 s monitor, in which a rare monitor comes and goes. */
async function monitors(): Promise<Round> {
  const timeline = new Timeline();
  const reality = new Reality();
  const executor = simulatedExecutor('node1', new Host(timeline), new Random(1), reality);
  let runs = 0;
  reality.onEnd(() => runs++);
  await executor.execute(monitor('frequent', 10_000));
  await executor.execute(monitor('yearly', YEAR_MS));
  return async (round) => {
    runs = 0;
    await executor.execute(monitor(`r${round}`, YEAR_MS));
    await timeline.play(60_000);
    await executor.forget(`r${round}`);
    timeline.dropCancelled();
    assert(runs >= 6);
  };
}

/** Ten minutes of liveness checks, and a respawn. */
function supervision(): Round {
  const timeline = new Timeline();
  let pid = 0;
  const launcher: Running<LauncherEvent> = runMachine(new Launcher(), new Host(timeline).clock, (effect) => {
    if (effect.kind === 'launch') launcher.post({ kind: 'started', name: effect.name, pid: ++pid });
    if (effect.kind === 'ping') launcher.post({ kind: 'answered', name: effect.name });
  });
  launcher.post({ kind: 'start' });
  return async () => {
    const before = pid;
    launcher.post({ kind: 'ended', name: 'pacemaker-attrd', end: undefined });
    timeline.run(600_000);
    assert.equal(pid, before + 1);
  };
}

/** A client of the embedded engine joins a group, and sends messages through a partition and a merge. */
function rings(): Round {
  const timeline = new Timeline();
  const network = new Network(timeline, new Random(1));
  const engines = new EmbeddedCluster(network, MEMBERS);
  for (const { id } of MEMBERS) engines.start(id, new Host(timeline));
  timeline.run(5000);
  const finish = async <Result>(work: Promise<Result>): Promise<Result> => {
    await timeline.play(500);
    return work;
  };
  return async (round) => {
    const membership = await finish(engines.connect(1, round));
    let received = 0;
    const group = await finish(membership.join(`group${round}`, { changed() {}, received: () => void received++ }));
    for (const sides of [[[1, 2], [3]], [[1, 2, 3]]]) {
      network.heal();
      network.split(sides);
      for (let count = 0; count < 50; count++) group.send(Buffer.alloc(500));
      timeline.run(4000);
      assert.equal(membership.view.members.length, sides[0]?.length);
    }
    assert.equal(received, 100);
    membership.close();
  };
}

export const WORKLOADS: Readonly<Record<string, Workload>> = {
  commits: { start: commits, warmUp: 2, quick: 6, year: DAYS },
  deprecations: { start: deprecations, warmUp: 10, quick: 150, year: HOURS },
  attributes: { start: attributes, warmUp: 1, quick: 3, year: DAYS },
  clients: { start: clients, warmUp: 30, quick: 300, year: MINUTES },
  unfencing: { start: unfencing, warmUp: 3, quick: 9, year: DAYS },
  // The history drops 250 of its 500 entries when it is full. Both runs begin with none, and end 20 entries after a drop.
  fencing: { start: fencing, warmUp: 520, quick: 0, year: 770 },
  // Last of those on the cluster: the simulated cluster layer keeps all messages until a membership change.
  partitions: { start: partitions, warmUp: 3, quick: 3, year: DAYS },
  monitors: { start: monitors, warmUp: 10, quick: 200, year: MINUTES },
  supervision: { start: supervision, warmUp: 2, quick: 100, year: MINUTES / 10 },
  rings: { start: rings, warmUp: 3, quick: 30, year: DAYS },
};
