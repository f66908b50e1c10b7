import { MEMBERS } from '../../../cib/document/elements.js';
import { CibError } from '../../../cib/result/error.js';
import { identifiersIn } from '../../../cib/schema/identifiers.js';
import { type Version, versionOf } from '../../../cib/schema/versions.js';
import { overridesOfSet } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { constraintsOn, define } from '../../../lib/editing/edits.js';
import { type DraftObject, isOptions, MASTER, PROPERTY } from '../../../lib/editing/objects.js';
import { Configuration, type ConfigurationEditor, existingOf, type Workspace } from '../../../lib/editing/workspace.js';
import { addMonitors, monitorsText } from '../../agents/added-monitors.js';
import { completeObject } from '../../agents/complete.js';
import { type Grammar, optional } from '../../grammar/argument.js';
import { SyntaxFault } from '../../grammar/fault.js';
import { Reader } from '../../grammar/reader.js';
import { splitAtDocument } from '../../grammar/verbatim.js';
import { plainWords } from '../../grammar/words.js';
import { type Command, command } from '../../level.js';
import type { Session } from '../../session.js';
import type { ObjectSyntax, ParseContext } from '../../syntax/kind.js';
import { SYNTAXES } from '../../syntax/kinds.js';
import { readObject } from '../../syntax/read.js';
import { vocabularyOf } from '../../syntax/vocabulary.js';
import { clearRedundant, type RedundantSetting, redundantMaintenance } from '../redundant-settings.js';
import { DESCRIPTIONS } from './descriptions.js';
import { GET_PROPERTY, PROPERTY_LIST } from './get_property.js';

/** The commands that define objects: one for each kind, parsed by that kind's grammar. */

const DEFAULT_CONTEXT: ParseContext = {
  vocabulary: vocabularyOf(undefined),
  provider: () => 'heartbeat',
  nodes: () => [],
  isOperationDefaults: () => false,
};

const parseContextOf = (session: Session): ParseContext => ({
  ...(session.parseContext ?? DEFAULT_CONTEXT),
  typed: true,
});

interface Statement extends DraftObject {
  /** The arguments. */
  readonly words: readonly string[];
}

const statementGrammar = (syntax: ObjectSyntax, usage: string): Grammar<Statement> => ({
  usage,
  read(reader, session) {
    const first = reader.next;
    const body = first?.startsWith('id=') ? withoutPrefix(reader) : reader;
    const hasTooFewWords = body.left < syntax.minArguments;
    const element = readWhole(body, syntax, session, hasTooFewWords);
    if (hasTooFewWords) body.fail(`Expected at least ${syntax.minArguments} arguments`, 0);
    if (body !== reader) {
      body.finish();
      reader.rest();
    }
    return { kind: syntax.kind, element, words: body.words.slice(1).map(({ text }) => text) };
  },
});

/** A line with too few words is still parsed, for its completions. Its error then reports the missing arguments. */
function readWhole(reader: Reader, syntax: ObjectSyntax, session: Session, hasTooFewWords: boolean): Element {
  try {
    return syntax.read(reader, parseContextOf(session));
  } catch (error) {
    if (hasTooFewWords && error instanceof SyntaxFault)
      reader.fail(`Expected at least ${syntax.minArguments} arguments`, 0);
    throw error;
  }
}

/** `id=NAME` is another way to write NAME. */
function withoutPrefix(reader: Reader): Reader {
  const [keyword, id, ...rest] = reader.words;
  if (!keyword || !id) return reader;
  const body = new Reader([keyword, { ...id, text: id.text.slice('id='.length) }, ...rest]);
  body.any({ title: keyword.text });
  return body;
}

const OBJECT_COMMANDS: readonly Command[] = SYNTAXES.map((syntax) => {
  const { kind, aliases } = syntax;
  const { usage, ...about } = DESCRIPTIONS[kind.name] ?? { usage: '', summary: kind.name };
  return command({
    name: kind.name,
    ...(aliases ? { aliases } : {}),
    ...about,
    grammar: statementGrammar(syntax, usage),
    effect: 'edits',
    isStatement: true,
    async run(draft: Statement, session: Session) {
      if (kind === MASTER) session.say('warning', `"ms" is deprecated. Please use "clone ${asClone(draft.words)}"`);
      const { element } = draft;
      const workspace = await session.workspace();
      await completeObject(element, session, workspace);
      const monitors = element.name === 'primitive' ? await addMonitors(element, session, workspace) : [];
      await putDraft(draft, session);
      if (monitors.length === 0) return undefined;
      const remark = `${element.id}: adding the advised ${monitorsText(monitors)}`;
      if (session.prompter && session.isConfiguring) session.remarkIfStaged = remark;
      else session.say('info', remark);
      return undefined;
    },
  });
});

const asClone = (words: readonly string[]): string =>
  [...words, ...(words.includes('meta') ? [] : ['meta']), 'promotable=true'].join(' ');

