import { HIDDEN, MASK } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { either, list, object, text, type ValueOf } from '../../lib/shape/shape.js';
import { reasonOfExit } from '../answer/reason.js';
import { type Grammar, mapGrammar, optional, sequence, word } from '../grammar/argument.js';
import { type Expectation, oneOf } from '../grammar/expectation.js';
import type { Command, CommandResult } from '../level.js';
import { linesText, succeeded } from '../result.js';
import type { Session } from '../session.js';
import { askTool, showTool } from '../tool.js';

/** The command line of the tool that shows an attribute. */
export type Query = (owner: string, attribute: string) => readonly [tool: string, ...args: string[]];

const ACTIONS = ['set', 'delete', 'show'];
const isQuery = ({ action }: AttributeArguments): boolean => action === 'show' || action === 'get';

/** The argument that says whose attribute it is. */
export interface Owners {
  readonly isSingle?: true;
  /** @param isAction whether a word ends the owners */
  grammar(isAction: (text: string) => boolean): Grammar<string[]>;
  /** @param assigned the attribute's name, if the command sets it */
  resolve(session: Session, words: readonly string[], assigned?: string): Promise<readonly string[]>;
}

export const oneOwner = (expectation: Expectation): Owners => ({
  isSingle: true,
  grammar: () => mapGrammar(word(expectation), (name) => [name]),
  resolve: async (_, words) => words,
});

export interface AttributeCommand extends Pick<Command, 'name' | 'summary' | 'help' | 'examples' | 'skill'> {
  readonly owners: Owners;
  readonly attribute: Expectation;
  /** The kind of set that the attribute is in, if its values can be listed. */
  readonly set?: string;
  readonly query: Query;
  /** @param value undefined deletes the attribute */
  change(
    session: Session,
    owners: readonly string[],
    name: string,
    value: string | undefined,
  ): Promise<CommandResult | undefined>;
}

/** `NAME OWNER set ATTRIBUTE VALUE`, and `NAME OWNER {delete|show} ATTRIBUTE`. */
export function attributeCommand({ owners, attribute, set, query, change, ...about }: AttributeCommand): Command {
  const subjects = owners.grammar((text) => text === 'get' || ACTIONS.includes(text));
  const actionWord = oneOf(`{${ACTIONS.join('|')}}`, ACTIONS);
  const named = sequence({ action: word(actionWord), attribute: word(attribute) });
  return {
    ...about,
    effect: (given: AttributeArguments) => (isQuery(given) ? 'reads' : 'edits'),
    printsData: isQuery,
    output: owners.isSingle ? ATTRIBUTE_OUTPUT : either(ATTRIBUTE_OUTPUT, ATTRIBUTES),
    grammar: {
      usage: `${subjects.usage} set ${attribute.title} <value> | ${subjects.usage} {delete|show} ${attribute.title}`,
      read(reader, session) {
        const words = subjects.read(reader, session);
        if (reader.done && words.length > 2) {
          reader.expect(actionWord);
          // No word is an action, so the second is reported as a wrong one.
          const [owner, action, name, ...rest] = words;
          return { words: [owner], action, attribute: name, value: rest.join(' ') || undefined };
        }
        const given = { words, ...named.read(reader, session) };
        const values: Expectation = {
          title: '<value>',
          ...(given.action === 'set' && !given.attribute.includes('=') && { dashes: 'value' }),
          complete: (sources) => (set && given.action === 'set' ? sources.values(set, given.attribute) : []),
        };
        return { ...given, value: optional(word(values)).read(reader, session) };
      },
    },
    async run(given: AttributeArguments, session: Session): Promise<CommandResult | undefined> {
      const { action, name, value } = splitAssignment(given);
      const hasTwoValues = name !== given.attribute && given.value !== undefined;
      const problem = hasTwoValues ? `Too many arguments to ${action}` : usageProblem(action, value);
      if (problem !== undefined) return badUsage(about.name, given, problem);
      const ids = await owners.resolve(session, given.words, action === 'set' ? name : undefined);
      if (value !== undefined && MASK.test(value) && (await isMask(session, ids, name, value))) {
        throw new CibError('EINVAL', `the value of ${name} contains the mask ${HIDDEN}: give the real value`);
      }
      if (isQuery(given)) return showAttributes(session, new Map(ids.map((id) => [id, query(id, name)])), name);
      const result = await change(session, ids, name, value);
      // A document would repeat the new value, which may be a password.
      if (session.answer) session.answer.elements = [];
      return result;
    },
    render: {
      text: (values: readonly OwnedValue[]) => linesText(values.map(({ resource, value }) => `${resource}: ${value}`)),
    },
  };
}

