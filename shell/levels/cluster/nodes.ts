import { CibError } from '../../../cib/result/error.js';
import { corosyncNodes } from '../../../lib/hosts/members.js';
import { type Grammar, mapGrammar } from '../../grammar/argument.js';
import { fromSources, orAnyName } from '../../grammar/expectation.js';
import type { OptionTable } from '../../grammar/options.js';
import { withOptions } from '../../grammar/options.js';
import type { Session } from '../../session.js';
import { ALL_NODES, DRY_RUN } from '../shared-options.js';

/** The target nodes of a command. */
export interface NodeChoice {
  readonly all: boolean;
  /** Also start or stop the services immediately. */
  readonly now: boolean;
  readonly dryRun: boolean;
  readonly nodes: readonly string[];
}

const NODES = orAnyName(fromSources('<node>', (sources) => sources.nodes()));
const NOW = { flags: ['--now'], summary: 'also start or stop the services at once' } as const;

/**
 * `[--now] [--all | <node> ...]`
 * @param withNow accept --now instead of --dry-run
 */
export function nodeChoice(withNow = false): Grammar<NodeChoice> {
  const table: OptionTable = { ...(withNow ? { now: NOW } : { dryRun: DRY_RUN }), all: ALL_NODES };
  const usage = `${withNow ? '[--now]' : '[--dry-run]'} [--all | <node> ...]`;
  return mapGrammar(withOptions(table, NODES, usage), ({ options, words }) => ({
    all: options['all'] === true,
    now: options['now'] === true,
    dryRun: options['dryRun'] === true,
    nodes: words,
  }));
}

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
