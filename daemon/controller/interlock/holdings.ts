/**
 * The interlock's replicated state: which node holds which resource, and in which role. A node holds a resource from
 * its claim, or from the probe that found it, until it is known to have stopped there. Every controller applies the
 * same entries in the order of the group's messages, so of two claims all see the same one first.
 */

export type Role = 'stopped' | 'started' | 'promoted';

/** A resource on a node. Nodes are named by their CIB ids, resources as in the resource history. */
export interface Holder {
  readonly node: string;
  readonly resource: string;
}

export interface Holding extends Holder {
  readonly role: Role;
  /** The container or virtual machine of a guest node. */
  readonly launcher?: string | undefined;
}

export interface Claim extends Holding {
  /** How many nodes may hold the role at a time. */
  readonly limit: number;
  /** The node from which the resource migrates, which does not count. */
  readonly source?: string | undefined;
}

export type Entry =
  /** The sender is about to start or promote. It holds the role even if it is refused, until it reports otherwise. */
  | (Claim & { readonly kind: 'claim'; readonly key: string })
  | (Holding & { readonly kind: 'report' })
  /** The resource is migrating to that node, whose controller then reports it. */
  | (Holder & { readonly kind: 'migration' })
  /** The node was fenced, or has shut down cleanly. */
  | { readonly kind: 'down'; readonly node: string; readonly boot?: string | undefined };

/** A cluster node, and its boot if that is known. */
export interface Boot {
  readonly node: string;
  readonly boot?: string | undefined;
}

/** What a controller knows of a node that cannot speak for itself in the group: a lost or a remote one. */
export interface Testimony extends Boot {
  readonly isRemote: boolean;
  readonly launcher?: string | undefined;
  readonly started: readonly string[];
  readonly promoted: readonly string[];
}

interface NodeHoldings {
  readonly boot: string | undefined;
  /** `lost`: its controller has left the group. */
  kind: 'member' | 'lost' | 'remote';
  launcher: string | undefined;
  /** Never `stopped`. */
  readonly roles: Map<string, Role>;
}

const MAX_REMEMBERED_BOOTS = 8;

const isOtherBoot = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && b !== undefined && a !== b;

/** The instances of a unique clone have ids of their own, but share `promoted-max`. */
const cloneOf = (resource: string): string => resource.replace(/:\d+$/, '');

export class Holdings {
  private readonly nodes = new Map<string, NodeHoldings>();
  /** By node, its last boots whose controllers were in the group. */
  private readonly boots = new Map<string, readonly (string | undefined)[]>();
  /** Entries since controllers arrived. The testimonies of the election were taken before them. */
  private recent: { readonly entry: Entry; readonly sender: Boot }[] | undefined;

  roleOf({ node, resource }: Holder): Role {
    return this.nodes.get(node)?.roles.get(resource) ?? 'stopped';
  }

  resourcesOn(node: string): string[] {
    return [...(this.nodes.get(node)?.roles.keys() ?? [])];
  }

  nodesOf(resource: string): string[] {
    return [...this.nodes].filter(([, { roles }]) => roles.has(resource)).map(([node]) => node);
  }

  isMember({ node, boot }: Boot): boolean {
    const held = this.nodes.get(node);
    return held?.kind === 'member' && !isOtherBoot(held.boot, boot);
  }

  isGuest(node: string): boolean {
    return this.nodes.get(node)?.launcher !== undefined;
  }

  /** @returns the holders that leave no room for a claim; none if it can be granted */
  obstacles(claim: Claim): Holder[] {
    const rivals = claim.role === 'promoted' ? this.primaries(claim.resource) : this.copies(claim.resource);
    const others = rivals.filter(
      ({ node, resource }) => node !== claim.source && (node !== claim.node || resource !== claim.resource),
    );
    return others.length < claim.limit ? [] : others;
  }

  private copies(resource: string): Holder[] {
    return this.nodesOf(resource).map((node) => ({ node, resource }));
  }

  private primaries(instance: string): Holder[] {
    const clone = cloneOf(instance);
    const isInstance = (id: string) => id === instance || (clone !== instance && id !== clone && cloneOf(id) === clone);
    return [...this.nodes].flatMap(([node, { roles }]) =>
      [...roles].filter(([id, role]) => role === 'promoted' && isInstance(id)).map(([id]) => ({ node, resource: id })),
    );
  }

