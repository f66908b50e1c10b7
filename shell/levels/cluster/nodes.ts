import { CibError } from '../../../cib/result/error.js';
import { corosyncNodes } from '../../../lib/hosts/members.js';
import { flags, type Grammar } from '../../grammar/argument.js';
import { fromSources, orAnyName } from '../../grammar/expectation.js';
import type { Session } from '../../session.js';

/** The target nodes of a command. */
export interface NodeChoice {
  readonly all: boolean;
  /** Also start or stop the services immediately. */
  readonly now: boolean;
  readonly dryRun: boolean;
  readonly nodes: readonly string[];
}

const NODES = orAnyName(fromSources('<node>', (sources) => ['--all', ...sources.nodes()]));

/** `[--now] [--all | <node> ...]` @param withNow accept --now instead of --dry-run */
export const nodeChoice = (withNow = false): Grammar<NodeChoice> => ({
  usage: `${withNow ? '[--now] ' : '[--dry-run] '}[--all | <node> ...]`,
  read(reader, session) {
    const given = new Set<string>();
    const nodes: string[] = [];
    while (!reader.done) {
      for (const flag of flags('--all', withNow ? '--now' : '--dry-run').read(reader, session)) given.add(flag);
      if (reader.done) break;
      if (reader.next?.startsWith('-')) reader.fail(`Unknown option ${reader.next}`);
      nodes.push(reader.any(NODES));
    }
    reader.expect(NODES);
    return { all: given.has('--all'), now: given.has('--now'), dryRun: given.has('--dry-run'), nodes };
  },
});

/**
 * The selected nodes; by default the local one.
 * @throws CibError `EINVAL` for --all together with names, `ENXIO` for an unknown node
 */
export async function chosenNodes(session: Session, { all, nodes }: NodeChoice): Promise<string[]> {
  if (all && nodes.length > 0) throw new CibError('EINVAL', 'Should either use --all or specific node(s)');
  if (!all && nodes.length === 0) return [session.host];
  const known = await corosyncNodes(session);
  const unknown = nodes.find((node) => !known.includes(node));
  if (unknown !== undefined) throw new CibError('ENXIO', `Node "${unknown}" is not a cluster node`);
  return all ? known : [...new Set(nodes)];
}
