import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { CibError } from '../../../../cib/result/error.js';
import { CIB_FILE } from '../../../../cib/store/disk.js';
import { nodeDirectories } from '../../../os/fs/directories.js';
import type { GroupProcess } from '../administration.js';
import type { Member } from '../membership.js';
import { MAX_NAME_BYTES } from './libraries.js';

/**
 * A node announces its name by joining a group with this prefix and that name. All nodes can list the groups.
 */
const NAME_GROUP = 'node-name:';

interface Entry extends Member {
  /** False if `name` is only an IP address. */
  readonly isNamed: boolean;
}

/** The sources of node names. */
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
 *
 * A node keeps the name that it has announced, whatever a reload does, until the announcing process exits.
 */
export class NodeList {
  /** Nodes that the configuration gives no name, and that have not announced one. */
  readonly unannounced = new Set<number>();
  /** Nodes that still use the name that they had before a reload. */
  readonly renamed = new Set<number>();
  private readonly announced = new Map<number, string>();
  /** The last known names. A reload, even a failed one, can drop a node from the list while it is still a member. */
  private readonly names = new Map<number, string>();
  private lastEntries = '';

  constructor(private readonly sources: NameSources) {}

  memberOf(id: number): Member {
    return { id, name: this.names.get(id) ?? String(id) };
  }

  /**
   * Find the local node. Call this before joining any group, so that peers know its name by then.
   * @throws CibError `EINVAL` if Corosync's configuration is unusable
   */
  async identify(): Promise<Member> {
    const { value, announce, stored, hostname } = this.sources;
    // A failed reload deletes `nodelist.local_node_pos`, but not this key.
    const id = Number(await value('runtime.votequorum.this_node_id'));
    if (!id)
      throw new CibError('EINVAL', 'Corosync quorum is not configured: set quorum.provider to corosync_votequorum');
    await this.read([id]);
    if (!this.names.has(id))
      throw new CibError(
        'EINVAL',
        `Local node ID ${id} is missing from the nodelist: correct corosync.conf and reload it`,
      );
    if (this.unannounced.delete(id)) {
      // Release 0.1.0 named such nodes by address, and constraints use that name.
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

  /** Keep the local node's name for the life of the connection. */
  async pin({ id, name }: Member): Promise<void> {
    const group = NAME_GROUP + name;
    if (!this.announced.has(id) && Buffer.byteLength(group) <= MAX_NAME_BYTES) await this.sources.announce(group);
  }

  /**
   * @param members the IDs that need a name even if they are not listed
   * @returns the listed nodes, sorted by ID
   */
  async read(members: readonly number[] = []): Promise<readonly Member[]> {
    const entries = await this.readStableEntries();
    const named = await this.keepAnnounced(entries.filter(({ isNamed }) => isNamed));
    const nodes = [...named, ...(await this.resolve(entries.filter(({ isNamed }) => !isNamed)))];
    for (const { id, name } of nodes) this.names.set(id, name);
    const unlisted = members.filter((id) => !this.names.has(id));
    if (unlisted.length > 0)
      for (const [id, name] of await this.sources.stored()) if (unlisted.includes(id)) this.names.set(id, name);
    return nodes.sort((a, b) => a.id - b.id);
  }

  /**
   * A reload between the reads of two keys can pair one node's ID with another's name, so two reads in a row must
   * agree.
   */
  private async readStableEntries(): Promise<readonly Entry[]> {
    for (;;) {
      const previous = this.lastEntries;
      const entries = await this.readEntries();
      this.lastEntries = JSON.stringify(entries);
      if (this.lastEntries === previous) return entries;
    }
  }

  private async readEntries(): Promise<readonly Entry[]> {
    const { value } = this.sources;
    const entries: Entry[] = [];
    for (let position = 0; ; position++) {
      const id = await value(`nodelist.node.${position}.nodeid`);
      if (id === undefined) return entries;
      const given = await value(`nodelist.node.${position}.name`);
      const name = given ?? (await value(`nodelist.node.${position}.ring0_addr`)) ?? id;
      entries.push({ id: Number(id), name, isNamed: given !== undefined || !isIP(name) });
    }
  }

  private async listAnnouncements(): Promise<Map<number, string>> {
    const groups = (await this.sources.processes()).filter(({ group }) => group.startsWith(NAME_GROUP));
    return new Map(groups.map(({ group, node }) => [node, group.slice(NAME_GROUP.length)]));
  }

  /** Lists the groups only for a name that is new to this process, or that has changed. */
  private async keepAnnounced(named: readonly Member[]): Promise<readonly Member[]> {
    const isUnchanged = named.every(({ id, name }) => this.names.get(id) === name);
    const inUse = isUnchanged ? undefined : await this.listAnnouncements();
    this.renamed.clear();
    for (const { id, name } of named) if ((inUse?.get(id) ?? name) !== name) this.renamed.add(id);
    return named.map(({ id, name }) => ({ id, name: inUse?.get(id) ?? name }));
  }

  private async resolve(unnamed: readonly Member[]): Promise<readonly Member[]> {
    const { announced, unannounced, sources } = this;
    if (unnamed.length > 0) for (const [node, name] of await this.listAnnouncements()) announced.set(node, name);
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
