import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { packDirectory, replaceDirectory } from '../../lib/hosts/copy.js';
import { everywhere, nodeError, onEach } from '../../lib/hosts/fanout.js';
import type { Runner } from '../../lib/hosts/runner.js';
import { runOrThrow } from '../../lib/hosts/setup.js';
import { SSH_NOT_FOUND } from '../../lib/hosts/ssh.js';

export interface Peer {
  readonly name: string;
  readonly isOnline: boolean;
}

/** The other nodes of the cluster, which need a copy of each secret. */
export class Peers {
  private reachable: readonly string[] = [];

  constructor(
    private readonly runner: Runner,
    private readonly peers: readonly Peer[],
    private readonly note: (line: string) => void,
  ) {}

  /** Must precede a change. @throws CibError if an online node cannot be reached: its resources would fail to start */
  async check(): Promise<void> {
    const names = this.peers.map(({ name }) => name);
    const results = await onEach(names, (node) => runOrThrow({ runner: this.runner }, node, ['true']));
    for (const [at, result] of results.entries()) {
      if (result.ok) continue;
      const { node, error } = result;
      if (error.message.endsWith(SSH_NOT_FOUND)) throw new CibError('ENOPKG', 'Please install ssh');
      if (this.peers[at]?.isOnline)
        throw new CibError('error', nodeError(node, error), {}, [
          `${node} is online and needs the secrets, so nothing was changed`,
        ]);
      this.note(`Node ${node} is down - you'll need to update it with \`cibsecret sync\` later`);
    }
    this.reachable = results.flatMap(({ node, ok }) => (ok ? node : []));
  }

  /** Copies files to the nodes, or deletes them there. */
  async sync(files: readonly string[], isDeleted: boolean): Promise<void> {
    const { runner, reachable } = this;
    if (reachable.length === 0) return;
    this.note(`${isDeleted ? `Deleting ${files[0]} from` : `Syncing ${files[0]} to`} ${reachable.join(' ')} ...`);
    await everywhere(reachable, async (node) => {
      if (isDeleted) await runOrThrow({ runner }, node, ['rm', '-f', ...files]);
      else for (const file of files) await runner.copy(node, file, file);
    });
  }

  /** Makes a directory on the nodes equal to the local one. */
  async syncDirectory(directory: string): Promise<void> {
    const { runner, reachable } = this;
    if (reachable.length === 0) return;
    if (!existsSync(directory))
      throw new CibError('ENOENT', `${directory} does not exist: run this on a node that has the secrets`);
    this.note(`Syncing ${directory} to ${reachable.join(' ')} ...`);
    const archive = await packDirectory(runner, undefined, directory);
    await everywhere(reachable, (node) => replaceDirectory(runner, node, directory, archive));
  }
}