export type Attribute = ValueOf<typeof ATTRIBUTE_OUTPUT>;
export const ATTRIBUTE_OUTPUT = object({ name: text(), value: text() }, 'The requested attribute');

type OwnedValue = ValueOf<typeof ATTRIBUTES>[number];
export const ATTRIBUTES = list(
  'attribute',
  object({ resource: text(), name: text(), value: text() }),
  'If several resources are selected',
);

/**
 * Shows an attribute of one or several owners. A document has the same shape for every tool.
 * @param lines by owner
 */
export async function showAttributes(
  session: Session,
  lines: ReadonlyMap<string, ReturnType<Query>>,
  name?: string,
): Promise<CommandResult<Attribute | OwnedValue[]> | undefined> {
  const values: OwnedValue[] = [];
  let failed = false;
  for (const [resource, [tool, ...args]] of lines) {
    if (lines.size === 1 && !session.answer) return succeeded(await showTool(session, tool, args));
    const { status, elements, errorOutput } = await askTool(session, tool, args);
    for (const line of errorOutput) session.say(status === 0 ? 'warning' : 'error', line);
    if (status !== 0) session.answer?.failWith(reasonOfExit(status));
    failed ||= status !== 0;
    const value = status === 0 ? extractValue(elements) : undefined;
    if (value !== undefined) values.push({ resource, name: name ?? elements[0]?.get('name') ?? '', value });
  }
  const [first] = values;
  return { failed, ...(first && { value: lines.size > 1 ? values : { name: first.name, value: first.value } }) };
}

/** Extract the value from the XML of crm_resource or crm_attribute. */
function extractValue([first]: readonly Element[]): string | undefined {
  if (first?.name === 'attribute') return first.get('value');
  const [text] = first?.child('item')?.children ?? [];
  return text?.kind === 'text' ? text.text : undefined;
}

interface AttributeArguments {
  readonly words: readonly string[];
  readonly action: string;
  readonly attribute: string;
  readonly value: string | undefined;
}

/** Accept `name=value` in place of `name value`. */
function splitAssignment({ action, attribute, value }: AttributeArguments) {
  const pair = /^([\w.#-]+)=(.+)$/s.exec(attribute);
  return pair ? { action, name: pair[1] as string, value: pair[2] } : { action, name: attribute, value };
}

function usageProblem(action: string, value: string | undefined): string | undefined {
  if (action !== 'get' && !ACTIONS.includes(action)) return `'${action}'`;
  if (action === 'set') return value === undefined ? 'Missing value argument to set' : undefined;
  return value === undefined ? undefined : `Too many arguments to ${action}`;
}

function badUsage(
  name: string,
  { words: owners, action, attribute, value }: AttributeArguments,
  problem: string,
): CommandResult {
  const words = [...owners, action, attribute, ...(value === undefined ? [] : [value])].join(' ');
  return {
    messages: [{ level: 'error', text: `Bad usage: ${problem}, command: '${name} ${words}'` }],
    failed: true,
    reason: 'invalid',
  };
}

async function isMask(session: Session, ids: readonly string[], name: string, value: string): Promise<boolean> {
  const { mayBeMask } = await import('../../lib/editing/edits.js');
  const workspace = await session.workspace();
  return ids.some((id) => mayBeMask(workspace, { name, value, attribute: 'value' }, workspace.find(id)?.element));
}
