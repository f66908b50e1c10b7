import { isTrue } from '../../../../cib/options/boolean.js';
import type { Noun, PcsCommand, PcsResult } from '../../cli/command.js';
import type { PcsContext } from '../../cli/context.js';
import { CommandLineError } from '../../cli/errors.js';
import { argsAfter, byUniqueKeyword } from '../../cli/words.js';
import { wrongValue } from '../../output/messages.js';
import { byCharacters, listed } from '../../output/text.js';
import {
  instancesOf,
  isInState,
  isOrphaned,
  type Quantifier,
  quantified,
  type ResourceStatus,
  type ResourceType,
  resourceStatuses,
  STATES,
  TYPES,
} from './model.js';

/** `pcs status query resource`: queries for scripts, which also answer by exit status. */

const EXIT_FALSE = 2;

/** The queried resource, and the status of all resources. */
interface Query {
  readonly name: string;
  readonly id: string;
  readonly instance: string | undefined;
  /** Its instances. */
  readonly found: readonly ResourceStatus[];
  readonly all: readonly ResourceStatus[];
}

async function loadQuery(context: PcsContext, name: string): Promise<Query> {
  if (name === '') throw new CommandLineError();
  const at = name.lastIndexOf(':');
  const [id, instance] = at < 0 ? [name, undefined] : [name.slice(0, at), name.slice(at + 1)];
  const all = await resourceStatuses(context);
  const found = all.filter((each) => each.id === id && (instance === undefined || each.instance === instance));
  return { name, id, instance, found: instance === undefined ? found : found.slice(0, 1), all };
}

/** @throws CommandLineError if the resource is missing or has none of the types */
function requireResource({ name, found }: Query, ...types: readonly ResourceType[]): ResourceStatus {
  const [resource] = found;
  if (!resource) throw new CommandLineError(`Resource '${name}' does not exist`);
  if (types.length === 0 || types.includes(resource.type)) return resource;
  throw new CommandLineError(
    `Resource '${name}' has unexpected type '${resource.type}'. This command works only for resources of type ${listed(types)}`,
  );
}

const answer = (context: PcsContext, yes: boolean, more: readonly string[] = []): PcsResult => ({
  text: () => (context.has('quiet') ? [] : [yes ? 'True' : 'False', ...more]),
  exit: yes ? 0 : EXIT_FALSE,
});

type Run = (query: Query, words: readonly string[], context: PcsContext) => PcsResult;

/** A boolean query. */
const booleanQuery = (help: string, run: Run, syntax?: string): PcsCommand => ({
  ...(syntax === undefined ? {} : { syntax }),
  help,
  options: ['f', 'quiet'],
  run: async ([name = '', ...words], context) => run(await loadQuery(context, name), words, context),
});

/** A query without further arguments. */
const withoutArguments =
  (run: (query: Query, context: PcsContext) => PcsResult): Run =>
  (query, words, context) => {
    if (words.length > 0) throw new CommandLineError();
    return run(query, context);
  };

const getter = (help: string, lines: (query: Query) => readonly string[]): PcsCommand => ({
  help,
  options: ['f'],
  run: async ([name = '', ...words], context) => {
    if (words.length > 0) throw new CommandLineError();
    const found = lines(await loadQuery(context, name));
    if (found.length > 0) return { text: () => found };
    // Scripts expect a line even for an empty result.
    context.world.write('\n');
    return undefined;
  },
});

/** The resource's nearest ancestor of the given type. */
function containerOf({ parent }: ResourceStatus, type: ResourceType): ResourceStatus | undefined {
  for (let at = parent; at; at = at.parent) if (at.type === type) return at;
  return undefined;
}