  apply(entry: Entry, sender: Boot): void {
    this.recent?.push({ entry, sender });
    if (entry.kind === 'claim' || entry.kind === 'report') this.set(entry, sender);
    if (entry.kind !== 'down') return;
    const { node, boot } = entry;
    const held = this.nodes.get(node);
    // A lost node may have been fenced in a later boot, which no controller has seen. Any other boot is an earlier one.
    const mayBeLater = held?.kind === 'lost' && !this.boots.get(node)?.includes(boot);
    if (!mayBeLater && isOtherBoot(held?.boot, boot)) return;
    this.nodes.delete(node);
    // All guests are checked: a node that failed during a merge has not reported the launchers that it held.
    for (const { launcher } of this.nodes.values()) if (launcher !== undefined) this.releaseGuestsOf(launcher);
  }

  private set({ node, resource, role, launcher }: Holding, sender: Boot): void {
    const isOwn = node === sender.node;
    if (isOwn) this.booted(sender);
    let held = this.nodes.get(node);
    if (role === 'stopped') {
      if (held?.roles.delete(resource)) this.releaseGuestsOf(resource);
      return;
    }
    held ??= { boot: isOwn ? sender.boot : undefined, kind: isOwn ? 'member' : 'remote', launcher, roles: new Map() };
    held.launcher = launcher ?? held.launcher;
    held.roles.set(resource, role);
    this.nodes.set(node, held);
  }

  /** Nothing of an earlier boot is still running. The same boot keeps what its former controller held. */
  private booted({ node, boot }: Boot): void {
    const boots = this.boots.get(node) ?? [];
    if (!boots.includes(boot)) this.boots.set(node, [boot, ...boots].slice(0, MAX_REMEMBERED_BOOTS));
    const held = this.nodes.get(node);
    if (!held) return;
    if (held.kind === 'remote' || isOtherBoot(held.boot, boot)) this.release(node);
    // A node that returns may have stopped resources while it was away. Only the merge drops those.
    else if (!this.isMerging) held.kind = 'member';
  }

  private release(node: string): void {
    const resources = this.resourcesOn(node);
    this.nodes.delete(node);
    for (const resource of resources) this.releaseGuestsOf(resource);
  }

  /** A guest node ends with the last copy of its launcher, so it survives a live migration. */
  private releaseGuestsOf(resource: string): void {
    for (const [node, { launcher }] of this.nodes)
      if (launcher === resource && this.nodesOf(resource).length === 0) this.release(node);
  }

  /** A node's controller has left the group. Its holdings stay. */
  lose(node: string): void {
    const held = this.nodes.get(node);
    if (held?.kind === 'member') held.kind = 'lost';
  }

  get testimonies(): Testimony[] {
    return [...this.nodes]
      .filter(([, { kind, roles }]) => kind !== 'member' && roles.size > 0)
      .map(([node, { boot, kind, launcher, roles }]) => {
        const having = (role: Role) => [...roles.keys()].filter((resource) => roles.get(resource) === role);
        return {
          node,
          boot,
          isRemote: kind === 'remote',
          launcher,
          started: having('started'),
          promoted: having('promoted'),
        };
      });
  }

  get isMerging(): boolean {
    return this.recent !== undefined;
  }

  /** Controllers have arrived, whose state may differ. */
  beginMerge(): void {
    this.recent ??= [];
  }

  /**
   * Of lost and remote nodes, keep the holdings on which all witnesses agree: one that lacks a holding may have seen it
   * end. Members report their own afterwards.
   */
  finishMerge(witnesses: readonly (readonly Testimony[])[], members: readonly Boot[]): void {
    const { recent = [] } = this;
    this.recent = undefined;
    for (const [node, { kind }] of this.nodes) if (kind !== 'member') this.nodes.delete(node);
    for (const first of witnesses[0] ?? []) {
      const { node, boot, isRemote, launcher } = first;
      const all = witnesses.map((testimonies) => testimonies.find((each) => each.node === node && each.boot === boot));
      this.nodes.set(node, {
        boot,
        kind: isRemote ? 'remote' : 'lost',
        launcher,
        roles: commonRoles(all.map(rolesIn)),
      });
    }
    for (const { entry, sender } of recent) this.apply(entry, sender);
    for (const member of members) this.booted(member);
    for (const node of this.nodes.keys()) if (!members.some((member) => member.node === node)) this.lose(node);
  }

  clear(): void {
    this.nodes.clear();
    this.recent = undefined;
  }
}

const rolesIn = (testimony: Testimony | undefined): Map<string, Role> =>
  new Map<string, Role>([
    ...(testimony?.started ?? []).map((resource) => [resource, 'started'] as const),
    ...(testimony?.promoted ?? []).map((resource) => [resource, 'promoted'] as const),
  ]);

function commonRoles(all: readonly ReadonlyMap<string, Role>[]): Map<string, Role> {
  const common = new Map<string, Role>();
  for (const resource of all[0]?.keys() ?? []) {
    const roles = all.map((each) => each.get(resource));
    if (!roles.includes(undefined)) common.set(resource, roles.includes('started') ? 'started' : 'promoted');
  }
  return common;
}
