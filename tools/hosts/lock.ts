import { CibError } from '../../cib/result/error.js';
import { onEach } from './fanout.js';
import { must, type Setup } from './setup.js';

/** A lab's node has its own /run. Released builds use the same file. */
const LOCK = '"$METRONOME_DIR/run/cluster-upgrade"';
/** Replaces the owner `$1` with `$2`, and prints who owns the lock then. */
const SWAP = `exec 9>>${LOCK} && flock 9 && { [ "$(cat ${LOCK})" != "$1" ] || echo "$2" > ${LOCK}; cat ${LOCK}; }`;

export interface LockOwner {
  readonly host: string;
  readonly pid: string;
  readonly operation: string;
}

/**
 * Admits one upgrade or patch run at a time: a second could stop a node, or end maintenance mode, while the first has
 * a node stopped. The lock is a file on nodes, and is taken over from a process that no longer runs.
 */
export class RollingLock {
  private readonly self: string;
  private readonly held = new Set<string>();

  /** @param host the name by which other nodes reach this one */
  constructor(
    private readonly setup: Setup,
    operation: 'upgrade' | 'patch',
    host = setup.context.host,
  ) {
    this.self = `${host} ${process.pid} ${operation}`;
  }

  /**
   * Takes the lock on those nodes that can be reached. A reboot removes it, so it can be taken again.
   * @param nodes any two callers must have one in common
   * @param offline an owner on one of these has ended if it cannot be reached
   * @throws CibError `EBUSY`, or `ENOTCONN` if no node can be reached
   */
  async take(nodes: readonly string[], offline: readonly string[] = []): Promise<void> {
    const results = await onEach(nodes, (node) => this.takeOn(node, offline));
    const errors = results.flatMap((result) => (result.ok ? [] : result.error));
    const error = errors.length === nodes.length ? errors[0] : errors.find(({ code }) => code !== 'ENOTCONN');
    if (error) throw error;
  }

  async release(): Promise<void> {
    await onEach([...this.held], (node) => swap(this.setup, node, this.self, ''));
    this.held.clear();
  }

  private async takeOn(node: string, offline: readonly string[]): Promise<void> {
    const { setup, self } = this;
    for (let text = await swap(setup, node, '', self); text !== self; text = await swap(setup, node, text, self)) {
      const owner = await runningOwner(setup, text, offline);
      if (owner)
        throw new CibError('EBUSY', `Another ${owner.operation} is running on ${owner.host} (process ${owner.pid})`);
    }
    this.held.add(node);
  }
}

/** The running process that holds the lock on a node. */
export const lockOwner = async (
  setup: Setup,
  node: string,
  offline: readonly string[],
): Promise<LockOwner | undefined> => runningOwner(setup, await swap(setup, node, '', ''), offline);

const swap = async (setup: Setup, node: string, from: string, to: string): Promise<string> =>
  (await must(setup, node, ['sh', '-c', SWAP, 'sh', from, to])).trim();

async function runningOwner(
  { runner }: Setup,
  text: string,
  offline: readonly string[],
): Promise<LockOwner | undefined> {
  const [host = '', pid, operation = 'upgrade'] = text.split(' ');
  if (!pid) return undefined;
  const [result] = await onEach([host], () => runner.run(host, ['grep', '-qs', 'crm', `/proc/${pid}/cmdline`]));
  const isRunning = result?.ok ? result.value.status === 0 : !offline.includes(host);
  return isRunning ? { host, pid, operation } : undefined;
}
