import { Cib } from '../../cib/document/cib.js';
import { performNow } from '../../cib/operations/perform.js';
import type { Request } from '../../cib/operations/request.js';
import { writePatchset } from '../../cib/patch/patchset.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import type { LiveClient, Notification, Reply } from '../../lib/clients/cib/client.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import type { Host } from './host.js';
import { Lane } from './network.js';
import type { Random } from './random.js';

interface Subscriber {
  /** What goes to one client arrives in order, replies and notifications alike. */
  readonly lane: Lane;
  readonly listener: (change: Notification) => void;
}

/** One CIB that all nodes share: it is never lost, and always in order. */
export class SharedCib {
  readonly cib: Cib;
  private subscribers: Subscriber[] = [];
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    text: string,
    private readonly random: Random,
    private readonly now: () => number,
  ) {
    this.cib = new Cib(parseXml(text));
  }

  get root(): Element {
    return this.cib.root;
  }

  /**
   * One request after the other.
   * @throws CibError
   */
  perform(request: Request, client = 'pacemaker-simulated'): Promise<Reply> {
    const performed = this.last.then(() => this.performNow(request, client));
    this.last = performed.catch(() => {});
    return performed;
  }

  private async performNow(request: Request, client: string): Promise<Reply> {
    const { version, output, edits } = await performNow(this.cib, request, { now: this.now() });
    if (edits) {
      const patch = writePatchset(edits.patchset());
      this.subscribers = this.subscribers.filter(({ lane }) => !lane.host.hasCrashed);
      for (const { lane, listener } of this.subscribers)
        lane.send(() => listener({ patch, user: 'hacluster', client }));
    }
    return { version, output: output?.clone() };
  }

  connect(host: Host, membership: Membership): LiveClient {
    const there = new Lane(host, this.random);
    const back = new Lane(host, this.random);
    // First the CIB manager has to start, and to agree with those who are there
    there.hold(this.random.between(0, 1000));
    membership.onView(() => there.hold(this.random.between(0, 500)));
    const call = (request: Request) =>
      new Promise<Reply>((resolve, reject) => {
        there.send(() => {
          this.perform(request).then(
            (reply) => back.send(() => resolve(reply)),
            (error) => back.send(() => reject(error)),
          );
        });
      });
    return {
      backend: 'live',
      location: 'simulated',
      call,
      queryText: async (request) => {
        const { output } = await call(request);
        return output ? serializePretty(output) : '';
      },
      subscribe: async (listener) => {
        if (!this.subscribers.some((other) => other.listener === listener))
          this.subscribers.push({ lane: back, listener });
        return () => {};
      },
      history: async () => [],
      onClosed: () => {},
      close: async () => {},
    };
  }
}
