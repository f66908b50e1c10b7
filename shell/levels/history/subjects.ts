/** The resources that a history command is about. They are those of the report, which may be of another cluster. */
import { CibError } from '../../../cib/result/error.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import { containerPattern, type Report } from '../../../lib/history/timeline/report.js';
import { resourceIds } from '../selector.js';

/** Replaces tags and patterns by their resources. Any other word stays, since the logs outlast a resource. */
export function resourcesIn({ configuration }: Report, words: readonly string[]): string[] {
  const cib = configuration?.parent;
  return cib && words.length > 0 ? resourceIds(new Configuration(cib), words) : [...words];
}

export interface Subjects {
  readonly primitives: readonly string[];
  /** Matches the containers of the bundles. */
  readonly containers: RegExp | undefined;
  /** The words that name nothing in the configuration. */
  readonly unknown: readonly string[];
}

export function subjectsIn(report: Report, words: readonly string[]): Subjects {
  const { groups, clones, bundles, primitives } = report;
  const ids = resourcesIn(report, words);
  const membersOf = (id: string): readonly string[] | undefined => groups.get(id) ?? clones.get(id) ?? bundles.get(id);
  const containers = ids.filter((id) => bundles.has(id)).map(containerPattern);
  return {
    primitives: ids.flatMap((id) => membersOf(id) ?? id),
    containers: containers.length > 0 ? new RegExp(`^(?:${containers.join('|')})$`) : undefined,
    unknown: ids.filter((id) => !membersOf(id) && !primitives.includes(id)),
  };
}

/**
 * An empty list would be a wrong answer to these.
 * @throws CibError for a node or a time of day
 */
export function requireResources(report: Report, words: readonly string[]): void {
  for (const text of subjectsIn(report, words).unknown) {
    if (report.nodes.includes(text)) throw new CibError('EINVAL', `${text} is a node: use \`history node ${text}\``);
    if (/^\d/.test(text))
      throw new CibError('EINVAL', `invalid resource '${text}': for a time, write --since ${text} or --until ${text}`);
  }
}

/** A warning for each name that has no log, because it is not a node. */
export function notNodes(report: Report, names: readonly string[]): string[] {
  const nodes = [...new Set([...report.nodes, ...report.logs.map(({ node }) => node)])];
  return names
    .filter((name) => !nodes.includes(name))
    .map((name) =>
      subjectsIn(report, [name]).unknown.length === 0
        ? `${name} is not a node: for the events of a resource, use \`history resource ${name}\``
        : `${name} is not a node of this history, which has ${nodes.join(', ') || 'none'}`,
    );
}
