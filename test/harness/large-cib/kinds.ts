/** Each kind fills a layout up to about a number of instances, so that their sizes are comparable. */
import { type Layout, pairs } from './layout.js';

/**
 * @param add gets the id that it returned last
 * @returns all of them
 */
function fill(layout: Layout, size: number, add: (previous: string | undefined) => string): string[] {
  const ids = [add(undefined)];
  while (layout.instances < size) ids.push(add(ids.at(-1)));
  return ids;
}

const clones = (layout: Layout, size: number): string[] =>
  fill(layout, size, (previous) => layout.clone(layout.random.chance(0.5) ? previous : undefined));

function mixed(layout: Layout, size: number): void {
  const { random } = layout;
  const bases = clones(layout, size * 0.15);
  fill(layout, size * 0.3, () => layout.promotable());
  for (const id of fill(layout, size * 0.6, () => layout.group()))
    if (random.chance(0.2)) layout.dependOn(id, random.pick(bases));
  fill(layout, size, (previous) => {
    const rsc = layout.primitive();
    const draw = random.next();
    if (draw < 0.1) layout.dependOn(rsc, random.pick(bases));
    else if (previous && draw < 0.15) layout.order(previous, rsc, { kind: random.pick(['Mandatory', 'Optional']) });
    else if (previous && draw < 0.2)
      layout.constrain('colocation', { rsc, 'with-rsc': previous, score: random.pick(['-100', '-10', '10']) });
    return rsc;
  });
}

function groups(layout: Layout, size: number): void {
  fill(layout, size, (previous) => {
    const id = layout.group();
    if (previous && layout.random.chance(0.1)) layout.order(previous, id, { kind: 'Optional' });
    return id;
  });
}

function colocated(layout: Layout, size: number): void {
  fill(layout, size, (previous) => {
    const rsc = layout.chain();
    const draw = layout.random.next();
    const score = draw < 0.1 && layout.nodes.length > 3 ? '-INFINITY' : '-1000';
    if (previous && draw < 0.3) layout.constrain('colocation', { rsc, 'with-rsc': previous, score });
    else if (previous && draw < 0.4) layout.order(previous, rsc, { kind: 'Optional' });
    return rsc;
  });
}

/** All nodes but one can carry the load with a quarter to spare. */
function utilization(layout: Layout, size: number): void {
  const { random, nodes } = layout;
  const loads: { node: string; cpu: number; memory: number }[] = [];
  fill(layout, size, () => {
    const node = layout.nextHome();
    const load = { cpu: random.pick([1, 1, 2, 4]), memory: random.pick([512, 1024, 2048, 4096]) };
    const { id, xml } = layout.service(random.pick(['db', 'app', 'dummy'] as const), [node]);
    xml.append(pairs('utilization', `${id}-utilization`, load));
    loads.push({ node, ...load });
    return id;
  });
  for (const name of ['cpu', 'memory'] as const) {
    const sum = (some: typeof loads): number => some.reduce((total, load) => total + load[name], 0);
    const used = nodes.map((node) => sum(loads.filter((load) => load.node === node)));
    layout.capacity[name] = Math.max(...used, Math.ceil((sum(loads) * 1.25) / Math.max(1, nodes.length - 1)));
  }
}

export const KINDS = {
  primitives: (layout: Layout, size: number) => fill(layout, size, () => layout.primitive()),
  groups,
  clones,
  promotable: (layout: Layout, size: number) => fill(layout, size, () => layout.promotable()),
  mixed,
  colocated,
  utilization,
};
