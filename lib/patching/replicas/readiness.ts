/** Which replicas must not be promoted yet. No I/O: `probe.ts` supplies what the hosts report. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import { type Instance, servicesOf } from '../services.js';
import { caveatOf, replicaCheckOf, scoreShowsLag } from './agents.js';

/** The operator's readiness commands, by service. Each replaces the built-in check. */
export type ReadyCommands = ReadonlyMap<string, string>;

export interface Readiness {
  readonly commands: ReadyCommands;
  /** The result of each command or query that could be run, by `replicaKey`. */
  readonly results: ReadonlyMap<string, { readonly status: number; readonly output: string }>;
}

export const NOT_PROBED: Readiness = { commands: new Map(), results: new Map() };

export const replicaKey = (service: string, { node }: Instance): string => `${service} on ${node}`;

/** A service that has a primary. */
export interface Replicated {
  readonly service: string;
  readonly primaries: readonly [Instance, ...Instance[]];
  /** Excludes instances with a negative promotion score. */
  readonly replicas: readonly Instance[];
}

export const replicatedServices = (cluster: Cluster): Replicated[] =>
  [...servicesOf(cluster)].flatMap(([service, instances]): Replicated[] => {
    const [first, ...others] = instances.filter(({ isPromoted }) => isPromoted);
    const replicas = instances.filter(({ isPromoted, score }) => !isPromoted && score >= 0);
    return first ? [{ service, primaries: [first, ...others], replicas }] : [];
  });

export const isPrimaryOn = ({ primaries }: Replicated, node: string): boolean =>
  primaries.some((each) => each.node === node);

/**
 * @param node checks only this node's replicas
 * @returns why replicas are not ready; undefined if all are ready
 */
export function unready(services: readonly Replicated[], readiness: Readiness, node?: string): string | undefined {
  const problems = services.flatMap(({ service, replicas }) =>
    replicas.flatMap((replica) => {
      const problem = (node ?? replica.node) === replica.node && problemOf(service, replica, readiness);
      return problem ? `${replicaKey(service, replica)} is not ready: ${problem}` : [];
    }),
  );
  return problems.join('; ') || undefined;
}

function problemOf(service: string, replica: Instance, { commands, results }: Readiness): string | undefined {
  const result = results.get(replicaKey(service, replica));
  if (!commands.has(service))
    return replicaCheckOf(replica)?.problem(replica, result?.status === 0 ? result.output : undefined);
  if (!result) return 'its readiness command could not be run';
  const last = result.output.trim().split('\n').at(-1);
  return result.status === 0
    ? undefined
    : `its readiness command exited with ${result.status}${last ? ` (${last})` : ''}`;
}

/** The plan's lines with each service's readiness criterion. */
export function readinessPlan(services: readonly Replicated[], commands: ReadyCommands): string[] {
  return services.flatMap(({ service, primaries, replicas }) => {
    const [primary] = primaries;
    const check = commands.has(service) ? 'your --ready command succeeds' : replicaCheckOf(primary)?.describe(primary);
    const scores = [...primaries, ...replicas].map(({ node, score }) => `${node} ${score}`).sort();
    const mayHideLag = !check && !scoreShowsLag(primary);
    const warnings = [
      mayHideLag && `the score may not show whether a replica is behind; add --ready '${service}=COMMAND'`,
      caveatOf(primary),
    ];
    return [
      `${service}: a replica is ready if ${check ?? 'its promotion score is positive'}; scores: ${scores.join(', ')}`,
      ...warnings.flatMap((text) => (text ? `   Warning: ${text}` : [])),
    ];
  });
}

/**
 * @param exempt services that need not have a primary now
 * @throws CibError if `--ready` names another resource
 */
export function checkReadyNames(
  services: readonly Replicated[],
  commands: ReadyCommands,
  exempt: readonly string[] = [],
): void {
  const names = services.map(({ service }) => service);
  const unknown = [...commands.keys()].find((name) => !names.includes(name) && !exempt.includes(name));
  if (unknown === undefined) return;
  const expected = `a promoted primitive or bundle (${names.join(', ') || 'there is none'})`;
  throw new CibError('EINVAL', `Invalid resource '${unknown}' in --ready: expected ${expected}`);
}
