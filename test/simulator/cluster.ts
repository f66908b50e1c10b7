import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { ControllerDriver, type ControllerHost } from '../../daemon/controller/driver.js';
import type { Attributes, AttributeUpdate } from '../../lib/clients/attributes/attributes.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import type { Fencer, FencingAction, FencingEvent, FencingRequest } from '../../lib/clients/fencer/fencer.js';
import type { Member } from '../../lib/clients/membership/membership.js';
import type { Scheduler } from '../../lib/clients/scheduler/scheduler.js';
import type { EventRecord } from '../../lib/os/logging/events.js';
import { graphXml } from '../../lib/scheduler/graph/graph-xml.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import { type Fault, Reality, simulatedExecutor } from './agents.js';
import { SharedCib } from './cib.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { Timeline } from './timeline.js';

interface RunningNode {
  readonly host: Host;
  readonly cib: LiveClient;
  /** Once it has started. */
  driver?: ControllerDriver;
}

export interface ClusterOptions {
  readonly seed: number;
  /** Instead of the seed's numbers. */
  readonly random?: Random;
  readonly nodes: number;
  readonly cib: string;
  readonly fails?: Fault;
  /** The timeout of every node's watchdog, in seconds. */
  readonly watchdog?: number;
  /** Whether an attempt to fence a node works. */
  readonly fences?: (target: string) => boolean;
  /** Replaces parts of a controller's I/O, to inject faults. */
  readonly adapt?: (node: string, host: ControllerHost) => Partial<ControllerHost>;
}

/** For scripted scenarios: real controllers, executors and scheduler on one shared CIB. `stack/` has all daemons. */
export class SimulatedCluster {
  readonly timeline = new Timeline();
  readonly random: Random;
  readonly membership: FakeMembership;
  readonly members: readonly Member[];
  readonly reality = new Reality();
  readonly cib: SharedCib;
  readonly running = new Map<number, RunningNode>();
  /** Lines of all nodes' logs, to be shown when something is wrong. */
  readonly log: string[] = [];
  /** What the controllers have written down. */
  events: EventRecord[] = [];
  /** Times at which nodes were fenced, by name. */
  readonly fenced: { readonly node: string; readonly at: number }[] = [];
  readonly fencingRequests: FencingRequest[] = [];
  private readonly fencingListeners: { readonly host: Host; readonly listener: (event: FencingEvent) => void }[] = [];
  private pids = 100;
  /** Of the world outside: it never stops. */
  private readonly outside: Host;

  constructor(private readonly options: ClusterOptions) {
    const { seed, nodes, cib } = options;
    this.random = options.random ?? new Random(seed);
    this.members = Array.from({ length: nodes }, (_, at) => ({ id: at + 1, name: `node${at + 1}` }));
    this.membership = new FakeMembership(this.timeline, this.random, this.members);
    this.outside = new Host(this.timeline);
    this.cib = new SharedCib(cib, this.random, () => this.outside.clock.now());
  }

  private nameOf(id: number): string {
    return `node${id}`;
  }

  /** Boot a machine, and the cluster on it. */
  start(id: number): void {
    if (this.running.has(id)) return;
    const host = new Host(this.timeline);
    this.membership.start(id, host);
    const node = this.nameOf(id);
    const executor = simulatedExecutor(node, host, this.random, this.reality, this.options.fails);
    const scheduler = this.scheduler(host);
    const fencer = this.fencer(host, node);
    const membership = this.membership.connect(id, ++this.pids);
    const cib = this.cib.connect(host, membership);
    const attributes = this.attributes(host);
    const running: RunningNode = { host, cib };
    this.running.set(id, running);
    const io: ControllerHost = {
      boot: `boot${this.pids}`,
      clock: host.clock,
      log: (level, text, event) => {
        if (host.hasCrashed) return;
        this.log.push(`${this.timeline.now.toFixed(1).padStart(9)} ${node} ${level}: ${text}`);
        const about = { time: new Date(host.clock.now()).toISOString(), node, program: 'pacemaker-controld' };
        if (event) this.events.push({ ...about, ...event });
      },
      uuid: () => `${String(this.random.below(1e8)).padStart(8, '0')}-0000-0000-0000-000000000000`,
      membership,
      cib,
      executor,
      scheduler: async () => scheduler,
      fencer: async () => fencer,
      attributes: async () => attributes,
      watchdog: this.options.watchdog,
      exit: (status) => this.ended(id, host, status),
    };
    void ControllerDriver.start({ ...io, ...this.options.adapt?.(node, io) }).then((driver) => {
      running.driver = driver;
    });
  }

  private ended(id: number, host: Host, status: number): void {
    const node = this.running.get(id);
    if (node?.host !== host) return;
    this.log.push(`${this.timeline.now.toFixed(1).padStart(9)} ${this.nameOf(id)} exits with ${status}`);
    // The engine below outlives it for a moment: what was said last still goes out.
    this.outside.after(50, () => {
      if (this.running.get(id) === node) this.stop(id);
    });
  }

  private stop(id: number): void {
    this.running.get(id)?.host.crash();
    this.running.delete(id);
    this.membership.stop(id);
    // The others' attribute managers forget it, even if it is back at once.
    void this.cib.perform({ operation: 'delete', xpath: `/cib/status/node_state[@id='${id}']/transient_attributes` });
  }

  /** The power of a machine goes off, also of one whose cluster has stopped and left resources behind. */
  crash(id: number): void {
    this.reality.clear(this.nameOf(id));
    if (!this.running.has(id)) return;
    this.log.push(`${this.timeline.now.toFixed(1).padStart(9)} ${this.nameOf(id)} crashes`);
    this.stop(id);
  }

