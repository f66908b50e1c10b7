/** The nodes' event logs and saved scheduler inputs, in memory. It answers for the controllers' relays. */
import { CibError } from '../../../cib/result/error.js';
import { withRootAttribute } from '../../../cib/xml/root-attribute.js';
import { isEventRequest } from '../../../daemon/controller/events/wire.js';
import type { EventReplies, EventRequest } from '../../../lib/clients/controller/events.js';
import type { SchedulingRequest } from '../../../lib/clients/scheduler/scheduler.js';
import type { DaemonService } from '../../../lib/ipc/service.js';
import { selectFailures } from '../../../lib/os/logging/event-search.js';
import type { ClusterEvent, EventRecord } from '../../../lib/os/logging/events.js';
import { EPOCH_MS } from '../host.js';
import type { Site } from './site.js';

export class EventLogs {
  private readonly events: EventRecord[] = [];
  private readonly inputs = new Map<string, Buffer>();

  constructor(private readonly site: Site) {}

  private get now(): number {
    return Math.floor(EPOCH_MS + this.site.timeline.now);
  }

  record(node: string, program: string, event: ClusterEvent | undefined): void {
    if (event) this.events.push({ ...event, time: new Date(this.now).toISOString(), node, program });
  }

  /** @returns the name of the file */
  save({ cib, now }: SchedulingRequest): string {
    const name = `pe-input-${this.inputs.size}.bz2`;
    this.inputs.set(name, Buffer.from(withRootAttribute(cib, 'execution-date', Math.floor(now / 1000))));
    return name;
  }

  /** The controller of a node, with its relay. */
  serving(local: string, controller: DaemonService): DaemonService {
    return {
      request: (body, caller) =>
        isEventRequest(body) ? this.answer(local, body as EventRequest) : controller.request(body, caller),
      gone: (caller) => controller.gone?.(caller),
    };
  }

  private answer(local: string, request: EventRequest): EventReplies[EventRequest['kind']] {
    const { site, events, now } = this;
    const isReady = (node: string): boolean =>
      site.machineOf(node)?.controller !== undefined && site.isCutOff(node) === site.isCutOff(local);
    if (request.kind === 'events-sources') {
      const sources = site.nodelist.map(
        ({ name }) => ({ node: name, state: isReady(name) ? 'ready' : 'offline' }) as const,
      );
      return { revision: 0, sources };
    }
    if (request.kind === 'events-recent') return selectFailures(events, request.search);
    if (!isReady(request.node)) throw new CibError('ENXIO', 'the node is offline');
    // Every controller remembers the failed actions of all nodes.
    const known = events.filter(({ node, kind }) => node === request.node || kind === 'action');
    if (request.kind === 'events-search') return selectFailures(known, request.search);
    if (request.kind === 'events-input') {
      const content = this.inputs.get(request.input) as Buffer;
      return { bytes: content.subarray(request.offset).toString('base64'), size: content.length };
    }
    const { cursor, ageMs } = request;
    const own = events.filter(({ node }) => node === request.node);
    const page = cursor ? own.slice(cursor.offset) : own.filter(({ time }) => Date.parse(time) >= now - ageMs);
    return { events: page, cursor: { file: '', offset: own.length }, hasGap: false, now };
  }
}
