import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { type SecretCommand, unpackCommand } from '../../lib/agents/secret-changes.js';
import type { SecretStore } from '../../lib/agents/secrets.js';
import { everywhere, nodeError, onEach } from '../../lib/hosts/fanout.js';
import type { Runner } from '../../lib/hosts/runner.js';
import { runOrThrow } from '../../lib/hosts/setup.js';
import { SSH_NOT_FOUND } from '../../lib/hosts/ssh.js';

export interface Peer {
  readonly name: string;
  readonly address: string;
  /** Guest and bundle nodes rarely run sshd, so they need not be reachable. */
  readonly isGuest: boolean;
  readonly isOnline: boolean;
}

/** The other nodes of the cluster, which need a copy of each secret. */
export class Peers {
  private reachable: readonly Peer[] = [];

  constructor(
    private readonly runner: Runner,
    private readonly peers: readonly Peer[],
    private readonly note: (line: string) => void,
  ) {}

  /** The names of the nodes that get a change. */
  get reached(): string[] {
    return this.reachable.map(({ name }) => name);
  }

  /** The names of the nodes that are down, and need a `sync` later. */
  get missed(): string[] {
    return this.peers.filter((peer) => !peer.isGuest && !this.reachable.includes(peer)).map(({ name }) => name);
  }

  /**
   * Must precede a change.
   * @throws CibError if an online node cannot be reached: its resources would fail to start
   */
  async check(): Promise<void> {
    const addresses = this.peers.map(({ address }) => address);
    const results = await onEach(addresses, (node) => runOrThrow({ runner: this.runner }, node, ['true']));
    for (const [at, result] of results.entries()) {
      if (result.ok) continue;
      const { node, error } = result;
      if (error.message.endsWith(SSH_NOT_FOUND)) throw new CibError('ENOPKG', 'Please install ssh');
      const peer = this.peers[at];
      if (peer?.isOnline && !peer.isGuest)
        throw new CibError('error', nodeError(node, error), {}, [
          `${node} is online and needs the secrets, so nothing was changed`,
        ]);
      this.note(`Node ${node} is down - you'll need to update it with \`cibsecret sync\` later`);
    }
    this.reachable = this.peers.filter((_, at) => results[at]?.ok);
  }

  /**
   * Makes a change on the nodes.
   * @param announcement precedes their names
   */
  async run(announcement: string, { args, input }: SecretCommand): Promise<void> {
    const { runner } = this;
    const reachable = this.reachable.map(({ address }) => address);
    if (reachable.length === 0) return;
    this.note(`${announcement} ${reachable.join(' ')} ...`);
    await everywhere(reachable, (node) => runOrThrow({ runner }, node, ['sh', ...args], input));
  }

  /** The name of a node that has a file, if any does. */
  async having(file: string): Promise<string | undefined> {
    for (const { name, address } of this.reachable)
      if ((await this.runner.run(address, ['sh', '-c', '[ ! -e "$1" ]', 'lacks-secret', file])).status !== 0)
        return name;
    return undefined;
  }

  /** Makes the nodes' secrets equal to the local ones. */
  async sync(store: SecretStore): Promise<void> {
    const { directory } = store;
    if (this.reachable.length === 0) return;
    if (!existsSync(directory))
      throw new CibError('ENOENT', `${directory} does not exist: run this on a node that has the secrets`);
    await this.run(`Syncing ${directory} to`, unpackCommand(directory, store.pack()));
  }
}
