/**
 * Three replicas with the real `Replication`, whose every step is the caller's choice. The CIB is a list of changes,
 * and the cluster layer one queue per sender.
 */

import assert from 'node:assert/strict';
import type { ReplicationEffect, ReplicationEvent } from '../../../../daemon/cib/replication/events.js';
import type { ReplicaMessage } from '../../../../daemon/cib/replication/message.js';
import { Replication } from '../../../../daemon/cib/replication/replication.js';
import type { GroupMember } from '../../../../lib/clients/membership/membership.js';
import { PLAIN_REPORT } from './report.js';

interface Document {
  readonly changes: readonly string[];
  /** The term and the number of changes as of the last one that was not provisional. */
  readonly configurationTerm: number;
  readonly quorateEpoch: number;
}

interface Stored {
  readonly document: Document;
  readonly sequence: number;
  readonly term: number;
}

const EMPTY: Stored = { document: { changes: [], configurationTerm: 0, quorateEpoch: 0 }, sequence: 0, term: 0 };

/** One run of a node's daemon. */
class Replica {
  readonly core: Replication<string>;
  readonly outbox: ReplicaMessage<string>[] = [];
  /** Own changes that have had no effect and no refusal yet. */
  readonly open = new Set<string>();
  /** What has been delivered while it hangs. */
  private backlog: ReplicationEvent<string>[] | undefined;
  private readonly postponed: string[] = [];
  private unacknowledged: { readonly sequence: number; readonly change: string }[] = [];

  constructor(
    readonly member: GroupMember,
    public memory: Stored,
    private readonly acknowledge: (change: string) => void,
  ) {
    this.core = new Replication(member, memory.sequence, memory.term);
    this.step({ kind: 'configured', nodes: [1, 2, 3] });
  }

  get isHung(): boolean {
    return this.backlog !== undefined;
  }

  hang(): void {
    this.backlog ??= [];
  }

  resume(): void {
    const backlog = this.backlog ?? [];
    this.backlog = undefined;
    for (const event of backlog) this.step(event);
  }

  submit(change: string): void {
    this.open.add(change);
    this.step({ kind: 'submit', update: change });
  }

  tick(): void {
    this.step({ kind: 'tick' });
    for (const change of this.postponed.splice(0)) this.submit(change);
  }

  step(event: ReplicationEvent<string>): void {
    if (this.backlog) this.backlog.push(event);
    else for (const effect of this.core.step(event)) this.execute(effect);
  }

  private execute(effect: ReplicationEffect<string>): void {
    const { document, sequence } = this.memory;
    switch (effect.kind) {
      case 'send':
        this.outbox.push(effect.message);
        return;
      case 'perform':
        this.perform(effect);
        return;
      case 'describe': {
        const { changes, configurationTerm, quorateEpoch } = document;
        const version = { adminEpoch: 0, epoch: changes.length, numUpdates: 0 };
        const digest = `${changes.join()} ${quorateEpoch}`;
        this.step({
          kind: 'described',
          state: { ...PLAIN_REPORT, version, digest, sequence, configurationTerm, quorateEpoch },
        });
        return;
      }
      case 'capture': {
        const captured = { text: JSON.stringify(document), configurationTerm: document.configurationTerm };
        this.step({ kind: 'captured', sequence: effect.sequence, document: captured });
        return;
      }
      case 'install':
        this.memory = { document: JSON.parse(effect.document.text), sequence: effect.sequence, term: effect.term };
        return;
      case 'begin':
        this.memory = { document, sequence: effect.sequence, term: effect.term };
        return;
      case 'uncertain':
        this.open.delete(effect.update);
        return;
      case 'committed':
      case 'doubtful':
        for (const held of this.unacknowledged)
          if (effect.kind === 'committed' && held.sequence <= effect.sequence) this.acknowledge(held.change);
        this.unacknowledged = this.unacknowledged.filter((held) => held.sequence > effect.sequence);
        return;
      case 'diverged':
        assert.fail('replicas that are synchronised have the same CIB');
    }
  }

