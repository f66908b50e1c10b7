/** Three nodes with their real daemons. Unlike the simulator's stack, this keeps no record of what they do. */
import assert from 'node:assert/strict';
import type { Request } from '../../../cib/operations/request.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import { AttributesDriver } from '../../../daemon/attributes/driver.js';
import { writeRequest } from '../../../daemon/attributes/status.js';
import { ControllerDriver } from '../../../daemon/controller/driver.js';
import type { ExecutorDriver } from '../../../daemon/executor/driver.js';
import { SavedInputs } from '../../../daemon/scheduler/inputs.js';
import { SchedulerService } from '../../../daemon/scheduler/service.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import { executorOver } from '../../../lib/clients/executor/live.js';
import { fencerOver } from '../../../lib/clients/fencer/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { Disk } from '../../daemon/cib/disk.js';
import { connectTo, executorDriver, Reality } from '../../simulator/agents.js';
import { FakeFencer, FakePower } from '../../simulator/fencer.js';
import { FakeMembership } from '../../simulator/membership.js';
import { Random } from '../../simulator/random.js';
import { type SimulatedCib, startCib } from '../../simulator/replicated-cib.js';
import { cibClient } from '../../simulator/stack/cib-client.js';
import { Process, Socket } from '../../simulator/stack/process.js';
import { Timeline } from '../../simulator/timeline.js';

export const MEMBERS: readonly Member[] = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));

const TIMEOUT_MS = 300_000;
/** Beyond the ids of short-lived clients. */
const DAEMON_CLIENTS = 2 ** 40;

export const CIB = `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config><cluster_property_set id="options">
    <nvpair id="fencing" name="stonith-enabled" value="false"/>
    <nvpair id="inputs" name="pe-input-series-max" value="0"/>
    <nvpair id="warnings" name="pe-warn-series-max" value="0"/>
    <nvpair id="errors" name="pe-error-series-max" value="0"/>
  </cluster_property_set></crm_config><nodes/><resources/><constraints/></configuration><status/></cib>`;

export interface Daemons {
  readonly disk: Disk;
  readonly cib: SimulatedCib;
  readonly attributes: AttributesDriver;
  readonly fencer: FakeFencer;
  readonly executor: ExecutorDriver;
  readonly scheduler: SchedulerService;
  readonly controller: ControllerDriver;
}

const log = (): void => {};

export class Cluster {
  readonly timeline = new Timeline();
  readonly random = new Random(1);
  readonly host = new Process(this.timeline);
  readonly reality = new Reality();
  readonly power = new FakePower(this.random, { failing: 0, late: 0 }, () => {});
  readonly membership = new FakeMembership(this.timeline, this.random, MEMBERS);
  nodes: readonly Daemons[] = [];

  static async start(): Promise<Cluster> {
    // Simulated time would pass while a module loads.
    await Promise.all([loadEngine(), import('../../../cib/upgrade/configured.js')]);
    const cluster = new Cluster();
    cluster.nodes = await cluster.finish(Promise.all(MEMBERS.map((member) => cluster.startNode(member))));
    await cluster.until(() => cluster.isIdle);
    return cluster;
  }

  /** Takes the nodes in turn. */
  node(round: number): Daemons {
    return this.nodes[round % this.nodes.length] as Daemons;
  }

  get isIdle(): boolean {
    const states = this.nodes.map(({ controller }) => controller.controller.state);
    return states.sort().join() === 'S_IDLE,S_NOT_DC,S_NOT_DC';
  }

  async until(holds: () => boolean): Promise<void> {
    if (!holds()) await this.timeline.play(TIMEOUT_MS, holds);
    if (!holds()) assert.fail(`timed out waiting for ${holds}`);
  }

  /** Let time pass until the work has ended. */
  async finish<Result>(work: Promise<Result>): Promise<Result> {
    let hasEnded = false;
    void Promise.allSettled([work]).then(() => {
      hasEnded = true;
    });
    await this.until(() => hasEnded);
    return work;
  }

  /** @returns the text of the reply */
  async ask({ cib }: Pick<Daemons, 'cib'>, request: Request): Promise<string> {
    const answer = await this.finish(cib.ask(request));
    if (answer instanceof Error) throw answer;
    return answer.text;
  }

  private async startNode({ id, name }: Member): Promise<Daemons> {
    const { host, random, reality, membership } = this;
    const { clock } = host;
    membership.start(id, host);
    const disk = new Disk();
    disk.put('/var/lib/pacemaker/cib/cib.xml', CIB);
    const cib = await startCib(host, random, disk, 'boot', membership.connect(id, 1), 1, log);
    const openCib = (pid: number, program: string) =>
      cibClient(cib.driver, new Socket(host, host, random), DAEMON_CLIENTS + pid, program);
    const status = openCib(2, 'pacemaker-attrd');
    const attributes = await AttributesDriver.start({
      membership: membership.connect(id, 2),
      pid: 2,
      clock,
      log,
      isRespawned: false,
      standAlone: false,
      findRemote: async () => undefined,
      write: async (write) => void (await status.call(writeRequest(write))),
    });
    const boot = `boot-at-${clock.now()}`;
    const fencer = await FakeFencer.start(host, membership.connect(id, 3), random, this.power, { boot });
    fencer.configure([{ id: 'power', agent: 'fence_power', parameters: { pcmk_host_check: 'none' } }], []);
    const executor = executorDriver(name, host, { random, reality, fault: () => false });
    const scheduler = new SchedulerService(new SavedInputs('/nonexistent'), log);
    const fencerClient = fencerOver(connectTo(fencer.driver, host));
    const attributesClient = attributesOver(connectTo(attributes, host));
    const controller = await ControllerDriver.start({
      boot,
      membership: membership.connect(id, 4),
      clock,
      log,
      uuid: () => `${String(random.below(1e8)).padStart(8, '0')}-0000-0000-0000-000000000000`,
      cib: openCib(4, 'pacemaker-controld'),
      executor: executorOver(connectTo(executor, host)),
      scheduler: async () => ({ schedule: (request) => scheduler.request(request), onClosed() {}, close() {} }),
      fencer: async () => fencerClient,
      attributes: async () => attributesClient,
      exit: (code) => assert.fail(`the controller of ${name} exits with ${code}`),
    });
    return { disk, cib, attributes, fencer, executor, scheduler, controller };
  }
}