  driverOf(id: number): ControllerDriver | undefined {
    return this.running.get(id)?.driver;
  }

  shutDown(id: number): void {
    this.running.get(id)?.driver?.shutDown();
  }

  private scheduler(host: Host): Scheduler {
    return {
      schedule: ({ cib, now, transition }) =>
        new Promise((resolve) => {
          const cluster = schedule(parseXml(cib), { now });
          const graph = serialize(graphXml(cluster, cluster.graph ?? { synapses: [] }, transition));
          host.after(this.random.between(1, 30), () => resolve({ graph, inputFile: undefined }));
        }),
      onClosed: () => {},
      close: () => {},
    };
  }

  /** The fencers tell all controllers of the end of an action. */
  announce(what: Pick<FencingAction, 'target' | 'action' | 'origin' | 'client'>, works = true): FencingAction {
    const action: FencingAction = {
      ...what,
      id: String(this.timeline.now),
      delegate: what.origin,
      state: works ? 'success' : 'failed',
      status: works ? 'done' : 'error',
    };
    for (const { host, listener } of this.fencingListeners) host.after(1, () => listener({ kind: 'fenced', action }));
    return action;
  }

  private switchOff(node: string): void {
    this.fenced.push({ node, at: this.timeline.now });
    this.reality.clear(node);
    this.crash(this.members.find(({ name }) => name === node)?.id ?? 0);
  }

  private fencer(host: Host, node: string): Fencer {
    const missing = async (): Promise<never> => Promise.reject(new Error('not simulated'));
    return {
      fence: (request) =>
        new Promise((resolve) => {
          const { target, action } = request;
          this.fencingRequests.push(request);
          // The power switch works even if who pressed it is gone meanwhile
          this.outside.after(this.random.between(100, 3000), () => {
            const works = this.options.fences?.(target) ?? true;
            if (works && action !== 'on') this.switchOff(target);
            const result = this.announce({ target, action, origin: node, client: 'pacemaker-controld' }, works);
            host.after(1, () => resolve(result));
          });
        }),
      history: async () => [],
      pending: async () => [],
      devices: async () => [],
      onEvent: (listener) => void this.fencingListeners.push({ host, listener }),
      onClosed: () => {},
      close: () => {},
      confirm: missing,
      forgetHistory: missing,
      register: missing,
      deregister: missing,
      registerLevel: missing,
      deregisterLevel: missing,
      run: missing,
    };
  }

  /** Straight into the CIB: the attribute managers have a simulation of their own. */
  private attributes(host: Host): Attributes {
    const soon = (work: () => void) =>
      new Promise<void>((resolve) => {
        host.after(1, () => {
          work();
          resolve();
        });
      });
    return {
      update: (updates) => soon(() => this.writeAttributes(updates)),
      query: async () => [],
      clearFailures: ({ resource, node }) => soon(() => this.clearFailures(resource ?? '', node)),
      forgetNode: (node) =>
        soon(() => {
          this.cib.perform({
            operation: 'delete',
            xpath: `/cib/status/node_state[@uname='${node}']/transient_attributes`,
          });
        }),
      refresh: async () => {},
      onClosed: () => {},
      close: () => {},
    };
  }

  writeAttributes(updates: readonly AttributeUpdate[]): void {
    for (const { node = '', name, value = '' } of updates) {
      const id = String(this.members.find((member) => member.name === node)?.id ?? node);
      const pair = new Element('nvpair', { id: `status-${id}-${name.replace(/[^\w.-]/g, '.')}`, name, value });
      const block = new Element('instance_attributes', { id: `status-${id}` }, [pair]);
      const input = new Element('node_state', { id, uname: node }, [
        new Element('transient_attributes', { id }, [block]),
      ]);
      // The first failure counts from nothing
      const known = serialize(this.cib.root).includes(`id="${pair.id}"`);
      if (value === 'value++' && !known) pair.set('value', '1');
      const options = { canCreate: true, scoreUpdate: true };
      void this.cib.perform({ operation: 'modify', section: 'status', input, options });
    }
  }

  private clearFailures(resource: string, node: string | undefined): void {
    const where = node === undefined ? 'node_state' : `node_state[@uname='${node}']`;
    for (const pair of [...this.cib.root.walk()].filter(({ name }) => name === 'nvpair')) {
      if (!new RegExp(`^(?:fail-count|last-failure)-${resource}#`).test(pair.get('name') ?? '')) continue;
      void this.cib.perform({ operation: 'delete', xpath: `/cib/status/${where}//nvpair[@id='${pair.id}']` });
    }
  }

  /** States of the running controllers, by node. */
  states(): Record<string, string> {
    const state = ({ driver }: RunningNode): string => driver?.controller.state ?? 'S_STARTING';
    return Object.fromEntries([...this.running].map(([id, node]) => [this.nameOf(id), state(node)]));
  }

  /** One coordinates and has nothing left to do, all others follow it. */
  get isIdle(): boolean {
    const states = Object.values(this.states());
    return (
      states.filter((state) => state === 'S_IDLE').length === 1 &&
      states.every((state) => state === 'S_IDLE' || state === 'S_NOT_DC')
    );
  }

  /**
   * Let time pass until something holds, which is asked after each step.
   * @returns milliseconds that it took
   */
  async until(what: string, holds: () => boolean, timeoutMs = 120_000, step = 5): Promise<number> {
    const began = this.timeline.now;
    while (!holds()) {
      if (this.timeline.now - began > timeoutMs)
        throw new Error(`seed ${this.options.seed}: never came: ${what}\n${this.log.slice(-60).join('\n')}`);
      await this.timeline.play(step);
    }
    return this.timeline.now - began;
  }
}
