/** Gives local clients the events of all nodes. It runs beside the state machine, which never waits for it. */
import { CibError } from '../../../cib/result/error.js';
import {
  EVENTS_DENIED,
  type EventReplies,
  type EventRequest,
  type EventSource,
  LONG_POLL_MS,
  type NodeEventRequest,
  REPLY_TIMEOUT_MS,
} from '../../../lib/clients/controller/events.js';
import type { GroupMember, Membership } from '../../../lib/clients/membership/membership.js';
import type { MessageGroup, MessageListener } from '../../../lib/clients/membership/messages.js';
import { isSameName } from '../../../lib/clients/membership/registry.js';
import type { DaemonService } from '../../../lib/ipc/service.js';
import { type ActionRecord, selectFailures } from '../../../lib/os/logging/event-search.js';
import type { ClusterEvent } from '../../../lib/os/logging/events.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import { withTimeout } from '../../../lib/os/time/timeout.js';
import { Wakeup } from '../../../lib/os/time/wakeup.js';
import { type RequestResult, resultOf } from '../clients/requests.js';
import type { ControllerMessage } from '../protocol/messages.js';
import type { LocalEventLog } from './local-log.js';
import { Recoveries } from './recoveries.js';
import { isEventRequest, type RelayMessage, readEventRequest, unwrap, wrap } from './wire.js';

export interface RelayHost {
  /** The path of the event log, and the clock that dates its lines. */
  readonly file: string;
  readonly clock: Clock;
  /** Where the scheduler saves its inputs. */
  readonly inputDirectory: string;
  readonly uuid: () => string;
  readonly membership: Pick<Membership, 'self' | 'view' | 'nodes'>;
  readonly group: Pick<MessageGroup<ControllerMessage>, 'send' | 'backlog'>;
}

const MAX_RECENT_FAILURES = 128;
const MAX_ANNOUNCED_OUTPUT = 2048;
const MAX_ANNOUNCEMENTS_PER_SECOND = 64;
/** With more unsent bytes than this, the group is left to the controller's own messages. */
const MAX_BACKLOG_BYTES = 256 * 1024;

const BUSY: RequestResult = { error: { code: 'EBUSY', message: 'the cluster layer is busy' } };

/** Whole lines, unless the last one alone is too long. */
function tailOf(output: string): string {
  if (output.length <= MAX_ANNOUNCED_OUTPUT) return output;
  const cut = output.indexOf('\n', output.length - MAX_ANNOUNCED_OUTPUT);
  return output.slice((cut < 0 ? output.lastIndexOf('\n') : cut) + 1).slice(0, MAX_ANNOUNCED_OUTPUT);
}

export class EventRelay {
  /** The latest failures of all nodes, oldest first. A node may be fenced before a client asks for its output. */
  private readonly recent: ActionRecord[] = [];
  private readonly recoveries = new Recoveries();
  private announced = { second: 0, count: 0 };
  private members: readonly GroupMember[] = [];
  private readonly ready = new Set<number>();
  private readonly sourceChanges: Wakeup;
  private readonly forwarded = new Map<string, { readonly to: number; finish(outcome: RequestResult): void }>();
  private log: Promise<LocalEventLog> | undefined;

  constructor(private readonly host: RelayHost) {
    this.sourceChanges = new Wakeup(host.clock);
  }

  /** Takes the relay's messages, and passes the others on. */
  listening(controller: MessageListener<ControllerMessage>): MessageListener<ControllerMessage> {
    return {
      ...controller,
      changed: (members, joined, left) => {
        controller.changed(members, joined, left);
        this.changeMembers(members, left);
        if (joined.length > 0) this.send({ kind: 'ready' });
      },
      received: (message, from, version) => {
        const own = unwrap(message);
        if (own) this.receive(own, from.node);
        else controller.received(message, from, version);
      },
    };
  }

  /** Takes the requests for events, and passes the others on. Events reveal what ACLs hide, so no ACL grants them. */
  serving(controller: DaemonService): DaemonService {
    return {
      request: (body, caller) => {
        if (!isEventRequest(body)) return controller.request(body, caller);
        if (!caller.privileged || caller.remoteNode !== undefined) throw new CibError('EACCES', EVENTS_DENIED);
        const request = readEventRequest(body);
        const isForPeer = 'node' in request && !isSameName(request.node, this.host.membership.self.name);
        return isForPeer ? this.forward(request) : withTimeout(REPLY_TIMEOUT_MS, this.answer(request), 'no reply');
      },
      gone: (caller) => controller.gone?.(caller),
    };
  }

