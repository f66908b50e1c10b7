import type { Request } from '../../cib/operations/request.js';
import type { Element } from '../../cib/xml/element.js';
import { type ClusterNodes, type NodeRecord, nodeState } from './nodes.js';
import { replaceHistory } from './operations/history.js';

/**
 * Nodes on their way into the cluster. Each tells what it knows of its resources; when all have, that
 * replaces what the CIB says of them, in one change.
 */
export class Integration {
  /** Nodes that have not told yet. */
  private awaited = new Set<number>();
  /** What the others told, until it is on its way to the CIB. */
  private readonly told = new Map<number, Element>();
  private writing: readonly number[] = [];

  constructor(private readonly nodes: ClusterNodes) {}

  get isUnderWay(): boolean {
    return this.awaited.size > 0 || this.told.size > 0 || this.writing.length > 0;
  }

  /** A controller has come. What the CIB says of its node is of an earlier life: nothing may be decided by that. */
  expect(node: number): void {
    this.awaited.add(node);
  }

  await(nodes: readonly number[]): void {
    this.awaited = new Set(nodes);
    for (const node of nodes) this.told.delete(node);
  }

  /** @param history a `node_state` with what the node knows of its resources */
  tell(node: number, history: Element): void {
    this.awaited.delete(node);
    this.told.set(node, history);
  }

  leave(node: number): void {
    this.awaited.delete(node);
    this.told.delete(node);
  }

  /** One that is taken for down is not waited for, but heard if it speaks. */
  accepts(node: number): boolean {
    return this.awaited.has(node) || this.nodes.get(node)?.join === 'down';
  }

  /** What to write now that everybody has told; undefined if it is not time for that. */
  admit(keepsLocks: boolean): Request | undefined {
    if (this.awaited.size > 0 || this.writing.length > 0 || this.told.size === 0) return undefined;
    this.writing = [...this.told.keys()];
    const requests = this.writing.flatMap((id) => {
      const node = this.nodes.get(id);
      return node ? admission(node, this.told.get(id) as Element, keepsLocks) : [];
    });
    this.told.clear();
    return { operation: 'transaction', requests };
  }

  /** It is written. @returns the nodes that take part from now on */
  finish(): readonly number[] {
    const nodes = this.writing;
    this.writing = [];
    return nodes;
  }
}

function admission(node: NodeRecord, history: Element, keepsLocks: boolean): Request[] {
  node.join = 'member';
  node.expected = 'member';
  const state = nodeState(node, 'do_dc_join_ack');
  for (const child of history.elements()) state.append(child.clone());
  return replaceHistory(state, keepsLocks);
}
