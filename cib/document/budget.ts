import { CibError } from '../result/error.js';
import type { Node } from '../xml/element.js';

/** Work that may still be done, in steps. They are counted and not timed, so that all nodes come to the same result. */
export class Budget {
  constructor(
    private left: number,
    /** What takes the steps, for the message. */
    private readonly subject: string,
  ) {}

  /** @throws CibError `E2BIG` */
  spend(steps: number): void {
    this.left -= steps;
    if (this.left < 0) throw new CibError('E2BIG', `${this.subject} exceeds the complexity limit for this CIB`);
  }
}

/** Steps of a request that it takes to copy a character, to look at a node, and to make one. */
export const COST = { character: 1, look: 4, node: 100 } as const;

/** Steps that it takes to copy a tree. */
export function costOf(node: Node): number {
  if (node.kind !== 'element') return COST.node + node.text.length * COST.character;
  let cost = COST.node + node.name.length * COST.character;
  for (const text of node.flat) cost += COST.look + text.length * COST.character;
  for (const child of node.children) cost += costOf(child);
  return cost;
}
