import { HIDDEN, MASK } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { object, type Shape, text } from '../answer/shape.js';
import { optional, sequence, word } from '../grammar/argument.js';
import { type Expectation, oneOf } from '../grammar/expectation.js';
import type { Command, CommandResult } from '../level.js';
import { succeeded } from '../result.js';
import type { Session } from '../session.js';
import { askTool, showTool, type ToolInput } from '../tool.js';
import { changing } from './edits.js';

/** Builds the tool's arguments for an action. Only `set` has a value. */
export type ToolLine = (owner: string, attribute: string, value: string) => readonly string[];

const QUERIES = ['show', 'get', 'check'];

interface AttributeCommand extends Pick<Command, 'name' | 'summary' | 'help' | 'examples' | 'skill'> {
  readonly owner: Expectation;
  readonly attribute: Expectation;
  /** The kind of set that the attribute is in, if its values can be listed. */
  readonly set?: string;
  readonly tool: string;
  /** Actions that change files on the nodes, and so need a running cluster. */
  readonly onNodes?: readonly string[];
  /** By action: `set`, `delete`, `show` and any others. */
  readonly lines: Readonly<Record<string, ToolLine>>;
}

/** `NAME OWNER set ATTRIBUTE VALUE`, `NAME OWNER show ATTRIBUTE`, and so on, delegated to a CLI tool. */
export function attributeCommand({ owner, attribute, set, tool, onNodes, lines, ...about }: AttributeCommand): Command {
  const actions = Object.keys(lines);
  const otherActions = actions.filter((action) => action !== 'set').join('|');
  const named = sequence({
    id: word(owner),
    action: word(oneOf(`{${actions.join('|')}}`, actions)),
    attribute: word(attribute),
  });
  return {
    ...about,
    effect({ action }: AttributeArguments) {
      if (onNodes) return QUERIES.includes(action) ? 'inspects' : 'operates';
      return QUERIES.includes(action) ? 'reads' : 'edits';
    },
    output: ATTRIBUTE_OUTPUT,
    grammar: {
      usage: `${owner.title} set ${attribute.title} <value> | ${owner.title} {${otherActions}} ${attribute.title}`,
      read(reader, session) {
        const given = named.read(reader, session);
        const values: Expectation = {
          title: '<value>',
          ...(given.action === 'set' && !given.attribute.includes('=') && { dashes: 'value' }),
          complete: (sources) => (set && given.action === 'set' ? sources.values(set, given.attribute) : []),
        };
        return { ...given, value: optional(word(values)).read(reader, session) };
      },
    },
    async run(given: AttributeArguments, session: Session): Promise<CommandResult | undefined> {
      const { id, action, name, value } = splitAssignment(given);
      const line = new Map(Object.entries(lines)).get(action === 'get' ? 'show' : action);
      const hasTwoValues = name !== given.attribute && given.value !== undefined;
      const problem = hasTwoValues ? `Too many arguments to ${action}` : usageProblem(action, line, value);
      if (problem !== undefined || !line) return badUsage(about.name, given, problem ?? '');
      if (value !== undefined && MASK.test(value) && (await isMask(session, id, name, value))) {
        throw new CibError('EINVAL', `the value of ${name} contains the mask ${HIDDEN}: give the real value`);
      }
      if (onNodes?.includes(action) && (await session.cib()).backend !== 'live') {
        throw new CibError(
          'ENOTCONN',
          `${action} requires a running cluster: it changes files on the nodes, not this CIB`,
        );
      }
      const args = line(id, name, value ?? '');
      const input = QUERIES.includes(action) ? {} : await changing(session);
      if (session.answer) return attributeFrom(session, tool, args, input, name);
      return succeeded(await showTool(session, tool, args, input));
    },
  };
}

export const ATTRIBUTE_OUTPUT: Shape = object({ name: text(), value: text() }, 'The requested attribute');

/** A tool's attribute query as structured output, in the same shape for every tool. */
export async function attributeFrom(
  session: Session,
  tool: string,
  args: readonly string[],
  input: ToolInput,
  name?: string,
): Promise<CommandResult> {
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
  readonly id: string;
  readonly action: string;
  readonly attribute: string;
  readonly value: string | undefined;
}

/** Accept `name=value` in place of `name value`. */
function splitAssignment({ id, action, attribute, value }: AttributeArguments) {
  const pair = /^([\w.#-]+)=(.+)$/s.exec(attribute);
  return pair ? { id, action, name: pair[1] as string, value: pair[2] } : { id, action, name: attribute, value };
}

function usageProblem(action: string, line: ToolLine | undefined, value: string | undefined): string | undefined {
  if (!line) return `'${action}'`;
  if (action === 'set') return value === undefined ? 'Missing value argument to set' : undefined;
  return value === undefined ? undefined : `Too many arguments to ${action}`;
}

export function badUsage(
  name: string,
  { id, action, attribute, value }: AttributeArguments,
  problem: string,
): CommandResult {
  const words = [id, action, attribute, ...(value === undefined ? [] : [value])].join(' ');
  return {
    messages: [{ level: 'error', text: `Bad usage: ${problem}, command: '${name} ${words}'` }],
    failed: true,
    reason: 'invalid',
  };
}

async function isMask(session: Session, id: string, name: string, value: string): Promise<boolean> {
  const { mayBeMask } = await import('../../lib/editing/edits.js');
  const workspace = await session.workspace();
  return mayBeMask(workspace, { name, value, attribute: 'value' }, workspace.find(id)?.element);
}
