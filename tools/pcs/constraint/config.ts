import { type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { listed, titled } from '../output/text.js';
import { ruleEvaluator } from '../rules/data.js';
import { type Constraints, constraintsIn, type Location, NONE } from './data.js';
import { groupedByNode, groupedByResource } from './grouped.js';
import { parseTarget } from './resources.js';
import { constraintCommands } from './script.js';
import { constraintLines } from './show.js';

const isExpired = ({ attributes }: Pick<Location, 'attributes'>): boolean =>
  attributes.rules.length > 0 && attributes.rules.every((rule) => rule.in_effect === 'EXPIRED');

async function readConstraints(context: PcsContext): Promise<Constraints> {
  const found = constraintsIn((await context.workspace()).cib, ruleEvaluator(context));
  if (context.has('all')) return found;
  return {
    ...found,
    location: found.location.filter((each) => !isExpired(each)),
    location_set: found.location_set.filter((each) => !isExpired(each)),
  };
}

async function renderConstraints(constraints: Constraints, context: PcsContext): Promise<PcsResult> {
  const { cib } = await context.workspace();
  const full = context.has('full');
  if (full && context.value('output-format') === 'json') {
    throw new CommandLineError("Option '--full' is not compatible with 'json' output format.");
  }
  return {
    text: () => constraintLines(constraints, full),
    cmd: () => constraintCommands(constraints, cib, context).map((lines) => lines.join(' \\\n')),
    json: () => constraints,
    pretty: true,
  };
}

/** The `config` command, optionally limited to some kinds of constraints. */
export const configCommand = (help: string, kinds?: readonly (keyof Constraints)[]): PcsCommand => ({
  syntax: `[--output-format text|cmd|json] [--full]${kinds ? '' : ' [--all]'}`,
  help,
  options: ['f', 'full', ...(kinds ? [] : (['all'] as const))],
  formats: ['cmd', 'json'],
  run: withoutArguments(async (context) => {
    const found = await readConstraints(context);
    const chosen = kinds && Object.fromEntries(kinds.map((kind) => [kind, found[kind]]));
    return renderConstraints(chosen ? { ...NONE, ...chosen } : found, context);
  }),
});

const KEYWORDS = ['resources', 'nodes'];

export const showLocations: PcsCommand = {
  syntax:
    '[resources [<resource reference>...]] | [nodes [<node>...]] [--output-format text|cmd|json] [--full] [--all]',
  help: 'Show location constraints, optionally grouped and filtered by resource or node. --all includes expired ones.',
  options: ['f', 'full', 'all'],
  formats: ['cmd', 'json'],
  async run([keyword, ...names], context): Promise<PcsResult> {
    if (keyword !== undefined && !KEYWORDS.includes(keyword)) {
      throw new CommandLineError(`Unknown keyword '${keyword}'. Allowed keywords: ${listed(KEYWORDS)}`);
    }
    if (keyword !== undefined && (context.value('output-format') ?? 'text') !== 'text') {
      throw new CommandLineError(
        "Output formats other than 'text' are not supported together with grouping and filtering by nodes or resources",
      );
    }
    const { location, location_set } = await readConstraints(context);
    if (keyword === undefined) return renderConstraints({ ...NONE, location, location_set }, context);
    const full = context.has('full');
    const lines =
      keyword === 'nodes'
        ? groupedByNode(location.filter(matchesNodes(names)), full, context.reports)
        : groupedByResource(location.filter(matchesResources(names)), full);
    return { text: () => titled('Location Constraints:', lines) };
  },
};

const matchesNodes =
  (nodes: readonly string[]) =>
  ({ attributes }: Location): boolean =>
    nodes.length === 0 || (attributes.node !== null && nodes.includes(attributes.node));

function matchesResources(names: readonly string[]): (location: Location) => boolean {
  const targets = names.map(parseTarget);
  return ({ resource_id, resource_pattern }) =>
    targets.length === 0 ||
    targets.some(({ attribute, value }) => value === (attribute === 'rsc' ? resource_id : resource_pattern));
}
