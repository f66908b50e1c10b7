/** A cluster of all real daemons, on the simulator's hosts. */
import { CibError } from '../../../../cib/result/error.js';
import type { Element } from '../../../../cib/xml/element.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { attributesOver } from '../../../../lib/clients/attributes/live.js';
import type { Connection } from '../../../../lib/clients/connection.js';
import type { Reality } from '../../../simulator/agents.js';
import { Random } from '../../../simulator/random.js';
import { PLAIN } from '../../../simulator/stack/features.js';
import type { Machine } from '../../../simulator/stack/machine.js';
import { Process } from '../../../simulator/stack/process.js';
import { Site } from '../../../simulator/stack/site.js';
import type { Timeline } from '../../../simulator/timeline.js';
import { LOCAL_NODE, REMOTE_NODE } from '../cases/case.js';
import type { Client, Cluster, ClusterEvents } from './cluster.js';

const BOOT_LIMIT_MS = 300_000;
/** The product's limit on a request to the DC is in real time. */
const REQUEST_TIMEOUT_MS = 10_000;

export class StackCluster implements Cluster {
  readonly hasLatency = true;
  readonly timeline: Timeline;
  readonly reality: Reality;
  readonly site: Site;

  constructor(initial: Element, events: ClusterEvents, seed: number, features = PLAIN) {
    const site = new Site(new Random(seed), features);
    // Loading a schema takes real time, which would make runs irreproducible.
    Object.assign(site.configuration, { cib: serialize(initial.clone().set('validate-with', 'none')) });
    site.fault = (node, action) => events.fails(node, action);
    site.runRollback = (machine, revision) => events.rollBack(this.clientOn(machine), revision);
    site.onFenced = (name) => site.powerOff(name);
    const fenced = new Set<string>();
    site.onFencingResult = ({ id, target, state }) => {
      if (state !== 'success' || fenced.has(id)) return;
      fenced.add(id);
      events.fenced(target);
    };
    this.site = site;
    this.timeline = site.timeline;
    this.reality = site.reality;
  }

  /** The DC has no work, and knows which nodes are up. */
  get isIdle(): boolean {
    const { nodelist, machines, dc } = this.site;
    const controller = dc?.controller?.controller;
    const isKnown = ({ id }: { id: number }): boolean =>
      machines.has(id) === (controller?.nodes.get(id)?.controller === 'joined');
    return controller?.state === 'S_IDLE' && nodelist.every(isKnown);
  }

  async start(): Promise<void> {
    this.site.bootAll();
    await this.timeline.play(BOOT_LIMIT_MS, () => this.isIdle);
  }

  client(isUser: boolean): Client {
    const { site } = this;
    const serving = [...site.machines.values()].filter(
      ({ isShuttingDown, controller }) => controller && !isShuttingDown,
    );
    const local = serving.find(({ node }) => isUser && node.name === LOCAL_NODE);
    return this.clientOn(local ?? site.dc ?? (serving[0] as Machine));
  }

  clientOn(machine: Machine): Client {
    const process = new Process(this.timeline);
    machine.system.onExit(() => process.crash());
    return {
      openCib: (program, command) => machine.openClosingCib(process, program, command),
      connect: async (daemon, program) => {
        if (daemon !== 'controller' && daemon !== 'attributes' && daemon !== 'fencer') throw new CibError('ENOTCONN');
        return this.withTimeout(await machine.connect(process, daemon, program));
      },
      exit: () => process.exit(0),
      onLost: (listener) => machine.system.onExit(listener),
    };
  }

  private withTimeout(connection: Connection): Connection {
    const request = <Reply>(body: object) =>
      new Promise<Reply>((resolve, reject) => {
        const cancel = this.timeline.after(REQUEST_TIMEOUT_MS, () => reject(new CibError('ETIME')));
        connection.request<Reply>(body).then(resolve, reject).finally(cancel);
      });
    return { ...connection, request };
  }

  setAttribute(node: string, name: string, value: string | undefined): void {
    const remote = node === REMOTE_NODE;
    const machine = this.site.machineOf((remote && this.site.remote.host) || node);
    machine
      ?.connect(machine.system, 'attributes', 'crm_attribute')
      .then((connection) => attributesOver(connection).update([{ name, value, node, remote }]))
      .catch(() => {});
  }

  stopNode(node: string): void {
    this.site.machineOf(node)?.shutDown();
  }

  startNode(name: string): void {
    for (const node of this.site.nodelist) if (node.name === name) this.site.boot(node);
  }

  powerOff(node: string): void {
    this.site.powerOff(node);
  }

  /** The DC would never be idle beside a fence device that fails, so here the device works. */
  cutOff(node: string): void {
    this.site.cutOff = this.site.nodelist.flatMap(({ id, name }) => (name === node ? id : []));
    this.site.rewire();
  }
}
