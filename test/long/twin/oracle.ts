/** Compares what the agents and fence devices of the two clusters have recorded during a step. */
import { isDeepStrictEqual } from 'node:util';

/** Roles by service and node. */
export type Running = Record<string, Record<string, string>>;

export interface Observation {
  readonly running: Running;
  /** Services that were stopped or demoted on a node that was not fenced afterwards. */
  readonly interrupted: readonly string[];
  readonly fenced: readonly string[];
  /** Fenced nodes that had power and a network. */
  readonly fencedAlive: readonly string[];
  readonly isSettled: boolean;
  readonly error?: { readonly message: string; readonly isTimeout: boolean } | undefined;
}

/** How many instances of a service the configuration allows. */
export interface Limits {
  readonly active: number;
  readonly promoted: number;
}

export interface Difference {
  /**
   * `worse`: only we fence a running node, repeat a fencing or hang, or we run or promote too few or too many instances.
   * `differs`: anything else, such as a placement.
   */
  readonly verdict: 'worse' | 'differs';
  readonly kind: 'command' | 'fencing' | 'settling' | 'instances' | 'placement' | 'restart';
  readonly service?: string;
  readonly text: string;
}

const difference = (kind: Difference['kind'], text: string, isWorse = false): Difference => ({
  verdict: isWorse ? 'worse' : 'differs',
  kind,
  text,
});

const without = (items: readonly string[], others: readonly string[]): string =>
  [...new Set(items)].filter((item) => !others.includes(item)).join(', ');

const repeatedIn = (items: readonly string[]): string[] => items.filter((item, at) => items.indexOf(item) < at);

const count = ({ running }: Observation, service: string, kind: keyof Limits): number =>
  Object.values(running[service] ?? {}).filter((role) => kind === 'active' || role === kind).length;

export function compare(
  theirs: Observation,
  ours: Observation,
  limitsOf: (service: string) => Limits,
): Difference | undefined {
  if (theirs.error && !ours.error)
    return difference('command', `a command fails only on Pacemaker: ${theirs.error.message}`);
  if (ours.error && !theirs.error)
    return difference(
      'command',
      `a command fails only here: ${ours.error.message}`,
      !ours.isSettled || ours.error.isTimeout,
    );
  const fenced = without(ours.fencedAlive, theirs.fenced);
  if (fenced) return difference('fencing', `only we fence ${fenced}`, theirs.fencedAlive.length === 0);
  const repeated = without(repeatedIn(ours.fenced), repeatedIn(theirs.fenced));
  if (repeated) return difference('fencing', `only we fence ${repeated} more than once`, true);
  if (theirs.isSettled && !ours.isSettled) return difference('settling', 'only we do not settle', true);

  const services = Object.keys({ ...theirs.running, ...ours.running }).sort();
  const places = (service: string): string => {
    const [expected, found] = [theirs, ours].map(({ running }) => JSON.stringify(running[service] ?? {}));
    return `${service}: Pacemaker has ${expected}, we have ${found}`;
  };
  for (const service of services) {
    for (const kind of ['active', 'promoted'] as const) {
      const bounds = [count(theirs, service, kind), limitsOf(service)[kind]];
      const found = count(ours, service, kind);
      if (found < Math.min(...bounds) || found > Math.max(...bounds))
        return difference('instances', places(service), true);
    }
  }

  if (!isDeepStrictEqual(new Set(theirs.fenced), new Set(ours.fenced)))
    return difference('fencing', `Pacemaker fences [${theirs.fenced}], we fence [${ours.fenced}]`);
  if (!theirs.isSettled) return difference('settling', 'Pacemaker does not settle');
  const moved = services.find((service) => !isDeepStrictEqual(theirs.running[service], ours.running[service]));
  if (moved) return { ...difference('placement', places(moved)), service: moved };
  const interrupted = without(ours.interrupted, theirs.interrupted);
  return interrupted ? difference('restart', `only we interrupt ${interrupted}`) : undefined;
}
