import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { CIB_FILE } from '../../../../cib/store/disk.js';
import { nodeDirectories } from '../../../os/fs/directories.js';
import type { GroupProcess } from '../administration.js';
import type { Member } from '../membership.js';

/** A node without `name:` announces its name by joining a group called after it, which all nodes can list. */
const NAME_GROUP = 'node-name:';

/** What node names are derived from. */
export interface NameSources {
  value(key: string): Promise<string | undefined>;
  /** The members of all groups in the cluster. */
  processes(): Promise<readonly GroupProcess[]>;
  /** Join a group for the life of the connection. */
  announce(group: string): Promise<unknown>;
  /** Names by node id, from the CIB on disk. */
  stored(): Promise<ReadonlyMap<number, string>>;
  hostname(): string;
}

/**
 * Corosync's node list. A node's name is its `name:`, else its `ring0_addr` unless that is an IP address, else its
 * host name. Until a node has announced its host name, its name in the CIB is used, or failing that its address.
 */
export class NodeList {
  /** By id, as of the last `read`. */
  nodes: readonly Member[] = [];
  /** Nodes that the configuration gives no name, and that have not announced one. */
  readonly unannounced = new Set<number>();
  private readonly announced = new Map<number, string>();

  constructor(private readonly sources: NameSources) {}

  memberOf(id: number): Member {
    return this.nodes.find((node) => node.id === id) ?? { id, name: String(id) };
  }

  /** Find the local node. To be called before any group is joined, so that peers know its name by then. */
  async identify(): Promise<Member> {
    const { value, announce, stored, hostname } = this.sources;
    const id = Number(await value(`nodelist.node.${await value('nodelist.local_node_pos')}.nodeid`));
    await this.read();
    if (this.unannounced.delete(id)) {
      // Release 0.1.0 named such nodes by address, and constraints refer to them so.
      const former = (await stored()).get(id) ?? '';
      this.announced.set(id, isIP(former) ? former : hostname());
    }
    const name = this.announced.get(id);
    if (name !== undefined) {
      await announce(NAME_GROUP + name);
      await this.read();
    }
    return this.memberOf(id);
  }

  async read(): Promise<readonly Member[]> {
    const { value } = this.sources;
    const named: Member[] = [];
    const unnamed: Member[] = [];
    for (let position = 0; ; position++) {
      const id = await value(`nodelist.node.${position}.nodeid`);
      if (id === undefined) break;
      const given = await value(`nodelist.node.${position}.name`);
      const name = given ?? (await value(`nodelist.node.${position}.ring0_addr`)) ?? id;
      (given === undefined && isIP(name) ? unnamed : named).push({ id: Number(id), name });
    }
    this.nodes = [...named, ...(await this.resolve(unnamed))].sort((a, b) => a.id - b.id);
    return this.nodes;
  }

  private async resolve(unnamed: readonly Member[]): Promise<readonly Member[]> {
    const { announced, unannounced, sources } = this;
    const processes = unnamed.length > 0 ? await sources.processes() : [];
    for (const { group, node } of processes)
      if (group.startsWith(NAME_GROUP)) announced.set(node, group.slice(NAME_GROUP.length));
    const missing = unnamed.filter(({ id }) => !announced.has(id));
    const stored = missing.length > 0 ? await sources.stored() : undefined;
    unannounced.clear();
    for (const { id } of missing) unannounced.add(id);
    return unnamed.map(({ id, name }) => ({ id, name: announced.get(id) ?? stored?.get(id) ?? name }));
  }
}

export const HOST_SOURCES: Pick<NameSources, 'hostname' | 'stored'> = {
  hostname,
  async stored() {
    const { parseDocument } = await import('../../../../cib/xml/parse.js');
    try {
      const cib = parseDocument(readFileSync(join(nodeDirectories(process.env).cib, CIB_FILE), 'utf8'));
      const nodes = [...(cib.child('configuration')?.child('nodes')?.elements('node') ?? [])];
      const pairs = nodes.map((node) => [Number(node.id), node.get('uname') ?? ''] as const);
      return new Map(pairs.filter(([, name]) => name !== ''));
    } catch {
      // A new node has no CIB, and a damaged one is the CIB manager's concern.
      return new Map();
    }
  },
};
