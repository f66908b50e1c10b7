import { isTrue } from '../../../../cib/options/boolean.js';
import type { Answer, Noun, PcsCommand } from '../../cli/command.js';
import type { PcsContext } from '../../cli/context.js';
import { CommandLineError } from '../../cli/errors.js';
import { byKeyword } from '../../cli/words.js';
import { wrongValue } from '../../output/messages.js';
import { byCharacters, listed } from '../../output/text.js';
import {
  instancesOf,
  isInState,
  isOrphaned,
  type Quantifier,
  quantified,
  type ResourceType,
  type Running,
  runningResources,
  STATES,
  TYPES,
} from './model.js';

/** Questions on one resource that scripts ask: the answer is in the exit status, too. */

const NO = 2;

/** A resource that is asked about, and all that runs. */
interface Asked {
  readonly name: string;
  readonly id: string;
  readonly instance: string | undefined;
  /** All instances of it. */
  readonly found: readonly Running[];
  readonly all: readonly Running[];
}

async function ask(context: PcsContext, name: string): Promise<Asked> {
  if (name === '') throw new CommandLineError();
  const at = name.lastIndexOf(':');
  const [id, instance] = at < 0 ? [name, undefined] : [name.slice(0, at), name.slice(at + 1)];
  const all = await runningResources(context);
  const found = all.filter((each) => each.id === id && (instance === undefined || each.instance === instance));
  return { name, id, instance, found: instance === undefined ? found : found.slice(0, 1), all };
}

/** @throws CommandLineError if it is not there, or is of no type that the question is for */
function one({ name, found }: Asked, ...types: readonly ResourceType[]): Running {
  const [resource] = found;
  if (!resource) throw new CommandLineError(`Resource '${name}' does not exist`);
  if (types.length === 0 || types.includes(resource.type)) return resource;
  throw new CommandLineError(
    `Resource '${name}' has unexpected type '${resource.type}'. This command works only for resources of type ${listed(types)}`,
  );
}

const answer = (context: PcsContext, yes: boolean, more: readonly string[] = []): Answer => ({
  text: () => (context.has('quiet') ? [] : [yes ? 'True' : 'False', ...more]),
  exit: yes ? 0 : NO,
});

type Run = (asked: Asked, words: readonly string[], context: PcsContext) => Answer;

/** A question with yes or no for an answer. */
const question = (help: string, run: Run, syntax?: string): PcsCommand => ({
  ...(syntax === undefined ? {} : { syntax }),
  help,
  options: ['f', 'quiet'],
  run: async ([name = '', ...words], context) => run(await ask(context, name), words, context),
});

/** What has no more words than the resource. */
const plain =
  (run: (asked: Asked, context: PcsContext) => Answer): Run =>
  (asked, words, context) => {
    if (words.length > 0) throw new CommandLineError();
    return run(asked, context);
  };

const getter = (help: string, lines: (asked: Asked) => readonly string[]): PcsCommand => ({
  help,
  options: ['f'],
  run: async ([name = '', ...words], context) => {
    if (words.length > 0) throw new CommandLineError();
    const found = lines(await ask(context, name));
    if (found.length > 0) return { text: () => found };
    // Scripts read a line, though there is nothing in it
    context.world.write('\n');
    return undefined;
  },
});

/** The container of a type that a resource is in, directly or in a group. */
function containerOf({ parent }: Running, type: ResourceType): Running | undefined {
  for (let at = parent; at; at = at.parent) if (at.type === type) return at;
  return undefined;
}

const within = (type: ResourceType, types: readonly ResourceType[]): PcsCommand =>
  question(
    `Check whether the resource is in any ${type}, or in the given one, and print the ${type} ID.`,
    (asked, [expected, ...more], context) => {
      if (more.length > 0) throw new CommandLineError();
      const id = containerOf(one(asked, ...types), type)?.id;
      return answer(
        context,
        id !== undefined && (expected === undefined || id === expected),
        id === undefined ? [] : [id],
      );
    },
    `[${type} id] [--quiet]`,
  );

const canBe = { unique: ['clone', 'bundle'], promotable: ['clone'] } as const;
const isMarked = ({ element }: Running, mark: keyof typeof canBe): boolean =>
  isTrue(element.get(mark === 'unique' ? 'unique' : 'multi_state'));

const isType: Run = (asked, words, context) => {
  const groups = byKeyword(words, Object.keys(canBe));
  unique(groups);
  const [type, ...more] = groups.get('')?.flat() ?? [];
  if (type === undefined || more.length > 0) throw new CommandLineError();
  const expected = TYPES.find((each) => each === type.toLowerCase());
  if (!expected) throw new CommandLineError(wrongValue('resource type', type, TYPES));
  const marks = (Object.keys(canBe) as (keyof typeof canBe)[]).filter((mark) => groups.has(mark));
  for (const mark of marks) {
    if (groups.get(mark)?.flat().length) throw new CommandLineError();
    if (!(canBe[mark] as readonly string[]).includes(expected)) {
      throw new CommandLineError(`type '${expected}' cannot be ${mark}`);
    }
  }
  const resource = one(asked);
  return answer(context, resource.type === expected && marks.every((mark) => isMarked(resource, mark)));
};

function unique(groups: ReadonlyMap<string, readonly string[][]>): void {
  for (const [keyword, given] of groups) {
    if (given.length > 1) throw new CommandLineError(`'${keyword}' cannot be used more than once`);
  }
}

const QUANTIFIERS: readonly Quantifier[] = ['all', 'any', 'none'];

