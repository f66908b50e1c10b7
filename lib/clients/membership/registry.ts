import type { Member } from './membership.js';

/** A node's identity. Names keep their configured case. */
export interface NodeIdentity {
  /** As in the CIB: the Corosync node id of a cluster node, the name of a remote or guest node. */
  readonly id: string;
  readonly name: string;
  readonly kind: 'cluster' | 'remote';
}

/** Sources of cluster node identities. Where two disagree on an id or a name, the later one here wins. */
const SOURCES = ['cib', 'seen', 'nodelist', 'membership'] as const;
export type IdentitySource = (typeof SOURCES)[number];

const fold = (name: string): string => name.toLowerCase();

/** Node names match without regard to case. */
export const isSameName = (a: string, b: string): boolean => fold(a) === fold(b);

/** Resolves node names and ids. An unknown name stays unknown: it is never assumed to be a remote node. */
export class NodeRegistry {
  private readonly sources = new Map<IdentitySource, readonly Member[]>();
  private readonly remotes = new Map<string, string>();
  private readonly byId = new Map<number, Member>();
  private readonly byName = new Map<string, Member>();

  /** Replace the cluster nodes that one source reports. Former members stay known until they are forgotten. */
  update(source: Exclude<IdentitySource, 'seen'>, nodes: readonly Member[]): void {
    this.sources.set(source, nodes);
    if (source === 'membership') {
      const former = this.from('seen').filter(({ id }) => !nodes.some((node) => node.id === id));
      this.sources.set('seen', [...former, ...nodes]);
    }
    this.index();
  }

  from(source: IdentitySource): readonly Member[] {
    return this.sources.get(source) ?? [];
  }

  addRemote(name: string): void {
    this.remotes.set(fold(name), name);
  }

  /** Drop a node that no source reports any more. */
  forget(name: string): void {
    this.remotes.delete(fold(name));
    const others = this.from('seen').filter((node) => !isSameName(node.name, name));
    this.sources.set('seen', others);
    this.index();
  }

  get clusterNodes(): readonly Member[] {
    return [...this.byId.values()];
  }

  nameOf(id: number): string | undefined {
    return this.byId.get(id)?.name;
  }

  resolve(name: string): NodeIdentity | undefined {
    const node = this.byName.get(fold(name));
    const remote = this.remotes.get(fold(name));
    // A host that left the cluster may come back as a remote node of the same name.
    if (node && (remote === undefined || this.from('membership').includes(node)))
      return { id: String(node.id), name: node.name, kind: 'cluster' };
    return remote === undefined ? undefined : { id: remote, name: remote, kind: 'remote' };
  }

  byCibId(id: string): NodeIdentity | undefined {
    return this.resolve(this.nameOf(Number(id)) ?? id);
  }

  private index(): void {
    this.byId.clear();
    this.byName.clear();
    for (const node of SOURCES.flatMap((source) => this.from(source))) {
      for (const outdated of [this.byId.get(node.id), this.byName.get(fold(node.name))]) {
        if (!outdated) continue;
        this.byId.delete(outdated.id);
        this.byName.delete(fold(outdated.name));
      }
      this.byId.set(node.id, node);
      this.byName.set(fold(node.name), node);
    }
    for (const { name } of this.from('membership')) this.remotes.delete(fold(name));
  }
}
