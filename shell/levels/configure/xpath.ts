import { HIDDEN, hasMask } from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import { versionOf } from '../../../cib/schema/versions.js';
import { Comment, Element, type Node } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { pathOf } from '../../../cib/xml/path.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { tokenize } from '../../../cib/xpath/diagnose.js';
import { nearest } from '../../../lib/command/suggest.js';
import {
  addByXpath,
  checkEditable,
  deleteByXpath,
  elementOfMatch,
  matchesOf,
  outermostMatches,
  replaceByXpath,
  setByXpath,
  type XpathMatch,
} from '../../../lib/editing/edits.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { list, maybe, number, object, oneOf, text, type ValueOf } from '../../../lib/shape/shape.js';
import { attributeNamesAt, completeXpath } from '../../complete/xpath.js';
import { choice, type Grammar, word } from '../../grammar/argument.js';
import { type Expectation, free } from '../../grammar/expectation.js';
import { splitAtDocument } from '../../grammar/verbatim.js';
import { scanWords, type Word } from '../../grammar/words.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { evaluateScalar, pathTo, shownMatches } from './xpath-matches.js';

const ACTIONS = ['show', 'set', 'delete', 'edit', 'add'] as const;

interface XpathRequest {
  readonly action: (typeof ACTIONS)[number];
  readonly expression: string;
  readonly attributes: ReadonlyMap<string, string>;
  /** The XML to add. */
  readonly xml?: string;
}

const RESULT = object({
  action: oneOf(ACTIONS),
  count: number('Number of matches'),
  matches: list(
    'match',
    object({ path: text(), text: maybe(text('show: the XML of an element, or the value of an attribute')) }),
  ),
});
type XpathResult = ValueOf<typeof RESULT>;

const EXPRESSION: Expectation = {
  title: '<xpath>',
  find: async ({ session: { openWorkspace } }, partial) =>
    openWorkspace ? completeXpath(openWorkspace.cib, partial) : [],
};

const assignmentFor = (expression: string): Expectation => ({
  title: '<name>=<value>',
  async find({ session: { openWorkspace } }) {
    const names = openWorkspace ? await attributeNamesAt(openWorkspace.cib, expression) : [];
    return names.map((name) => ({ text: `${name}=`, open: true }));
  },
});

const GRAMMAR: Grammar<XpathRequest> = {
  usage: '{show|delete|edit} <xpath> | set <xpath> <name>=<value> ... | add <xpath> <xml>',
  read(reader, session) {
    const action = choice(...ACTIONS).read(reader, session);
    const expression = word(EXPRESSION).read(reader, session);
    const attributes = new Map<string, string>();
    if (action === 'add') return { action, expression, attributes, xml: word(free('<xml>')).read(reader, session) };
    if (action !== 'set') return { action, expression, attributes };
    const assignment = assignmentFor(expression);
    do {
      const [, name = '', value = ''] = reader.need(/([A-Za-z_][\w.-]*)=(.*)/s, 'Expected <name>=<value>', assignment);
      if (value === HIDDEN || hasMask('', value))
        reader.fail('Expected the real value, not its placeholder', reader.at - 1);
      attributes.set(name, value);
    } while (!reader.done);
    reader.expect(assignment);
    return { action, expression, attributes };
  },
};

