/** The argument type of commands that name resources: ids, tags and patterns, one or several. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { resourceView } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { Configuration, readCurrent } from '../../lib/editing/workspace.js';
import { type Grammar, word } from '../grammar/argument.js';
import type { CompletionSources } from '../grammar/completion-sources.js';
import { type Expectation, except } from '../grammar/expectation.js';
import type { Session } from '../session.js';
import { NODE } from './arguments.js';
import {
  isSelection,
  isSelector,
  metaTargets,
  onlyResource,
  resourceNotFound,
  type Scope,
  SELECTOR_SYNTAX,
  selectResources,
} from './selector.js';

/** Completes these resources and the tags. */
export const selectionOf = (candidates: (sources: CompletionSources) => readonly string[]): Expectation => ({
  title: '<rsc>',
  mayNameClone: true,
  unlisted: SELECTOR_SYNTAX,
  complete: (sources, partial) => {
    const tags = sources.ids('tag');
    const texts = partial.startsWith('tag:') ? tags.map((id) => `tag:${id}`) : [...candidates(sources), ...tags];
    return texts.map((text) => ({ text }));
  },
});

export const ANY_RESOURCE: Expectation = selectionOf((sources) => sources.resources());

interface Syntax {
  readonly isOptional?: boolean;
  /** The words that end the selection. The first word is a resource even if it is one of them. */
  readonly until?: (text: string) => boolean;
  /** For completion: whether a word is one of the arguments after the resources, which only the CIB can tell. */
  readonly isAfter?: (text: string, sources: CompletionSources) => boolean;
  /** Describes the words, if not every resource fits. */
  readonly expectation?: Expectation;
}

function unlessEnded(expectation: Expectation, words: readonly string[], isAfter: Syntax['isAfter']): Expectation {
  const { complete, find } = expectation;
  const hasEnded = (sources: CompletionSources): boolean => words.slice(1).some((text) => isAfter?.(text, sources));
  return {
    ...expectation,
    complete: (sources, partial) => (hasEnded(sources) ? [] : (complete?.(sources, partial) ?? [])),
    ...(find && { find: async (sources, partial) => (hasEnded(sources) ? [] : find(sources, partial)) }),
  };
}

export const isNodeIn = (text: string, sources: CompletionSources): boolean => sources.nodes().includes(text);

/** The words of a selection. `selected` resolves them. */
export const selection = ({
  isOptional,
  until,
  isAfter,
  expectation = ANY_RESOURCE,
}: Syntax = {}): Grammar<string[]> => ({
  usage: isOptional ? '[<rsc> ...]' : '<rsc> [<rsc> ...]',
  read(reader, session) {
    const one = word(expectation);
    const words = isOptional && reader.done ? [] : [one.read(reader, session)];
    while (reader.next !== undefined && !until?.(reader.next)) words.push(one.read(reader, session));
    reader.expect(unlessEnded(except(expectation, words), words, isAfter));
    return words;
  },
});

/** A selection that may end with a node. `selectedOn` tells them apart. */
export function selectionAndNode(syntax: Syntax = {}): Grammar<string[]> {
  const resources = selection({ isAfter: isNodeIn, ...syntax });
  return {
    usage: `${resources.usage} [<node>]`,
    read(reader, session) {
      const words = resources.read(reader, session);
      if (words.length > 0) reader.expect(unlessEnded(NODE, words, isNodeIn));
      return words;
    },
  };
}

/**
 * The configuration with any staged edits.
 * @throws CibError if it is unreadable, and a word needs it
 */
export async function configurationFor(session: Session, words: readonly string[]): Promise<Configuration> {
  if (session.openWorkspace?.isChanged) return session.openWorkspace;
  const reading = session.cib().then(readCurrent);
  // For plain ids, the command's tool reports an unreadable CIB in Pacemaker's words.
  const current = await (words.some(isSelector) ? reading : reading.catch(ignoreCibError));
  return new Configuration(current?.cib ?? new Element('cib'));
}

/** Whether a word is a tag, a pattern, or the id of a configured resource or of one of its instances. */
export const namesResources = (configuration: Configuration, text: string): boolean =>
  isSelection(configuration, text) ||
  RESOURCES_AND_TEMPLATES.has(configuration.findResource(withoutInstance(text))?.element.name ?? '');

/**
 * The ids of the selected resources. A single unknown id is left to the command, whose answer follows crmsh or Pacemaker.
 * @throws CibError `ENXIO` if any other word selects nothing
 */
export async function selected(
  session: Session,
  words: readonly string[],
  scope: Scope = 'named',
  known?: Configuration,
): Promise<string[]> {
  if (words.length === 0) return [];
  const configuration = known ?? (await configurationFor(session, words));
  const unconfigured = words.filter((text) => !namesResources(configuration, text));
  if (words.length > 1 && unconfigured.length > 0) {
    // The parts of a bundle and removed resources exist only in the unpacked cluster.
    const { currentState, lookup } = await import('../../lib/waiting/waiting.js');
    const { cluster } = await currentState(await session.cib(), session.now());
    const unknown = unconfigured.find((id) => !lookup(cluster, id, 'basename'));
    if (unknown !== undefined) throw resourceNotFound(unknown);
  }
  return selectResources(configuration, words, scope);
}

/** As `selected`, for a command that sets a meta-attribute, which members inherit. */
export async function selectedForMeta(session: Session, words: readonly string[], name: string): Promise<string[]> {
  const configuration = await configurationFor(session, words);
  return metaTargets(configuration, await selected(session, words, 'named', configuration), name);
}

/**
 * For a command that works on one resource.
 * @throws CibError if the word selects several, or none
 */
export const selectedOne = async (session: Session, text: string): Promise<string> =>
  onlyResource(await configurationFor(session, [text]), text);

/** After a resource, the last word is the node if a node has that name, or if no resource has it. */
export function splitNode(configuration: Configuration, words: readonly string[]): { words: string[]; node?: string } {
  const node = words.at(-1) ?? '';
  const element =
    words.length > 1 && !configuration.isNode(node) ? configuration.findResource(node)?.element : undefined;
  const guest = element && resourceView(element).guestNode;
  if (guest)
    throw new CibError('ENXIO', `${node} is not a node: it runs the guest node ${guest}; to select it, name it first`);
  const isNode = words.length > 1 && (configuration.isNode(node) || !namesResources(configuration, node));
  return isNode ? { words: words.slice(0, -1), node } : { words: [...words] };
}

/**
 * Resolves the words of `selectionAndNode`.
 * @throws CibError as `selected` does
 */
export async function selectedOn(
  session: Session,
  given: readonly string[],
  scope?: Scope,
): Promise<{ ids: string[]; node: string | undefined }> {
  if (given.length === 0) return { ids: [], node: undefined };
  const configuration = await configurationFor(session, given);
  const { words, node } = splitNode(configuration, given);
  return { ids: await selected(session, words, scope, configuration), node };
}