async function putDraft(draft: DraftObject, session: Session): Promise<undefined> {
  const workspace = await session.workspace();
  checkSupport(draft, workspace);
  const cleared = await conflictingMaintenance(draft, session, workspace);
  const isRetyped = session.editor?.wasPasted === false && isOnlyStaged(draft, workspace);
  if (isRetyped) refuseLostConstraints(draft, workspace);
  const enter = (editor: ConfigurationEditor): readonly string[] => {
    const { changed, remarks } = define(editor, draft, (text) => session.say('warning', text), isRetyped);
    for (const text of remarks) session.say('info', text);
    const set = isOptions(draft.kind) && existingOf(editor, draft)?.element;
    const pairs = draft.element.elements('nvpair');
    const values = pairs.map((pair) => [pair.get('name') ?? '', pair.get('value') ?? ''] as const);
    for (const text of set && pairs.length > 0 ? overridesOfSet(set, values) : []) session.say('warning', text);
    return changed;
  };
  workspace.editInPlace((editor) => [...clearRedundant(editor, cleared), ...enter(editor)]);
  if (isRetyped) session.say('info', `this replaces the staged ${draft.kind.name} ${draft.element.id ?? ''}`.trimEnd());
  return undefined;
}

/** A statement adds to an option set or a node, so those need no replacement. */
function isOnlyStaged(draft: DraftObject, workspace: Workspace): boolean {
  const staged = isOptions(draft.kind) || draft.kind.name === 'node' ? undefined : existingOf(workspace, draft);
  if (staged?.kind !== draft.kind || workspace.renames.some(([, after]) => after === staged.id)) return false;
  return existingOf(new Configuration(workspace.base), draft) === undefined;
}

/** A new container has taken over its members' constraints, and would not return them to a member that it drops. */
function refuseLostConstraints({ kind, element }: DraftObject, workspace: Workspace): void {
  const container = workspace.findResource(element.id ?? '');
  if (!container) return;
  const kept = new Set(element.elements().map(({ id }) => id));
  const base = new Configuration(workspace.base);
  const hasConstraints = constraintsOn(workspace, container.id).length > 0;
  for (const { name, id = '' } of container.element.elements()) {
    if (!MEMBERS.has(name) || kept.has(id) || !(hasConstraints || constraintsOn(base, id).length > 0)) continue;
    const problem = `cannot replace the staged ${kind.name} ${container.id}: ${id} would lose its constraints`;
    throw new CibError('EEXIST', `${problem}; revert the statement with \`undo\``, { object: id });
  }
}

/** Together, these schemas cover every object kind that was ever added or removed. */
const REFERENCE_SCHEMAS: readonly Version[] = ['1.2', '4.0'];

/**
 * Check that the schema supports the object type.
 * @throws CibError `ENOTSUP`
 */
function checkSupport({ kind }: DraftObject, workspace: Workspace): void {
  const version = versionOf(workspace.cib.get('validate-with'));
  // A schema without `ms` stores it as a promotable clone.
  if (version === undefined || kind === MASTER) return;
  const knownIn = (one: Version) => identifiersIn(one).has(kind.element);
  if (!knownIn(version) && REFERENCE_SCHEMAS.some(knownIn)) {
    throw new CibError('ENOTSUP', `${kind.name} not supported by the RNG schema`, { object: kind.name });
  }
}

/** The maintenance settings of nodes and resources to remove, because they conflict with the cluster-wide mode. */
async function conflictingMaintenance(
  { kind, element }: DraftObject,
  session: Session,
  workspace: Workspace,
): Promise<RedundantSetting[]> {
  const [first] = kind === PROPERTY ? element.elements('nvpair') : [];
  if (first?.get('name') !== 'maintenance-mode') return [];
  return redundantMaintenance(session, workspace, workspace.nodes, true);
}

const XML = command({
  name: 'xml',
  summary: 'Define an object in XML',
  help: 'For elements that crm syntax cannot express. The element is placed in its section of the configuration.',
  examples: ['xml <rsc_location id="l1" rsc="vip" node="a" score="10"/>'],
  raw: true,
  split: splitAtDocument,
  isStatement: true,
  effect: 'edits',
  grammar: {
    usage: '<xml>',
    read: (reader, session) =>
      readObject(plainWords(['xml', ...reader.rest().map(({ text }) => text)]), parseContextOf(session)),
  },
  run: putDraft,
});

/** `property` alone lists the properties, as `get_property` does. */
const withPropertyListing = (setting: Command): Command => ({
  ...setting,
  ...PROPERTY_LIST,
  effect: (draft) => (draft ? 'edits' : 'reads'),
  async helpOn(words) {
    const [name] = words.at(-1)?.split('=') ?? [];
    if (name === undefined) return undefined;
    const help = await (await import('../../help.js')).propertyHelp(name);
    if (!help) throw new CibError('ENXIO', `Unknown property '${name}'`);
    return help;
  },
  grammar: { ...optional(setting.grammar), usage: setting.grammar.usage },
  run: (draft, session) =>
    draft ? setting.run(draft, session) : GET_PROPERTY.run({ options: { asBoolean: false }, input: [] }, session),
});

export const OBJECTS: readonly Command[] = [
  ...OBJECT_COMMANDS.map((each) => (each.name === PROPERTY.name ? withPropertyListing(each) : each)),
  XML,
];
