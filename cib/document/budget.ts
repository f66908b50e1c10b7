import { CibError } from '../result/error.js';
import type { Node } from '../xml/element.js';

/** A work limit. It counts steps instead of time, so that all nodes reach the same result. */
export class Budget {
  constructor(
    private left: number,
    /** Names the operation in the error message. */
    private readonly subject: string,
    private readonly limit = 'the complexity limit for this CIB',
  ) {}

  /** @throws CibError `E2BIG` */
  spend(steps: number): void {
    this.left -= steps;
    if (this.left < 0) throw new CibError('E2BIG', `${this.subject} exceeds ${this.limit}`);
  }
}

/** The cost of copying a character, visiting a node and creating a node. */
export const COST = { character: 1, visit: 4, node: 100 } as const;

/** The cost of copying a tree. */
export function costOf(node: Node): number {
  if (node.kind !== 'element') return COST.node + node.text.length * COST.character;
  let cost = COST.node + node.name.length * COST.character;
  for (const text of node.flat) cost += COST.visit + text.length * COST.character;
  for (const child of node.children) cost += costOf(child);
  return cost;
}