  /** Announces a failed action. One that exceeds the limits can still be found in this node's log. */
  noteLogged(logged: ClusterEvent | undefined): void {
    if (logged?.kind !== 'action') return;
    if (!logged.failed) {
      this.recoveries.succeeded(logged);
      return;
    }
    const { clock, membership } = this.host;
    const event: ActionRecord = {
      time: new Date(clock.now()).toISOString(),
      node: membership.self.name,
      program: 'pacemaker-controld',
      ...logged,
      output: logged.output && tailOf(logged.output),
    };
    const recovers = this.recoveries.failed(event)?.time;
    const second = Math.floor(clock.monotonic() / 1000);
    if (this.announced.second !== second) this.announced = { second, count: 0 };
    if (this.isBusy || ++this.announced.count > MAX_ANNOUNCEMENTS_PER_SECOND) return;
    this.send({ kind: 'failure', event: { ...event, recovers } });
  }

  private get isBusy(): boolean {
    return this.host.group.backlog > MAX_BACKLOG_BYTES;
  }

  private send(message: RelayMessage): void {
    this.host.group.send(wrap(message));
  }

  private changeMembers(members: readonly GroupMember[], left: readonly GroupMember[]): void {
    this.members = members;
    for (const { node } of left) this.ready.delete(node);
    this.sourceChanges.notify();
    for (const { to, finish } of this.forwarded.values())
      if (!this.ready.has(to)) finish({ error: { code: 'ENXIO', message: 'the node is offline' } });
  }

  private receive(message: RelayMessage, from: number): void {
    switch (message.kind) {
      case 'ready':
        this.ready.add(from);
        this.sourceChanges.notify();
        return;
      case 'failure':
        this.remember(message.event);
        return;
      case 'query':
        if (message.to === this.host.membership.self.id) void this.reply(message.id, message.request);
        return;
      case 'reply':
        this.forwarded.get(message.id)?.finish(message.outcome);
    }
  }

  /** An operation that keeps failing displaces its own earlier failures first. */
  private remember(event: ActionRecord): void {
    if (this.recent.length >= MAX_RECENT_FAILURES) {
      const own = this.recent.findIndex(
        ({ resource, action, target }) =>
          resource === event.resource && action === event.action && target === event.target,
      );
      this.recent.splice(Math.max(own, 0), 1);
    }
    this.recent.push(event);
  }

  private async reply(id: string, body: unknown): Promise<void> {
    let outcome: RequestResult;
    try {
      outcome = { value: await this.answer(readEventRequest(body)) };
    } catch (error) {
      // Not even a bug in a reader may end the controller.
      outcome = { error: { code: error instanceof CibError ? error.code : 'EIO', message: (error as Error).message } };
    }
    this.send({ kind: 'reply', id, outcome: this.isBusy ? BUSY : outcome });
  }

  private async forward(request: NodeEventRequest): Promise<unknown> {
    const { membership, clock, uuid } = this.host;
    const to = membership.view.members.find(({ name }) => isSameName(name, request.node))?.id;
    if (to === undefined || !this.ready.has(to)) throw new CibError('ENXIO', 'the node is offline');
    if (this.isBusy) return resultOf(BUSY);
    const id = uuid();
    const outcome = await new Promise<RequestResult>((resolve) => {
      const finish = (result: RequestResult): void => {
        cancel();
        this.forwarded.delete(id);
        resolve(result);
      };
      const cancel = clock.after(REPLY_TIMEOUT_MS, () => finish({ error: { code: 'ETIME', message: 'no reply' } }));
      this.forwarded.set(id, { to, finish });
      this.send({ kind: 'query', to, id, request });
    });
    return resultOf(outcome);
  }

  private async answer(request: EventRequest): Promise<EventReplies[EventRequest['kind']]> {
    if (request.kind === 'events-recent') return selectFailures(this.recent, request.search);
    if (request.kind === 'events-sources') return this.sources(request.revision);
    this.log ??= import('./local-log.js').then(
      ({ LocalEventLog }) => new LocalEventLog(this.host.file, this.host.inputDirectory, this.host.clock),
    );
    const log = await this.log;
    if (request.kind === 'events-input') return log.input(request.input, request.offset);
    return request.kind === 'events-read'
      ? log.read(request.cursor, request.ageMs, request.waits)
      : log.search(request.search, this.recent);
  }

  private async sources(known: number | undefined): Promise<EventReplies['events-sources']> {
    const { membership } = this.host;
    await this.sourceChanges.after(known, LONG_POLL_MS);
    const names = new Map(
      [...(await membership.nodes()), ...membership.view.members].map(({ id, name }) => [id, name]),
    );
    const stateOf = (id: number): EventSource['state'] => {
      if (id === membership.self.id || this.ready.has(id)) return 'ready';
      return this.members.some(({ node }) => node === id) ? 'unsupported' : 'offline';
    };
    return {
      revision: this.sourceChanges.revision,
      sources: [...names].map(([id, node]) => ({ node, state: stateOf(id) })),
    };
  }
}
