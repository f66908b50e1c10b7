import { type ConfiguredConstraint, type ConstraintKind, listedConstraints } from '../../../cib/view/view.js';
import { type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { listed, titled } from '../output/text.js';
import { ruleEvaluator } from '../rules/data.js';
import { constraintsJson } from './json.js';
import { parseTarget } from './resources.js';
import { constraintCommands } from './script.js';
import { constraintLines, groupedByNode, groupedByResource, type Style } from './show.js';

interface Listing {
  readonly constraints: readonly ConfiguredConstraint[];
  readonly style: Style;
}

async function readConstraints(context: PcsContext, wanted?: ConstraintKind): Promise<Listing> {
  const all = listedConstraints((await context.workspace()).cib).filter(({ kind }) => !wanted || kind === wanted);
  const evaluate = ruleEvaluator(context);
  const isExpired = ({ kind, rules }: ConfiguredConstraint): boolean =>
    kind === 'location' && rules.length > 0 && rules.every((rule) => evaluate(rule) === 'EXPIRED');
  const constraints = context.has('all') ? all : all.filter((each) => !isExpired(each));
  return { constraints, style: { ids: context.has('full'), evaluate } };
}

async function renderConstraints({ constraints, style }: Listing, context: PcsContext): Promise<PcsResult> {
  const { cib } = await context.workspace();
  if (style.ids && context.value('output-format') === 'json') {
    throw new CommandLineError("Option '--full' is not compatible with 'json' output format.");
  }
  return {
    text: () => constraintLines(constraints, style),
    cmd: () => constraintCommands(constraints, cib, context).map((lines) => lines.join(' \\\n')),
    json: () => constraintsJson(constraints, style.evaluate),
    pretty: true,
  };
}

/** The `config` command, optionally limited to one kind of constraint. */
export const configCommand = (help: string, kind?: ConstraintKind): PcsCommand => ({
  syntax: `[--output-format text|cmd|json] [--full]${kind ? '' : ' [--all]'}`,
  help,
  options: ['f', 'full', ...(kind ? [] : (['all'] as const))],
  formats: ['cmd', 'json'],
  run: withoutArguments(async (context) => renderConstraints(await readConstraints(context, kind), context)),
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
    const listing = await readConstraints(context, 'location');
    if (keyword === undefined) return renderConstraints(listing, context);
    const locations = listing.constraints.filter(({ sets }) => sets.length === 0);
    const lines =
      keyword === 'nodes'
        ? groupedByNode(locations.filter(matchesNodes(names)), listing.style, context.reports)
        : groupedByResource(locations.filter(matchesResources(names)), listing.style);
    return { text: () => titled('Location Constraints:', lines) };
  },
};

const matchesNodes =
  (nodes: readonly string[]) =>
  ({ node }: ConfiguredConstraint): boolean =>
    nodes.length === 0 || (node !== undefined && nodes.includes(node));

function matchesResources(names: readonly string[]): (location: ConfiguredConstraint) => boolean {
  const targets = names.map(parseTarget);
  return ({ element }) =>
    targets.length === 0 || targets.some(({ attribute, value }) => value === element.get(attribute));
}