/** An unquoted expression keeps its quotes, and ends at a space outside brackets that is not next to a `|`. */
export function splitAtExpression(words: readonly Word[], line: string): readonly Word[] {
  const [first] = words;
  if (!first || /['"]/.test(line.charAt(first.start))) return words;
  const { start } = first;
  let end = start;
  let previous = '';
  // The extra token tells whether trailing spaces are still inside a bracket.
  for (const { text, offset, depth } of tokenize(`${line.slice(start)}#`)) {
    if (start + offset > end && depth <= 0 && text !== '|' && previous !== '|') break;
    end = Math.min(line.length, start + offset + text.length);
    previous = text;
  }
  const expression = line.slice(start, end).replace(/('[^']*'|"[^"]*")|\s/g, (_, literal) => literal ?? ' ');
  return [{ text: expression, start, end }, ...scanWords(' '.repeat(end) + line.slice(end))];
}

/** Unquoted XML keeps its quotes too, and is the rest of the line. */
function splitArguments([action, ...words]: readonly Word[], line: string): readonly Word[] {
  if (!action) return [];
  const split = splitAtExpression(words, line);
  const [expression, xml] = split;
  if (action.text !== 'add' || !expression || !xml || line[xml.start] !== '<') return [action, ...split];
  return [action, expression, ...splitAtDocument(split.slice(1), line)];
}

export const XPATH = command({
  name: 'xpath',
  later: true,
  summary: 'Show or edit the parts of the configuration that an XPath expression selects',
  help: '`show` prints the matches, or the value of an expression such as count(//op). `set` sets XML attributes on every matching element. `delete` removes matching attributes, or matching elements with their contents and whatever refers to them. `edit` opens the matches in an editor. `add` inserts an XML element into every matching element, and generates the ids that it lacks. Changes are staged like any other edit. An expression that matches nothing is an error. `show` also searches the status section if the expression names one of its elements, such as node_state.',
  examples: [
    "xpath show //primitive[@type='IPaddr2']/@id",
    "xpath set //op[@name='monitor'] timeout=60s",
    "xpath delete //rsc_location[starts-with(@id, 'cli-')]",
    'xpath edit //op',
    "xpath add //primitive[@id='vip']/operations <op name='stop' interval='0' timeout='60s'/>",
  ],
  effect: ({ action }) => (action === 'show' ? 'reads' : 'edits'),
  grammar: GRAMMAR,
  split: splitArguments,
  async run(request, session) {
    const { action, expression } = request;
    const workspace = await session.workspace();
    const matches = await (action === 'show'
      ? shownMatches(session, workspace.cib, expression)
      : changeMatches(session, workspace, request));
    return { value: { action, count: matches.length, matches } };
  },
  output: RESULT,
  render: {
    text: ({ matches, count }: XpathResult, { console }) => {
      const blocks = matches.flatMap(({ path, text }) =>
        text === undefined ? [] : `${console.paint.id(`# ${path}`)}\n${text}\n`,
      );
      return `${blocks.join('')}${count} ${count === 1 ? 'match' : 'matches'}\n`;
    },
  },
});

async function changeMatches(
  session: Session,
  workspace: Workspace,
  request: XpathRequest,
): Promise<XpathResult['matches']> {
  const { action, expression } = request;
  if ((await evaluateScalar(workspace.cib, expression, undefined)) !== undefined)
    throw new CibError('EINVAL', `cannot ${action} ${expression}: it is a value, not a path`);
  const found = matchesOf(workspace.cib, expression);
  const matches = found.map((match) => ({ path: pathTo(match) }));
  if (action !== 'add') checkEditable(found);
  await checkAttributeNames(workspace.cib, found, [...request.attributes.keys()]);
  await change(session, workspace, request);
  return matches;
}

/** Reject unknown attribute names now, because schema errors at commit time would not identify the typo. */
async function checkAttributeNames(
  cib: Element,
  matches: readonly XpathMatch[],
  names: readonly string[],
): Promise<void> {
  const version = versionOf(cib.get('validate-with'));
  if (version === undefined || names.length === 0) return;
  const { allowedAttributes } = await import('../../../cib/schema/attributes.js');
  for (const element of new Set(matches.map((match) => elementOfMatch(match).name))) {
    const allowed = allowedAttributes(version, element);
    const invalid = allowed && names.find((name) => !allowed.includes(name));
    if (!allowed || invalid === undefined) continue;
    const near = nearest(invalid, allowed);
    const hint = near === undefined ? `expected ${allowed.join(', ') || 'none'}` : `did you mean ${near}?`;
    throw new CibError('EINVAL', `invalid attribute '${invalid}' for <${element}> (${hint})`);
  }
}

async function change(
  session: Session,
  workspace: Workspace,
  { action, expression, attributes, xml = '' }: XpathRequest,
): Promise<void> {
  if (action === 'add') return addByXpath(workspace, expression, parseXml(xml));
  if (action === 'set') return setByXpath(workspace, expression, attributes);
  if (action === 'edit') return edit(session, workspace, expression);
  for (const { name, id } of deleteByXpath(workspace, expression)) session.say('info', `hanging ${name}:${id} deleted`);
}

async function edit(session: Session, workspace: Workspace, expression: string): Promise<void> {
  const { editText } = await import('../../terminal/edit.js');
  const slots = outermostMatches(workspace.cib, expression).map(
    (element) => new Element('match', { path: pathOf(element) }, [element.clone()]),
  );
  const note = new Comment(' Edit inside each match element. Leave one empty to delete its content. ');
  const parseReplacements = (text: string): Node[][] => {
    const edited = parseXml(text).elements();
    if (edited.length !== slots.length || edited.some((slot, at) => slot.get('path') !== slots[at]?.get('path'))) {
      throw new CibError('EINVAL', `expected the ${slots.length} <match> elements in their original order`);
    }
    return edited.map(({ children }) => children);
  };
  const text = await editText(
    session,
    serializePretty(new Element('matches', {}, [note, ...slots])),
    'xpath.xml',
    parseReplacements,
  );
  if (text === undefined) throw new CibError('ECANCELED', 'edit cancelled; nothing was changed');
  replaceByXpath(workspace, expression, parseReplacements(text));
}
