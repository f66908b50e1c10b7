import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

const INT_MAX = 2_147_483_647;
const INT_MIN = -2_147_483_648;
const PLAIN = /^[ \t\n\v\f\r]*[+-]?\d+/;

const clip = (value: number): number => Math.max(INT_MIN, Math.min(INT_MAX, value));

const known = new Map<string, number>();

/** Parses the leading integer, or returns INT_MIN if there is none, like Pacemaker's `utilization_value`. */
export function utilizationValue(text: string | undefined): number {
  if (text === undefined) return 0;
  let value = known.get(text);
  if (value !== undefined) return value;
  const match = PLAIN.exec(text);
  value = match ? clip(Number(match[0])) : INT_MIN;
  // Bounds the cache in a long-running daemon.
  if (known.size > 10_000) known.clear();
  known.set(text, value);
  return value;
}

/** The index of each utilization attribute in the capacity arrays. */
const attributeIndexes = new Map<string, number>();

/** Free capacity as numbers, kept in sync with the displayed strings. */
const capacities = new WeakMap<Node['utilization'], number[]>();

function attributeIndex(name: string): number {
  const known = attributeIndexes.get(name);
  if (known !== undefined) return known;
  attributeIndexes.set(name, attributeIndexes.size);
  return attributeIndexes.size - 1;
}

function capacityOf(utilization: Node['utilization']): number[] {
  const known = capacities.get(utilization);
  if (known) return known;
  const capacity: number[] = [];
  for (const [name, text] of utilization) setCapacity(capacity, attributeIndex(name), utilizationValue(text));
  capacities.set(utilization, capacity);
  return capacity;
}

function setCapacity(capacity: number[], index: number, value: number): void {
  while (capacity.length <= index) capacity.push(0);
  capacity[index] = value;
}

/** Negative if the first node has more free capacity in more attributes than the second. */
export function compareCapacities(a: Node, b: Node): number {
  const capacityA = capacityOf(a.utilization);
  const capacityB = capacityOf(b.utilization);
  let result = 0;
  for (let i = Math.max(capacityA.length, capacityB.length) - 1; i >= 0; i--) {
    const left = capacityA[i] ?? 0;
    const right = capacityB[i] ?? 0;
    if (left !== right) result += left > right ? -1 : 1;
  }
  return result;
}

/** Subtracts a resource's utilization from a node's free capacity. */
export const consume = (capacity: Map<string, string>, resource: Resource): void =>
  adjustCapacity(capacity, resource, -1);

/** Adds a resource's utilization back to a node's free capacity. */
export const release = (capacity: Map<string, string>, resource: Resource): void =>
  adjustCapacity(capacity, resource, 1);

function adjustCapacity(capacity: Map<string, string>, { utilization }: Resource, sign: number): void {
  const values = capacityOf(capacity);
  for (const [name, text] of utilization) {
    const value = clip(utilizationValue(capacity.get(name)) + sign * utilizationValue(text));
    capacity.set(name, String(value));
    setCapacity(values, attributeIndex(name), value);
  }
}

export function hasRoom(node: Node, needs: ReadonlyMap<string, number>): boolean {
  for (const [name, needed] of needs) if (needed > utilizationValue(node.utilization.get(name))) return false;
  return true;
}

/** A resource's utilization as numbers. */
export const needsOf = ({ utilization }: Resource): ReadonlyMap<string, number> =>
  new Map([...utilization].map(([name, text]) => [name, utilizationValue(text)]));

/** Adds a resource's utilization to a sum. */
export function addNeeds(sum: Map<string, number>, { utilization }: Resource): void {
  for (const [name, text] of utilization) sum.set(name, clip((sum.get(name) ?? 0) + utilizationValue(text)));
}