  private perform(effect: Extract<ReplicationEffect<string>, { kind: 'perform' }>): void {
    const { update: change, sequence, quorate, established, isProvisional } = effect;
    const { term } = this.memory;
    let { document } = this.memory;
    const changes = [...document.changes, change];
    const isOwn = effect.from.pid === this.member.pid;
    if (quorate && established) document = { changes, configurationTerm: term, quorateEpoch: changes.length };
    else if (quorate && isProvisional) document = { ...document, changes };
    this.memory = { document, sequence, term };
    if (!isOwn) return;
    if (quorate && established) this.unacknowledged.push({ sequence, change });
    if (quorate && !established && !isProvisional) this.postponed.push(change);
    else this.open.delete(change);
  }
}

export class Node {
  replica: Replica | undefined;
  disk = EMPTY;
  isDiskFull = false;
  /** The processes that its daemon was last told of. */
  known: readonly GroupMember[] = [];

  constructor(readonly id: number) {}
}

/** What can happen next: the cluster layer orders a node's oldest message, or the node's disk catches up. */
export interface Step {
  readonly node: Node;
  readonly kind: 'send' | 'store';
}

export class Model {
  readonly nodes: readonly Node[] = [1, 2, 3].map((id) => new Node(id));
  readonly acknowledged: string[] = [];
  readonly steps: readonly Step[] = (['send', 'store'] as const).flatMap((kind) =>
    this.nodes.map((node) => ({ node, kind })),
  );
  private isolated: Node | undefined;
  private lastPid = 0;

  /** Daemons that are neither off nor hung. */
  get responsive(): Replica[] {
    return this.nodes.flatMap(({ replica }) => (replica && !replica.isHung ? [replica] : []));
  }

  /** Whichever node was isolated before returns. */
  isolate(node: Node | undefined): void {
    this.isolated = node;
    this.reconfigure();
  }

  powerOff(...nodes: Node[]): void {
    for (const node of nodes) Object.assign(node, { replica: undefined, known: [] });
    this.reconfigure();
  }

  powerOn(...nodes: Node[]): void {
    for (const node of nodes)
      node.replica ??= new Replica({ node: node.id, pid: ++this.lastPid }, node.disk, (change) =>
        this.acknowledge(change),
      );
    this.reconfigure();
  }

  isEnabled({ node: { replica, disk, isDiskFull }, kind }: Step): boolean {
    if (!replica) return false;
    return kind === 'send' ? replica.outbox.length > 0 : !replica.isHung && !isDiskFull && disk !== replica.memory;
  }

  take({ node, kind }: Step): void {
    const replica = node.replica as Replica;
    if (kind === 'store') {
      node.disk = replica.memory;
      replica.step({ kind: 'stored', sequence: node.disk.sequence });
      return;
    }
    const message = replica.outbox.shift() as ReplicaMessage<string>;
    for (const peer of this.partitionOf(node)) peer.replica?.step({ kind: 'received', message, from: replica.member });
  }

  private acknowledge(change: string): void {
    const copies = this.nodes.filter(({ disk }) => disk.document.changes.includes(change));
    assert(copies.length >= 2, `${change} is on a majority of disks when it is acknowledged`);
    this.acknowledged.push(change);
  }

  private partitionOf(node: Node): Node[] {
    return this.nodes.filter((other) => other.replica && (other === this.isolated) === (node === this.isolated));
  }

  /** Messages that have not been ordered yet are delivered in the new membership. */
  private reconfigure(): void {
    for (const node of this.nodes) {
      const { replica, known } = node;
      const members = this.partitionOf(node).map((other) => (other.replica as Replica).member);
      const joined = members.filter((member) => !known.includes(member));
      if (!replica || (joined.length === 0 && members.length === known.length)) continue;
      node.known = members;
      replica.step({ kind: 'presence', quorate: members.length >= 2, nodes: members.map((member) => member.node) });
      replica.step({ kind: 'changed', members, joined });
    }
  }
}
