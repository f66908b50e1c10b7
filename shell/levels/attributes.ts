import { HIDDEN, MASK } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { reasonOfExit } from '../answer/reason.js';
import { either, list, object, type Shape, text } from '../answer/shape.js';
import { type Grammar, mapGrammar, optional, sequence, word } from '../grammar/argument.js';
import { type Expectation, oneOf } from '../grammar/expectation.js';
import type { Command, CommandResult } from '../level.js';
import { linesText, succeeded } from '../result.js';
import type { Session } from '../session.js';
import { askTool, showTool, type ToolInput } from '../tool.js';

/** Builds the tool's arguments for an action. Only `set` has a value. */
export type ToolLine = (owner: string, attribute: string, value: string) => readonly string[];

const QUERIES = ['show', 'get', 'check'];

/** The argument that says whose attribute it is. */
export interface Owners {
  readonly isSingle?: true;
  /** @param isAction whether a word ends the owners */
  grammar(isAction: (text: string) => boolean): Grammar<string[]>;
  /** @param assigned the attribute's name, if the command sets it */
  resolve(session: Session, words: readonly string[], assigned?: string): Promise<readonly string[]>;
}

/** @param resolve by default, the word is the owner's name */
export const oneOwner = (
  expectation: Expectation,
  resolve = async (_: Session, name: string): Promise<string> => name,
): Owners => ({
  isSingle: true,
  grammar: () => mapGrammar(word(expectation), (name) => [name]),
  resolve: async (session, [name = '']) => [await resolve(session, name)],
});

interface AttributeCommand extends Pick<Command, 'name' | 'summary' | 'help' | 'examples' | 'skill'> {
  readonly owners: Owners;
  readonly attribute: Expectation;
  /** The kind of set that the attribute is in, if its values can be listed. */
  readonly set?: string;
  readonly tool: string;
  /** Actions that change files on the nodes, and so need a running cluster. */
  readonly onNodes?: readonly string[];
  /** By action: `set`, `delete`, `show` and any others. */
  readonly lines: Readonly<Record<string, ToolLine>>;
  /** For `set` without a value on a terminal, if the tool then prompts for it. */
  readonly promptingLine?: ToolLine;
}

/** `NAME OWNER set ATTRIBUTE VALUE`, `NAME OWNER show ATTRIBUTE`, and so on, delegated to a CLI tool. */
export function attributeCommand({
  owners,
  attribute,
  set,
  tool,
  onNodes,
  lines,
  promptingLine,
  ...about
}: AttributeCommand): Command {
  const actions = Object.keys(lines);
  const otherActions = actions.filter((action) => action !== 'set').join('|');
  const valueUsage = promptingLine ? '[<value>]' : '<value>';
  const subjects = owners.grammar((text) => text === 'get' || actions.includes(text));
  const actionWord = oneOf(`{${actions.join('|')}}`, actions);
  const named = sequence({ action: word(actionWord), attribute: word(attribute) });
  return {
    ...about,
    effect({ action }: AttributeArguments) {
      if (onNodes) return QUERIES.includes(action) ? 'inspects' : 'operates';
      return QUERIES.includes(action) ? 'reads' : 'edits';
    },
    printsData: ({ action }: AttributeArguments) => QUERIES.includes(action),
    output: owners.isSingle ? ATTRIBUTE_OUTPUT : ATTRIBUTES_OUTPUT,
    grammar: {
      usage: `${subjects.usage} set ${attribute.title} ${valueUsage} | ${subjects.usage} {${otherActions}} ${attribute.title}`,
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
      const canPrompt = session.console.askHidden !== undefined && !session.options.no;
      const prompting = action === 'set' && value === undefined && canPrompt ? promptingLine : undefined;
      const line = prompting ?? new Map(Object.entries(lines)).get(action === 'get' ? 'show' : action);
      const hasTwoValues = name !== given.attribute && given.value !== undefined;
      const problem = hasTwoValues
        ? `Too many arguments to ${action}`
        : usageProblem(action, line, prompting ? '' : value);
      if (problem !== undefined || !line) return badUsage(about.name, given, problem ?? '');
      const ids = await owners.resolve(session, given.words, action === 'set' ? name : undefined);
      if (value !== undefined && MASK.test(value) && (await isMask(session, ids, name, value))) {
        throw new CibError('EINVAL', `the value of ${name} contains the mask ${HIDDEN}: give the real value`);
      }
      if (onNodes?.includes(action) && (await session.cib()).backend !== 'live') {
        throw new CibError(
          'ENOTCONN',
          `${action} requires a running cluster: it changes files on the nodes, not this CIB`,
        );
      }
      const perOwner = new Map(ids.map((id) => [id, line(id, name, value ?? '')]));
      const isQuery = QUERIES.includes(action);
      if (ids.length > 1 && !isQuery)
        return succeeded(await changeAllByTool(session, tool, [...perOwner.values()], action === 'delete'));
      const input = isQuery ? {} : await changing(session);
      if (session.answer || ids.length > 1) return attributesFrom(session, tool, perOwner, input, name);
      return succeeded(await showTool(session, tool, [...perOwner.values()].flat(), input));
    },
    render: {
      text: (values: readonly OwnedValue[]) => linesText(values.map(({ resource, value }) => `${resource}: ${value}`)),
    },
  };
}