const containmentQuery = (type: ResourceType, types: readonly ResourceType[]): PcsCommand =>
  booleanQuery(
    `Check whether the resource is in any ${type}, or in the given one, and print the ${type} ID.`,
    (query, [expected, ...more], context) => {
      if (more.length > 0) throw new CommandLineError();
      const id = containerOf(requireResource(query, ...types), type)?.id;
      return answer(
        context,
        id !== undefined && (expected === undefined || id === expected),
        id === undefined ? [] : [id],
      );
    },
    `[${type} id] [--quiet]`,
  );

const TYPES_BY_FLAG = { unique: ['clone', 'bundle'], promotable: ['clone'] } as const;
const hasFlag = ({ element }: ResourceStatus, flag: keyof typeof TYPES_BY_FLAG): boolean =>
  isTrue(element.get(flag === 'unique' ? 'unique' : 'multi_state'));

const isType: Run = (query, words, context) => {
  const groups = byUniqueKeyword(words, Object.keys(TYPES_BY_FLAG));
  const [type, ...more] = argsAfter(groups, '');
  if (type === undefined || more.length > 0) throw new CommandLineError();
  const expected = TYPES.find((each) => each === type.toLowerCase());
  if (!expected) throw new CommandLineError(wrongValue('resource type', type, TYPES));
  const flags = (Object.keys(TYPES_BY_FLAG) as (keyof typeof TYPES_BY_FLAG)[]).filter((flag) => groups.has(flag));
  for (const flag of flags) {
    if (groups.get(flag)?.flat().length) throw new CommandLineError();
    if (!(TYPES_BY_FLAG[flag] as readonly string[]).includes(expected)) {
      throw new CommandLineError(`type '${expected}' cannot be ${flag}`);
    }
  }
  const resource = requireResource(query);
  return answer(context, resource.type === expected && flags.every((flag) => hasFlag(resource, flag)));
};

const QUANTIFIERS: readonly Quantifier[] = ['all', 'any', 'none'];

function parseQuantifier(groups: ReadonlyMap<string, readonly string[][]>, keyword: string): Quantifier | undefined {
  const words = groups.get(keyword)?.flat();
  if (!words) return undefined;
  const [word = '', ...more] = words;
  if (words.length === 0 || more.length > 0) throw new CommandLineError();
  const found = QUANTIFIERS.find((each) => each === word.toLowerCase());
  if (!found) throw new CommandLineError(wrongValue(keyword, word, QUANTIFIERS));
  return found;
}

const isState: Run = (query, words, context) => {
  const groups = byUniqueKeyword(words, ['on-node', 'members', 'instances']);
  const [typed, value, ...more] = argsAfter(groups, '');
  if (typed === undefined || more.length > 0) throw new CommandLineError();
  const name = typed.toLowerCase();
  const state = Object.hasOwn(STATES, name) ? STATES[name] : undefined;
  if (!state) throw new CommandLineError(wrongValue('state', typed, Object.keys(STATES)));
  if (value !== undefined && name !== 'locked_to') throw new CommandLineError();
  const nodes = groups.get('on-node')?.flat();
  if (nodes && nodes.length !== 1) throw new CommandLineError();
  const members = parseQuantifier(groups, 'members');
  const instances = parseQuantifier(groups, 'instances');
  const resource = requireResource(query);
  const clone = resource.type === 'clone' ? resource : containerOf(resource, 'clone');
  if (clone && query.all.some(({ type }) => type === 'bundle')) {
    throw new CommandLineError(
      'Queries on clone state when bundle resources are present in the cluster are unsupported',
    );
  }
  checkQuantifiers(query, resource, members, instances);
  const all = query.found.filter((each) => !clone || resource === clone || !isOrphaned(each));
  if (all.length === 0) throw new CommandLineError(`Resource '${query.name}' does not exist`);
  const matches = state.some(([attribute, predicate]) => {
    const exact = value === undefined ? predicate : (found: string | undefined) => found === value;
    const wanted = { attribute, predicate: exact, node: nodes?.[0], members, instances };
    const isCollective = resource.type === 'clone' || resource.type === 'bundle';
    return isCollective
      ? isInState(resource, wanted)
      : quantified(all, instances ?? 'any', (each) => isInState(each, wanted));
  });
  return answer(context, matches);
};

