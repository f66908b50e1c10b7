import { CibError } from '../../cib/result/error.js';
import { JOIN_LOCK, LOCK_FILE } from '../os/cluster-lock.js';
import { HostError } from '../os/processes/host-error.js';
import { startTimeOf } from '../os/processes/process.js';
import { isUnreachable, onEach } from './fanout.js';
import type { HostEngine } from './hosts.js';
import { viewsOf } from './quorum.js';

const RETRY_INTERVAL_MS = 3000;
/** Few attempts are needed: a takeover fails only if another command wins the race and becomes the owner. */
const TAKEOVER_ATTEMPTS = 5;

export interface LockOwner {
  readonly host: string;
  readonly pid: string;
  readonly operation: string;
  readonly startTime: string;
}

/** Serializes operations on the cluster's hosts with a lock file on each node. A stale lock is taken over. */
export class ClusterLock {
  private readonly self: string;
  private readonly held = new Set<string>();

  /** @param host the name by which other nodes reach this one */
  constructor(
    private readonly engine: HostEngine,
    operation: string,
    private readonly host = engine.context.host,
  ) {
    this.self = `${host} ${process.pid} ${operation} ${startTimeOf('self') ?? ''}`;
  }

  /**
   * Takes the lock on those nodes that can be reached, in a fixed order so that one of two callers wins.
   * A reboot removes a node's lock file; call this method again to restore it.
   * @throws CibError `EBUSY`, or `ENOTCONN` if no node can be reached
   */
  async take(nodes: readonly string[]): Promise<void> {
    const errors: unknown[] = [];
    for (const node of nodes.toSorted()) {
      // Record the node first: an interrupted request may still have acquired the lock.
      this.held.add(node);
      await this.acquireOn(node).catch((error) => {
        if (!isUnreachable(error)) throw error;
        this.held.delete(node);
        errors.push(error);
      });
    }
    if (errors.length > 0 && errors.length === nodes.length) throw errors[0];
  }

  /** Like `take`, but waits for another owner. */
  async waitFor(nodes: readonly string[], seconds: number): Promise<void> {
    const { context, note } = this.engine;
    const deadline = context.now().getTime() + seconds * 1000;
    for (let isFirst = true; ; isFirst = false) {
      try {
        return await this.take(nodes);
      } catch (error) {
        if (!(error instanceof CibError) || error.code !== 'EBUSY' || seconds === 0) throw error;
        if (context.now().getTime() >= deadline)
          throw new CibError('EBUSY', `Timed out after ${seconds} seconds. ${error.message}`, {}, error.details);
        if (isFirst) note(`${error.message}: waiting up to ${seconds} seconds`);
      }
      await this.release();
      await context.sleep(RETRY_INTERVAL_MS);
    }
  }

  /**
   * For a dry run, which takes no lock.
   * @throws CibError `EBUSY`
   */
  async checkFree(nodes: readonly string[]): Promise<void> {
    const { engine } = this;
    const results = await onEach(nodes, async (node) =>
      this.checkOwner(node, await engine.hosts.swapLock(node, '', '')),
    );
    for (const result of results) if (!result.ok && result.error.code === 'EBUSY') throw result.error;
  }

  async release(): Promise<void> {
    await onEach([...this.held], (node) => this.engine.hosts.swapLock(node, this.self, ''));
    this.held.clear();
  }

  private async acquireOn(node: string): Promise<void> {
    const { engine, self } = this;
    const swap = (from: string): Promise<string> => engine.hosts.swapLock(node, from, self);
    for (let text = await swap(''), attempt = 1; text !== self; text = await swap(text), attempt++) {
      if (attempt > TAKEOVER_ATTEMPTS)
        throw new HostError(
          'EIO',
          node,
          `cannot take the lock ${LOCK_FILE}: unexpected answer ${JSON.stringify(text)}`,
        );
      if (text === JOIN_LOCK)
        throw new CibError(
          'EBUSY',
          `Cannot continue since the lock directory exists at the node (${node}:${JOIN_LOCK})`,
          {},
          ['A join by crmsh created it. If none is running, remove it with rmdir'],
        );
      await this.checkOwner(node, text);
    }
  }

  /**
   * @param text of the node's lock
   * @throws CibError `EBUSY` if it names another process that runs
   */
  private async checkOwner(node: string, text: string): Promise<void> {
    // This process owns the lock: an earlier command in the same shell may have failed to release it.
    if (text.startsWith(`${this.host} ${process.pid} `)) return;
    const owner = await runningOwner(this.engine, node, text);
    if (owner)
      throw new CibError('EBUSY', `Another ${owner.operation} is running on ${owner.host} (process ${owner.pid})`);
  }
}

/** The running process that holds the lock on a node. */
export const lockOwner = async (engine: HostEngine, node: string): Promise<LockOwner | undefined> =>
  runningOwner(engine, node, await engine.hosts.swapLock(node, '', ''));

/** An owner whose host does not answer counts as running while that host is a Corosync member. */
async function runningOwner(engine: HostEngine, node: string, text: string): Promise<LockOwner | undefined> {
  const [host = '', pid, operation = '', startTime = ''] = text.split(' ');
  if (!pid || !/^\d+$/.test(pid)) return undefined;
  const owner = { host, pid, operation, startTime };
  const isRunning =
    (await engine.hosts.isRunning(owner, node)) ??
    (await viewsOf(engine, [node])).get(node)?.members.some(({ name }) => name === host);
  return isRunning ? owner : undefined;
}
