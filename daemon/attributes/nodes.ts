import type { Member, MemberKey } from '../../lib/clients/membership/membership.js';
import { isSameName, NodeRegistry } from '../../lib/clients/membership/registry.js';
import type { Contribution } from './messages.js';

/** The cluster nodes that an attribute manager knows, from the node list and from its peers. */
export class KnownNodes extends NodeRegistry {
  /** Records a peer's node names. They are authoritative for the members that it covers; the rest may be stale. */
  learn({ names, covers }: Pick<Contribution, 'names' | 'covers'>): void {
    const nodes = names.map(([id, name]) => ({ id, name }));
    const covered = new Set(covers.map((key) => Number.parseInt(key, 10)));
    this.add('cib', nodes);
    this.add(
      'membership',
      nodes.filter(({ id }) => covered.has(id)),
    );
  }

  nameOfMember(key: MemberKey): string | undefined {
    return this.nameOf(Number.parseInt(key, 10));
  }

  /** The node was removed from the cluster. */
  purge(name: string): void {
    for (const source of ['cib', 'nodelist', 'membership'] as const) {
      this.update(
        source,
        this.from(source).filter((node) => !isSameName(node.name, name)),
      );
    }
    this.forget(name);
  }

  private add(source: 'cib' | 'membership', nodes: readonly Member[]): void {
    const others = this.from(source).filter(({ id }) => !nodes.some((node) => node.id === id));
    this.update(source, [...others, ...nodes]);
  }
}