function checkQuantifiers(
  { instance }: Query,
  resource: ResourceStatus,
  members: Quantifier | undefined,
  instances: Quantifier | undefined,
): void {
  const hasGroup = resource.type === 'group' || instancesOf(resource).some(({ type }) => type === 'group');
  if (members !== undefined && !hasGroup) {
    throw new CommandLineError(
      "'members' quantifier can be used only on group resources or group instances of cloned groups",
    );
  }
  const isMultiInstance =
    ['clone', 'bundle'].includes(resource.type) || containerOf(resource, 'clone') || containerOf(resource, 'bundle');
  if (instances === undefined || (isMultiInstance && instance === undefined)) return;
  throw new CommandLineError(
    "'instances' quantifier can be used only on clone resources and their instances, or on bundle resources and their replicas",
  );
}

/** Nodes where a resource runs: once for each instance, but once for a group. */
function nodesOf(resource: ResourceStatus): readonly string[] {
  if (resource.type === 'primitive') return resource.nodes;
  const nodes = instancesOf(resource).flatMap(nodesOf);
  return resource.type === 'group' ? [...new Set(nodes)] : nodes;
}

const QUERIES: Readonly<Record<string, PcsCommand>> = {
  exists: booleanQuery(
    'Check whether the resource exists.',
    withoutArguments(({ found }, context) => answer(context, found.length > 0)),
    '[--quiet]',
  ),
  'is-stonith': booleanQuery(
    'Check whether the resource is a fence device.',
    withoutArguments((query, context) =>
      answer(context, requireResource(query).element.get('resource_agent')?.startsWith('stonith:') === true),
    ),
    '[--quiet]',
  ),
  'is-type': booleanQuery(
    'Check the resource type and, optionally, whether it is unique or promotable.',
    isType,
    '(bundle [unique] | clone [promotable] [unique] | group | primitive) [--quiet]',
  ),
  'get-type': getter('Show the resource type.', (query) => {
    const resource = requireResource(query);
    const flags = (Object.keys(TYPES_BY_FLAG) as (keyof typeof TYPES_BY_FLAG)[]).filter(
      (flag) => (TYPES_BY_FLAG[flag] as readonly string[]).includes(resource.type) && hasFlag(resource, flag),
    );
    return [[resource.type, ...flags].join(' ')];
  }),
  'is-state': booleanQuery(
    `Check whether the resource is in a state: ${Object.keys(STATES).join(', ')}.`,
    isState,
    '<state> [<expected-value>] [on-node <node-id>] [members all|any|none] [instances all|any|none] [--quiet]',
  ),
  'is-in-group': containmentQuery('group', ['primitive']),
  'is-in-clone': containmentQuery('clone', ['primitive', 'group']),
  'is-in-bundle': containmentQuery('bundle', ['primitive']),
  'get-nodes': getter('Show the nodes on which the resource runs.', ({ name, found }) => {
    if (found.length === 0) throw new CommandLineError(`Resource '${name}' does not exist`);
    return found.flatMap(nodesOf).sort(byCharacters);
  }),
  'get-members': getter('List the members of a group, clone or bundle.', (query) => {
    const resource = requireResource(query, 'group', 'clone', 'bundle');
    return [...new Set(instancesOf(resource).map(({ id }) => id))];
  }),
  'get-index-in-group': getter('Show the position of the resource in its group, starting at 0.', (query) => {
    const resource = requireResource(query, 'primitive');
    if (resource.parent?.type !== 'group') throw new CommandLineError(`Resource '${query.name}' is not in a group`);
    return [String(resource.parent.members.findIndex(({ id }) => id === resource.id))];
  }),
};

export const QUERY: Noun = { commands: { resource: { commands: { '<resource-id>': { commands: QUERIES } } } } };