function quantifierIn(groups: ReadonlyMap<string, readonly string[][]>, keyword: string): Quantifier | undefined {
  const words = groups.get(keyword)?.flat();
  if (!words) return undefined;
  const [word = '', ...more] = words;
  if (words.length === 0 || more.length > 0) throw new CommandLineError();
  const found = QUANTIFIERS.find((each) => each === word.toLowerCase());
  if (!found) throw new CommandLineError(wrongValue(keyword, word, QUANTIFIERS));
  return found;
}

const isState: Run = (asked, words, context) => {
  const groups = byKeyword(words, ['on-node', 'members', 'instances']);
  unique(groups);
  const [typed, value, ...more] = groups.get('')?.flat() ?? [];
  if (typed === undefined || more.length > 0) throw new CommandLineError();
  const name = typed.toLowerCase();
  const state = Object.hasOwn(STATES, name) ? STATES[name] : undefined;
  if (!state) throw new CommandLineError(wrongValue('state', typed, Object.keys(STATES)));
  if (value !== undefined && name !== 'locked_to') throw new CommandLineError();
  const nodes = groups.get('on-node')?.flat();
  if (nodes && nodes.length !== 1) throw new CommandLineError();
  const [members, instances] = [quantifierIn(groups, 'members'), quantifierIn(groups, 'instances')];
  const resource = one(asked);
  const clone = resource.type === 'clone' ? resource : containerOf(resource, 'clone');
  if (clone && asked.all.some(({ type }) => type === 'bundle')) {
    throw new CommandLineError(
      'Queries on clone state when bundle resources are present in the cluster are unsupported',
    );
  }
  checkQuantifiers(asked, resource, members, instances);
  const all = asked.found.filter((each) => !clone || resource === clone || !isOrphaned(each));
  if (all.length === 0) throw new CommandLineError(`Resource '${asked.name}' does not exist`);
  const isIt = state.some(([attribute, holds]) => {
    const exact = value === undefined ? holds : (found: string | undefined) => found === value;
    const wanted = { attribute, holds: exact, node: nodes?.[0], members, instances };
    const isWhole = resource.type === 'clone' || resource.type === 'bundle';
    return isWhole
      ? isInState(resource, wanted)
      : quantified(all, instances ?? 'any', (each) => isInState(each, wanted));
  });
  return answer(context, isIt);
};

function checkQuantifiers(
  { instance }: Asked,
  resource: Running,
  members: Quantifier | undefined,
  instances: Quantifier | undefined,
): void {
  const hasGroup = resource.type === 'group' || instancesOf(resource).some(({ type }) => type === 'group');
  if (members !== undefined && !hasGroup) {
    throw new CommandLineError(
      "'members' quantifier can be used only on group resources or group instances of cloned groups",
    );
  }
  const isMany =
    ['clone', 'bundle'].includes(resource.type) || containerOf(resource, 'clone') || containerOf(resource, 'bundle');
  if (instances === undefined || (isMany && instance === undefined)) return;
  throw new CommandLineError(
    "'instances' quantifier can be used only on clone resources and their instances, or on bundle resources and their replicas",
  );
}

/** Nodes where a resource runs: once for each instance, but once for a group. */
function nodesOf(resource: Running): readonly string[] {
  if (resource.type === 'primitive') return resource.nodes;
  const nodes = instancesOf(resource).flatMap(nodesOf);
  return resource.type === 'group' ? [...new Set(nodes)] : nodes;
}

const QUESTIONS: Readonly<Record<string, PcsCommand>> = {
  exists: question(
    'Check whether the resource exists.',
    plain(({ found }, context) => answer(context, found.length > 0)),
    '[--quiet]',
  ),
  'is-stonith': question(
    'Check whether the resource is a fence device.',
    plain((asked, context) =>
      answer(context, one(asked).element.get('resource_agent')?.startsWith('stonith:') === true),
    ),
    '[--quiet]',
  ),
  'is-type': question(
    'Check the resource type and, optionally, whether it is unique or promotable.',
    isType,
    '(bundle [unique] | clone [promotable] [unique] | group | primitive) [--quiet]',
  ),
  'get-type': getter('Show the resource type.', (asked) => {
    const resource = one(asked);
    const marks = (Object.keys(canBe) as (keyof typeof canBe)[]).filter(
      (mark) => (canBe[mark] as readonly string[]).includes(resource.type) && isMarked(resource, mark),
    );
    return [[resource.type, ...marks].join(' ')];
  }),
  'is-state': question(
    `Check whether the resource is in a state: ${Object.keys(STATES).join(', ')}.`,
    isState,
    '<state> [<expected-value>] [on-node <node-id>] [members all|any|none] [instances all|any|none] [--quiet]',
  ),
  'is-in-group': within('group', ['primitive']),
  'is-in-clone': within('clone', ['primitive', 'group']),
  'is-in-bundle': within('bundle', ['primitive']),
  'get-nodes': getter('Show the nodes on which the resource runs.', ({ name, found }) => {
    if (found.length === 0) throw new CommandLineError(`Resource '${name}' does not exist`);
    return found.flatMap(nodesOf).sort(byCharacters);
  }),
  'get-members': getter('List the members of a group, clone or bundle.', (asked) => {
    const resource = one(asked, 'group', 'clone', 'bundle');
    return [...new Set(instancesOf(resource).map(({ id }) => id))];
  }),
  'get-index-in-group': getter('Show the position of the resource in its group, starting at 0.', (asked) => {
    const resource = one(asked, 'primitive');
    if (resource.parent?.type !== 'group') throw new CommandLineError(`Resource '${asked.name}' is not in a group`);
    return [String(resource.parent.members.findIndex(({ id }) => id === resource.id))];
  }),
};

export const QUERY: Noun = { commands: { resource: { commands: { '<resource-id>': { commands: QUESTIONS } } } } };
