import type { Boot } from './holdings.js';

/**
 * What fenced boots held. Fencing from a disk releases a node's holdings although its resources keep running, so
 * unfencing the same boot would be a second start.
 */
export class FencedBoots {
  /** By node, the boot that was fenced last. */
  private readonly fenced = new Map<string, string | undefined>();
  /** By node, what it held when it was last declared down. That can reach a controller before the fencing result. */
  private readonly released = new Map<string, Boot & { readonly resources: readonly string[] }>();

  noteFenced({ node, boot }: Boot): void {
    this.fenced.set(node, boot);
  }

  noteReleased({ node, boot }: Boot, resources: readonly string[]): void {
    if (resources.length > 0) this.released.set(node, { node, boot, resources });
  }

  /** The node's controller vouches that nothing runs from before the fencing. */
  clear(node: string): void {
    this.fenced.delete(node);
    this.released.delete(node);
  }

  resourcesOn({ node, boot }: Boot): readonly string[] {
    const released = this.released.get(node);
    return boot !== undefined && this.fenced.get(node) === boot && released?.boot === boot ? released.resources : [];
  }
}
