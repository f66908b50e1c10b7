import type { NodeView } from '../view/view.js';

const short = (name: string): string => (/^[\d.]+$/.test(name) ? name : (name.split('.')[0] as string));

/** Node names without their domains, unless that makes them ambiguous. */
export function shortNames(nodes: readonly NodeView[]): ReadonlyMap<string, string> {
  const all = nodes.map(({ id }) => id);
  const areUnique = new Set(all.map(short)).size === all.length;
  return new Map(all.map((name) => [name, areUnique ? short(name) : name]));
}
