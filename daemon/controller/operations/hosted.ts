import { IN_FLIGHT } from '../../../cib/cluster/history/in-flight.js';
import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Request } from '../../../cib/operations/request.js';
import type { CibError } from '../../../cib/result/error.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import type { NodeIdentity } from '../../../lib/clients/membership/registry.js';
import type { Emit } from '../effects.js';
import type { ControllerOptions } from '../options.js';
import { readKey } from '../transition/key.js';
import { replaceHistory } from './cib-requests.js';
import type { MigrationObsolete, OperationEvent, UnrecordedResult } from './effects.js';
import { NodeOperations } from './operations.js';
import { isAboutConnection, RemoteNodes } from './remote.js';
import { OperationSequencer, type WriteContext } from './sequencer.js';

/**
 * The resources that one controller manages: those of its node, and those of the remote nodes connected to it. This
 * class routes each event to its node. There, `NodeOperations` turns an order into an executor request and a result
 * into `NodeHistory` entries, and `OperationSequencer` emits the requests and CIB writes in a safe order.
 */
export class HostedResources {
  readonly local: OperationSequencer;
  readonly remotes: RemoteNodes;

  constructor(
    { id, name }: Member,
    private readonly options: ControllerOptions,
    emit: Emit,
    time: () => number,
    monotonic: () => number,
    private readonly answer: (answer: UnrecordedResult) => void,
  ) {
    let lastWrite = 0;
    const writes: WriteContext = { nextId: () => ++lastWrite, monotonic };
    this.local = new OperationSequencer(
      new NodeOperations({ id: String(id), name }, 'cluster', time),
      emit,
      answer,
      writes,
    );
    this.remotes = new RemoteNodes({ options, emit, local: this.local }, time, answer, writes);
  }

  private get nodes(): OperationSequencer[] {
    return [this.local, ...this.remotes.nodes];
  }

  operate(event: OperationEvent, remote?: string): void {
    if (remote !== undefined) this.remotes.step(remote, event);
    else if (isAboutConnection(event)) this.remotes.stepConnection(event);
    else this.local.step(event);
  }

  written(id: number, error: CibError | undefined): void {
    if (this.nodes.some(({ batch }) => batch.written(id))) return;
    for (const node of this.nodes) node.written(id, error);
  }

  /** The requests that write the whole history of this node and its remote nodes. */
  history(): Request[] {
    const state = this.local.operations.history.state();
    const inFlight = this.nodes.flatMap(({ operations }) => operations.listInFlight());
    if (inFlight.length > 0) state.child('lrm')?.set(IN_FLIGHT, inFlight.join(' '));
    return [...replaceHistory(state, this.options.keepsLocks), ...this.remotes.history()];
  }

  /** Fail this term's actions whose results `history` lacks. The DC may have missed them, and would time them out. */
  failUnwritten(term: string): void {
    const keys = [...this.nodes.flatMap(({ operations }) => operations.listErased()), ...this.remotes.listOmitted()];
    for (const key of keys)
      if (readKey(key)?.term === term) this.answer({ key, exitStatus: Exit.error, refused: 'its result is lost' });
  }

  get isQuiet(): boolean {
    return this.nodes.every(({ operations }) => operations.isQuiet);
  }

  /**
   * Drop the actions that wait for agent metadata. They have no history entry, so the next DC would not know of them.
   */
  dropUnstarted(): void {
    for (const node of this.nodes) node.step({ kind: 'term-ended' });
  }

  /** Cancel the held actions after controllers have left, because the pending entries may not reach those nodes. */
  withdrawHeld(): void {
    for (const node of this.remotes.nodes) node.withdrawHeld();
  }

  nodeFenced({ id, name }: NodeIdentity): void {
    this.endMigrationsFrom(id);
    this.remotes.fenced(name);
  }

  endMigrationsFrom(source: string): void {
    for (const { operations } of this.nodes) operations.history.endMigrationsFrom(source);
  }

  dropMigration(event: MigrationObsolete): void {
    for (const node of this.nodes) node.step(event);
  }
}
