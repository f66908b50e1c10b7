import { groupBy } from '../../cib/order/lists.js';
import type { Link, ServiceGraph } from './services.js';

/** A deeper branch continues as a tree of its own. */
const MAX_DEPTH = 8;

/** Each service stands below those that it depends on. Its members and dependants are listed only once. */
export function dependencyTree({ services, links }: ServiceGraph): string {
  if (services.length === 0) return 'No resources are configured.\n';
  const members = new Map(services.map((each) => [each.id, each.members]));
  const dependants = groupBy(links, ({ to, avoids }) => (avoids ? undefined : to));
  const avoided = groupBy(links, ({ from, avoids }) => (avoids ? from : undefined));
  const lines: string[] = [];
  const drawn = new Set<string>();
  const continued: string[] = [];

  function draw(id: string, labels: readonly string[], head: string, indents: readonly string[]): void {
    const below = dependants.get(id) ?? [];
    const isCut = indents.length >= MAX_DEPTH && below.length > 0;
    if (drawn.has(id) || isCut) {
      lines.push(`${head}${id} (${labels.join(', ')}; see ${drawn.has(id) ? 'above' : 'below'})`);
      continued.push(id);
      return;
    }
    drawn.add(id);
    const notes = [...labels, ...(avoided.get(id) ?? []).flatMap((link) => link.labels)].join(', ');
    const inside = members.get(id)?.join(' ');
    lines.push(`${head}${id}${notes && ` (${notes})`}${inside ? `: ${inside}` : ''}`);
    for (const link of below) {
      const [branch, indent] = link === below.at(-1) ? ['└─ ', '   '] : ['├─ ', '│  '];
      draw(link.from, link.labels, indents.join('') + branch, [...indents, indent]);
    }
  }

  const needs = [...dependants.values()].flat();
  const needed = [...members.keys()].filter((id) => dependants.has(id));
  const independentOf = (considered: readonly Link[]): string[] => {
    const dependent = new Set(considered.map(({ from }) => from));
    return needed.filter((id) => !dependent.has(id));
  };
  const roots = [...independentOf(needs), ...independentOf(needs.filter(({ isOptional }) => !isOptional))];
  // The roots, then the mandatory cycles, which have no root, and last the services that stand alone.
  for (const root of [...roots, ...needed, ...members.keys()])
    for (let id: string | undefined = root; id !== undefined; id = continued.shift())
      if (!drawn.has(id)) draw(id, [], '', []);
  return `${lines.join('\n')}\n`;
}
