import type { Request } from '../../cib/operations/request.js';
import type { CibError } from '../../cib/result/error.js';
import { parseXml } from '../../cib/xml/parse.js';
import { AttributesDriver } from '../../daemon/attributes/driver.js';
import { writeRequest } from '../../daemon/attributes/status.js';
import type { Attributes } from '../../daemon/clients/attributes/attributes.js';
import { attributesOver } from '../../daemon/clients/attributes/live.js';
import type { LiveClient, Notification, Reply } from '../../daemon/clients/cib/client.js';
import type { Membership } from '../../daemon/clients/membership/membership.js';
import { HEADER_SIZE } from '../../daemon/ipc/frame.js';
import { Disk } from '../daemon/cib/disk.js';
import { connectTo } from './agents.js';
import type { Host } from './host.js';
import type { Random } from './random.js';
import { type SimulatedCib, startCib } from './replicated-cib.js';

/** What the controller of a node works with, besides what is simulated for all. */
export interface NodeServices {
  readonly cib: LiveClient;
  readonly attributes: Attributes;
}

/** The real CIB manager and attribute manager of each node: they can be apart, and crash. */
export class ReplicatedServices {
  private readonly disks = new Map<number, Disk>();
  private boots = 0;

  constructor(
    private readonly text: string,
    private readonly random: Random,
    /** A way to the membership for one more process of a node. */
    private readonly connect: (id: number) => { readonly membership: Membership; readonly pid: number },
    private readonly log: (id: number, text: string) => void,
  ) {}

  /** A machine boots. */
  start(id: number, host: Host): NodeServices {
    const disk = this.disks.get(id) ?? new Disk();
    // To load a schema takes real time, of which the simulation knows nothing
    const text = this.text.replace(/validate-with="[^"]*"/, 'validate-with="none"');
    if (!this.disks.has(id)) disk.put('/var/lib/pacemaker/cib/cib.xml', text);
    this.disks.set(id, disk);
    const { membership, pid } = this.connect(id);
    const log = (text: string) => this.log(id, text);
    const starting = startCib(host, this.random, disk, `boot-${++this.boots}`, membership, pid, log);
    const cib = clientOf(starting, 1);
    return { cib, attributes: this.startAttributes(id, host, clientOf(starting, 2)) };
  }

  /** It crashes: what was not synced may be lost. */
  stop(id: number): void {
    const disk = this.disks.get(id);
    if (disk)
      this.disks.set(
        id,
        disk.cut(() => this.random.next()),
      );
  }

  private startAttributes(id: number, host: Host, cib: LiveClient): Attributes {
    const { membership, pid } = this.connect(id);
    const starting = AttributesDriver.start({
      ...{ membership, pid, clock: host.clock, log: () => {}, isRespawned: false, standAlone: false },
      findRemote: async () => undefined,
      write: async (write) => void (await cib.call(writeRequest(write))),
    });
    return attributesOver(connectTo(starting, host));
  }
}

/** A client of a CIB manager that may still be starting. */
function clientOf(starting: Promise<SimulatedCib>, id: number): LiveClient {
  const waiting = new Map<number, { done(reply: Reply & { text: string }): void; failed(error: CibError): void }>();
  const listeners: ((change: Notification) => void)[] = [];
  let requests = 0;
  const ready = starting.then(({ driver }) => {
    const settle = (request: number) => {
      const one = waiting.get(request);
      waiting.delete(request);
      return one;
    };
    driver.attach(id, {
      done: (request, version, output) => {
        const text = output?.join('') ?? '';
        settle(request)?.done({ version, text, output: text === '' ? undefined : parseXml(text) });
      },
      failed: (request, error) => settle(request)?.failed(error),
      event: (frame) => {
        const text = frame.subarray(HEADER_SIZE).toString();
        const end = text.indexOf('\n');
        const patch = parseXml(text.slice(end + 1));
        for (const listener of listeners) listener({ patch, ...JSON.parse(text.slice(0, end)) });
      },
      flush: () => {},
    });
    return driver;
  });
  const ask = async (request: Request) => {
    const driver = await ready;
    const number = ++requests;
    return new Promise<Reply & { text: string }>((done, failed) => {
      waiting.set(number, { done, failed });
      driver.submit(id, number, { ...request, origin: { user: 'root', client: 'pacemaker-simulated' } });
    });
  };
  return {
    ...{ backend: 'live', location: 'simulated' },
    call: ask,
    queryText: async (request) => (await ask(request)).text,
    async subscribe(listener, interest) {
      const driver = await ready;
      listeners.push(listener);
      driver.subscribe(id, interest);
      return () => {};
    },
    history: async () => [],
    onClosed: () => {},
    close: async () => {},
  };
}
