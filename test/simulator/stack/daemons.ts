/** The `main` of each daemon: it connects the real driver to the simulated host. */

import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { AttributesDriver } from '../../../daemon/attributes/driver.js';
import { StatusSection } from '../../../daemon/attributes/status.js';
import type { Driver } from '../../../daemon/cib/driver.js';
import type { ControllerDriver } from '../../../daemon/controller/driver.js';
import { startController } from '../../../daemon/controller/startup.js';
import { hasLeftResourcesRunning } from '../../../daemon/fencer/left-running.js';
import { SecretSource } from '../../../lib/agents/secret-source.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { concerns } from '../../../lib/clients/cib/touches.js';
import { executorOver } from '../../../lib/clients/executor/live.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import { connectWithRetry, reconnecting } from '../../../lib/clients/retry.js';
import type { SchedulingRequest } from '../../../lib/clients/scheduler/scheduler.js';
import { FENCING, readConfiguration } from '../../../lib/fencing/configuration.js';
import type { DaemonService } from '../../../lib/ipc/service.js';
import type { ClusterEvent } from '../../../lib/os/logging/events.js';
import { PANIC } from '../../../lib/os/processes/panic.js';
import type { LocalSystem } from '../../../lib/os/processes/system.js';
import { graphXml } from '../../../lib/scheduler/graph/graph-xml.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { executorDriver } from '../agents.js';
import { FakeFencer, TRAITS } from '../fencer.js';
import { startCib } from '../replicated-cib.js';
import type { Daemon, Machine } from './machine.js';
import type { Process } from './process.js';
import type { RemoteHost } from './remote.js';
import type { Site } from './site.js';

export const RUN_DIRECTORY = '/run';
const EXIT_DISCONNECTED = 102;
/** Enough that the number of cores limits no transition. */
const CORES = 64;

/** A process that the launcher has started. */
export interface Spawned {
  readonly site: Site;
  readonly machine: Machine;
  readonly process: Process;
  readonly system: LocalSystem;
  readonly env: NodeJS.ProcessEnv;
}

export function calculate({ cib, now, transition }: SchedulingRequest): string {
  const cluster = schedule(parseXml(cib), { now, noCounts: true, safeguards: true });
  return serialize(graphXml(cluster, cluster.graph ?? { synapses: [] }, transition));
}

/** Daemons exit when they lose the CIB manager. */
async function requireCib({ machine, process }: Spawned, program: string): Promise<LiveClient> {
  const cib = await connectWithRetry(() => machine.openCib(process, program), process.clock);
  cib.onClosed(() => process.exit(EXIT_DISCONNECTED));
  return cib;
}

export function openMembership({ site, machine, process, system }: Spawned): Membership {
  const membership = site.membership.connect(machine.node.id, system.pid, process);
  process.onExit(() => membership.close());
  const { value } = membership;
  if (site.configuration.hasTwoNode) membership.value = async (key) => (key === 'quorum.two_node' ? '1' : value(key));
  return membership;
}

async function runCib(spawned: Spawned): Promise<Driver> {
  const { site, machine, process, system, env } = spawned;
  const { name } = machine.node;
  const log = (text: string, event?: ClusterEvent): void => {
    site.eventLogs?.record(name, 'pacemaker-based', event);
    site.note(`${name} cib ${text}`);
  };
  const membership = openMembership(spawned);
  const health = site.diskFaults.of(name);
  const run = env['METRONOME_RUN'] as string;
  const { runRollback } = site;
  const rollBack = runRollback && ((_: Driver, revision: string) => runRollback(machine, revision));
  const files = site.secretFiles.of(name);
  const { pid } = system;
  return (await startCib(process, site.random, machine.disk, run, membership, pid, log, health, rollBack, files))
    .driver;
}

async function runFencer(spawned: Spawned): Promise<DaemonService> {
  const { site, machine, process } = spawned;
  const { node } = machine;
  const { fencing, cib, fenceAgentMs } = site.configuration;
  const traits = fencing === 'disk' ? { ...TRAITS, unfences: true, onTarget: ['on'] } : TRAITS;
  const client = await requireCib(spawned, 'pacemaker-fenced');
  const fencer = await FakeFencer.start(process, openMembership(spawned), site.random, site.power, {
    async describe() {
      if (fenceAgentMs.metadata > 0)
        await new Promise<void>((done) => process.after(site.random.between(0, fenceAgentMs.metadata), done));
      return traits;
    },
    hasLeftResourcesRunning: (target) => hasLeftResourcesRunning(client, target, process.clock.now()),
    boot: machine.bootId,
    followsCib: true,
    panic: () => process.exit(PANIC),
    log(level, text, event) {
      if (!process.hasCrashed) site.eventLogs?.record(node.name, 'pacemaker-fenced', event);
      if (level !== 'info' && !process.hasCrashed) site.note(`${node.name} fencer ${level}: ${text}`);
    },
  });
  fencer.driver.onEvent((event) => event.kind === 'fenced' && site.onFencingResult(event.action));
  const reader = { node: node.name, now: process.clock.now(), watchdogSeconds: machine.watchdogSeconds };
  if (site.configuration.followsDevices) {
    const read = async (): Promise<void> =>
      fencer.driver.configure(readConfiguration(parseXml(await client.queryText({ operation: 'query' })), reader));
    await client.subscribe(
      ({ patch }) => concerns(patch, FENCING) && fencer.driver.awaitConfiguration(read()),
      FENCING,
    );
    await read();
    return fencer.driver;
  }
  // Operators change nothing that concerns the fencer, so it reads the initial CIB.
  const nodes = site.hosts.map(({ id, name }) => `<node id="${id}" uname="${name}"/>`);
  const configuration = readConfiguration(parseXml(cib.replace('<nodes>', `$&${nodes.join('')}`)), reader);
  // It accepts requests before it has read the CIB.
  process.after(site.random.between(0, fenceAgentMs.metadata / 3), () => fencer.driver.configure(configuration));
  return fencer.driver;
}