interface OwnedValue {
  readonly resource: string;
  readonly name: string | undefined;
  readonly value: string;
}

const ATTRIBUTE_OUTPUT: Shape = object({ name: text(), value: text() }, 'The requested attribute');

export const ATTRIBUTES_OUTPUT: Shape = either(
  ATTRIBUTE_OUTPUT,
  list('attribute', object({ resource: text(), name: text(), value: text() }), 'If several resources are selected'),
);

/**
 * As `attributeFrom`, for one or several resources.
 * @param lines the tool's arguments, by resource
 */
export async function attributesFrom(
  session: Session,
  tool: string,
  lines: ReadonlyMap<string, readonly string[]>,
  input: ToolInput,
  name?: string,
): Promise<CommandResult> {
  const values: OwnedValue[] = [];
  let failed = false;
  for (const [resource, args] of lines) {
    const result = await attributeFrom(session, tool, args, input, name);
    if (lines.size === 1) return result;
    if (result.failed) session.answer?.failWith(reasonOfExit(session.change.toolStatus));
    failed ||= result.failed === true;
    if (result.value) values.push({ resource, ...result.value });
  }
  return { failed, ...(values.length > 0 && { value: values }) };
}

/** A tool's attribute query as structured output, in the same shape for every tool. */
async function attributeFrom(
  session: Session,
  tool: string,
  args: readonly string[],
  input: ToolInput,
  name?: string,
): Promise<CommandResult<Omit<OwnedValue, 'resource'>>> {
  const { status, elements, errorOutput } = await askTool(session, tool, args, input);
  for (const line of errorOutput) session.say(status === 0 ? 'warning' : 'error', line);
  const value = status === 0 ? extractValue(elements) : undefined;
  const known = name ?? elements[0]?.get('name');
  return { failed: status !== 0, ...(value === undefined ? {} : { value: { name: known, value } }) };
}

/** Extract the value from the XML of crm_resource, crm_attribute or cibsecret. */
function extractValue([first]: readonly Element[]): string | undefined {
  if (first?.name === 'attribute') return first.get('value');
  const place = first?.name === 'list' ? first.child('item') : first?.name === 'secret' ? first : undefined;
  const [text] = place?.children ?? [];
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

function usageProblem(action: string, line: ToolLine | undefined, value: string | undefined): string | undefined {
  if (!line) return `'${action}'`;
  if (action === 'set') return value === undefined ? 'Missing value argument to set' : undefined;
  return value === undefined ? undefined : `Too many arguments to ${action}`;
}

export function badUsage(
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
