import { CibError } from '../../cib/result/error.js';
import type { AttributeUpdate } from '../../lib/clients/attributes/attributes.js';
import { ATTRIBUTES_REQUEST, type AttributesRequest } from '../../lib/clients/attributes/live.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { MessageGroup } from '../../lib/clients/membership/messages.js';
import type { Caller, DaemonService } from '../../lib/ipc/service.js';
import type { Log } from '../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { checkRequest } from '../../lib/shape/request.js';
import type { AttributeTable } from './attribute.js';
import { AttributeManager } from './core.js';
import type { AttributesEffect, AttributesEvent, ClientRequest } from './effects.js';
import { ATTRIBUTES_PROTOCOL } from './messages.js';
import { fromRemoteNode } from './request.js';
import type { Write } from './writes.js';

/** The attribute manager's I/O. */
export interface AttributesHost {
  readonly membership: Membership;
  readonly clock: Clock;
  readonly log: Log;
  readonly pid: number;
  readonly isRespawned: boolean;
  readonly standAlone: boolean;
  /**
   * Change the CIB.
   * @throws CibError
   */
  write(write: Write): Promise<void>;
  /** The configured spelling of a remote or guest node's name; undefined if there is no such node. */
  findRemote(node: string): Promise<string | undefined>;
}

/** Runs the attribute manager's state machine, and performs its effects. */
export class AttributesDriver implements DaemonService {
  private readonly running: Running<AttributesEvent>;
  private readonly tickets = new Map<number, { done(): void; failed(error: CibError): void }>();
  private nextTicket = 1;
  private readonly group = new MessageGroup(ATTRIBUTES_PROTOCOL);

  private constructor(
    private readonly host: AttributesHost,
    private readonly manager: AttributeManager,
  ) {
    this.running = runMachine(manager, host.clock, (effect) => this.execute(effect));
  }

  /** Join the other nodes' managers. */
  static async start(host: AttributesHost): Promise<AttributesDriver> {
    const { membership, pid, isRespawned, standAlone } = host;
    const { self } = membership;
    let nodes = await membership.nodes();
    const manager = new AttributeManager({ self, pid, isRespawned, standAlone, nodes });
    const driver = new AttributesDriver(host, manager);
    const { running } = driver;
    const postView = () => {
      const { members, quorate } = membership.view;
      // A member without a configured name may just have announced one, which the next group change relies on.
      nodes = nodes.map((node) => members.find(({ id }) => id === node.id) ?? node);
      running.post({ kind: 'nodelist', nodes });
      running.post({ kind: 'view', nodes: members.map(({ id }) => id), quorate });
    };
    membership.onView(() => {
      postView();
      membership.nodes().then(
        (current) => {
          nodes = current;
          running.post({ kind: 'nodelist', nodes });
        },
        // Peers also send their names when they join.
        (error: Error) => host.log('info', `Could not read the node list: ${error.message}`),
      );
    });
    postView();
    await driver.group.join(membership, host.log, {
      changed: (members, joined, left) => running.post({ kind: 'group', members, joined, left }),
      received: (message, from) => running.post({ kind: 'message', from, message }),
    });
    return driver;
  }

  private execute(effect: AttributesEffect): void {
    switch (effect.kind) {
      case 'send':
        this.group.send(effect.message);
        break;
      case 'log':
        this.host.log(effect.level, effect.text, effect.event);
        break;
      case 'reply': {
        const ticket = this.tickets.get(effect.ticket);
        this.tickets.delete(effect.ticket);
        if (effect.error === undefined) ticket?.done();
        else ticket?.failed(new CibError(effect.isTimeout ? 'ETIME' : 'EINVAL', effect.error));
        break;
      }
      case 'write':
        this.host.write(effect.write).then(
          () => this.running.post({ kind: 'written' }),
          (error: Error) => this.running.post({ kind: 'written', error: error.message }),
        );
    }
  }

  request(body: unknown, caller: Caller): unknown {
    const name = `${caller.program || 'unknown'}.${caller.pid}`;
    const request = checkRequest(body, ATTRIBUTES_REQUEST);
    return this.ask(
      caller.remoteNode === undefined ? request : fromRemoteNode(caller.remoteNode, request),
      name,
      caller.privileged,
    );
  }

  /** Id of a node by its name; undefined if it is not a known cluster node. */
  idOf(node: string): string | undefined {
    return this.manager.idOf(node === 'localhost' ? this.host.membership.self.name : node);
  }

  get table(): AttributeTable {
    return this.manager.table;
  }

  ask(request: AttributesRequest, client: string, isPrivileged = true): unknown {
    if (request.kind === 'query') {
      const values = this.manager.query(request.name, request.node);
      if (!values) throw new CibError('ENXIO');
      return values;
    }
    if (request.kind === 'update' && request.updates.some((update) => this.targetsUnknownNode(update))) {
      return this.resolveRemoteNodes(request.updates).then((updates) =>
        this.submit({ ...request, updates }, client, isPrivileged),
      );
    }
    return this.submit(request, client, isPrivileged);
  }

  private targetsUnknownNode = ({ node, remote }: AttributeUpdate): boolean =>
    node !== undefined && remote === undefined && !this.manager.isClusterNode(node);

  private resolveRemoteNodes(updates: readonly AttributeUpdate[]): Promise<AttributeUpdate[]> {
    return Promise.all(
      updates.map(async (update) => {
        const node = this.targetsUnknownNode(update) ? await this.host.findRemote(update.node ?? '') : undefined;
        return node === undefined ? update : { ...update, node, remote: true };
      }),
    );
  }

  private submit(request: ClientRequest['request'], client: string, isPrivileged: boolean): Promise<void> {
    const ticket = this.nextTicket++;
    return new Promise<void>((done, failed) => {
      this.tickets.set(ticket, { done, failed });
      this.running.post({ kind: 'request', ticket, client, isPrivileged, request });
    });
  }

  /** Another client has changed the CIB's status section. */
  overwritten(by: string): void {
    this.running.post({ kind: 'overwritten', by });
  }

  stop(): void {
    this.running.stop();
  }
}