async function runExecutor({ site, machine, process }: Spawned): Promise<DaemonService> {
  const { name } = machine.node;
  const driver = executorDriver(
    name,
    process,
    site,
    (_address, _port, remote) => (site.remotes.get(remote) as RemoteHost).connect(process, name),
    site.configuration.runsDevices
      ? async () => fencerOver(await machine.connect(process, 'fencer', 'pacemaker-execd'))
      : undefined,
    new SecretSource({
      clock: process.clock,
      connect: reconnecting(() => machine.openCib(process, 'pacemaker-execd'), process.clock),
      readFile: (resource, parameter) => site.secretFiles.read(name, resource, parameter),
    }),
  );
  process.onStop = () => {
    machine.closeSocket('executor');
    void driver.stop().then(() => process.exit(0));
  };
  return driver;
}

async function runAttributes(spawned: Spawned): Promise<DaemonService> {
  const { site, machine, process, system, env } = spawned;
  const section = new StatusSection(() => machine.openCib(process, 'pacemaker-attrd'));
  let driver: AttributesDriver | undefined;
  const watcher = {
    overwritten: (by: string) => driver?.overwritten(by),
    alerts() {},
    closed: () => process.exit(EXIT_DISCONNECTED),
  };
  await connectWithRetry(() => section.watch(watcher), process.clock);
  driver = await AttributesDriver.start({
    membership: openMembership(spawned),
    pid: system.pid,
    clock: process.clock,
    log: (_level, _text, event) => site.eventLogs?.record(machine.node.name, 'pacemaker-attrd', event),
    isRespawned: env['PCMK_respawned'] === 'true',
    standAlone: false,
    findRemote: (name) => section.findRemote(name),
    write: async (write) => {
      site.dampened.check(write);
      await section.write(write);
    },
  });
  return driver;
}

async function runScheduler({ site: { random, eventLogs }, process }: Spawned): Promise<DaemonService> {
  return {
    request: (body) =>
      new Promise((resolve) => {
        const duration = random.between(1, random.chance(0.1) ? 2000 : 30);
        const request = body as SchedulingRequest;
        process.after(duration, () => resolve({ graph: calculate(request), inputFile: eventLogs?.save(request) }));
      }),
  };
}

function runController(spawned: Spawned): Promise<ControllerDriver> {
  const { site, machine, process, system, env } = spawned;
  const { clock } = process;
  const connect = (daemon: Daemon) => machine.connect(process, daemon);
  const scheduler = reconnecting(() => connect('scheduler'), clock);
  const lifetime = {
    stop: () => process.exit(0),
    end: (status: number) => process.exit(status),
    lose: (_what: string, status = EXIT_DISCONNECTED) => process.exit(status),
  };
  process.onStop = () => lifetime.stop();
  return startController({
    env,
    lifetime,
    clock,
    files: system.files,
    runDirectory: RUN_DIRECTORY,
    boot: machine.bootId,
    log(level, text, event) {
      if (process.hasCrashed) return;
      const node = machine.node.name;
      const at = clock.now();
      site.note(`${node} ${level}: ${text}`);
      site.eventLogs?.record(node, 'pacemaker-controld', event);
      if (event) site.events.push({ ...event, at, time: new Date(at).toISOString(), node, program: 'controller' });
    },
    uuid: () => site.uuid(),
    processors: () => ({ average: 0, cores: CORES }),
    readVotes: async (members) => site.votesOf(members),
    callHeld: (from, nodes) => site.callHeld(from, nodes),
    findWatchdog: () => machine.watchdogSeconds,
    openMembership: async () => openMembership(spawned),
    openCib: () => machine.openCib(process, 'pacemaker-controld'),
    openExecutor: async () => executorOver(await connect('executor')),
    scheduler: async () => {
      const connection = await scheduler();
      return { ...connection, schedule: (request) => connection.request(request) };
    },
    fencer: reconnecting(async () => fencerOver(await connect('fencer')), clock),
    attributes: reconnecting(async () => attributesOver(await connect('attributes')), clock),
  });
}

/** Each resolves when the daemon listens, and throws a `CibError` if it cannot start. */
export const MAINS: Readonly<Record<Daemon, (spawned: Spawned) => Promise<DaemonService | Driver>>> = {
  cib: runCib,
  fencer: runFencer,
  executor: runExecutor,
  attributes: runAttributes,
  scheduler: runScheduler,
  controller: runController,
};
