/** A network link in the output of `ip -json link show`. */
export interface Link {
  readonly ifname: string;
  /** The bridge that it is attached to. */
  readonly master?: string;
}

/** The initial bridge of all nodes. Each further partition gets its own. */
export const SWITCH = 'lan';

/**
 * Moves nodes to new bridges, one for each bridge that they leave, so that earlier splits remain.
 * @param far nodes, or `together` to undo all cuts
 * @returns lines for `ip -batch`
 */
export function partitionCommands(links: readonly Link[], far: readonly string[] | 'together'): string {
  const attached = links.filter(({ master }) => master?.startsWith(SWITCH));
  const switches = links.filter(({ ifname, master }) => master === undefined && ifname.startsWith(SWITCH));
  if (far === 'together') {
    const reattach = attached.map(({ ifname }) => `link set ${ifname} master ${SWITCH}\n`);
    const spare = switches.filter(({ ifname }) => ifname !== SWITCH);
    return [...reattach, ...spare.map(({ ifname }) => `link del ${ifname}\n`)].join('');
  }
  const lines: string[] = [];
  const newBridges = new Map<string, string>();
  for (const { ifname, master = SWITCH } of attached.filter(({ ifname }) => far.includes(ifname))) {
    let next = newBridges.get(master);
    if (next === undefined) {
      next = `${SWITCH}${switches.length + newBridges.size}`;
      newBridges.set(master, next);
      lines.push(`link add ${next} type bridge\n`, `link set ${next} up\n`);
    }
    lines.push(`link set ${ifname} master ${next}\n`);
  }
  return lines.join('');
}
