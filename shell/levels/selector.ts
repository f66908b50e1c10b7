/** Resolves ids, tags and patterns for all commands that take several objects. */
import { RESOURCES, RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { CibError } from '../../cib/result/error.js';
import { resourceView } from '../../cib/view/view.js';
import { glob } from '../../lib/command/glob.js';
import { type ConfiguredObject, NODE, TAG } from '../../lib/editing/objects.js';
import type { Configuration } from '../../lib/editing/workspace.js';

const MAX_PATTERN_LENGTH = 1000;

export const SELECTOR_SYNTAX = /[*?[]|^(tag|type):/;

/** Whether a word is a glob pattern, `tag:TAG` or `type:KIND`, as opposed to an id. */
export const isSelector = (word: string): boolean => SELECTOR_SYNTAX.test(word);

const isTag = (configuration: Configuration, word: string): boolean => configuration.findResource(word)?.kind === TAG;

/** Whether a word stands for other resources. */
export const isSelection = (configuration: Configuration, word: string): boolean =>
  isSelector(word) || isTag(configuration, word);

/** The objects that an id or a selector names. */
export function objectsOf(configuration: Configuration, word: string): readonly ConfiguredObject[] {
  if (!isSelector(word)) return configuration.named(word);
  const name = word.slice(word.indexOf(':') + 1);
  if (word.startsWith('type:')) return configuration.objects.filter(({ kind }) => kind.name === name);
  if (word.startsWith('tag:')) {
    const tag = configuration.named(name).find(({ kind }) => kind === TAG);
    return tag ? membersOf(configuration, tag) : [];
  }
  if (word.length > MAX_PATTERN_LENGTH) return [];
  const regex = glob(word);
  return configuration.objects.filter(
    ({ kind, id, element }) => regex.test(id) || (kind === NODE && regex.test(element.get('uname') ?? '')),
  );
}

function membersOf(configuration: Configuration, { kind, element }: ConfiguredObject): ConfiguredObject[] {
  const members =
    kind === TAG ? element.elements('obj_ref') : RESOURCES.has(element.name) ? resourceView(element).members : [];
  return members.flatMap(({ id = '' }) => configuration.findResource(id) ?? []);
}

/** Each object, followed by its members at any depth. Tags may contain each other. */
export function withMembers(
  configuration: Configuration,
  objects: readonly ConfiguredObject[],
  isExpanded: (object: ConfiguredObject) => boolean = () => true,
): ConfiguredObject[] {
  const found = new Map<ConfiguredObject['element'], ConfiguredObject>();
  const visit = (object: ConfiguredObject): void => {
    if (found.has(object.element)) return;
    found.set(object.element, object);
    if (isExpanded(object)) membersOf(configuration, object).forEach(visit);
  };
  objects.forEach(visit);
  return [...found.values()];
}

/** The resources and templates that an id, a tag or a selector names. */
export const resourcesOf = (configuration: Configuration, word: string): ConfiguredObject[] =>
  withMembers(configuration, objectsOf(configuration, word), ({ kind }) => kind === TAG).filter(({ element }) =>
    RESOURCES_AND_TEMPLATES.has(element.name),
  );

export const primitivesOf = (configuration: Configuration, word: string): ConfiguredObject[] =>
  withMembers(configuration, objectsOf(configuration, word)).filter(({ element }) => element.name === 'primitive');

/**
 * How a command takes containers and templates:
 * - `named`: each resource as it is selected
 * - `templates`: also the templates of a tag or pattern
 * - `outermost`: without the resources whose container is selected too
 * - `primitives`: a container stands for its primitives
 */
export type Scope = 'named' | 'templates' | 'outermost' | 'primitives';

/** The ids of the resources that a word selects. */
function idsOf(configuration: Configuration, word: string, scope: Scope): string[] {
  const found = (scope === 'primitives' ? primitivesOf : resourcesOf)(configuration, word);
  return found.filter(({ element }) => scope === 'templates' || RESOURCES.has(element.name)).map(({ id }) => id);
}

/** Replaces each word by the ids of its resources. A word without any stays, for the command to resolve or reject. */
export const resourceIds = (configuration: Configuration, words: readonly string[], scope: Scope = 'named'): string[] =>
  words.flatMap((word) => {
    const ids = idsOf(configuration, word, scope);
    return ids.length > 0 ? ids : word;
  });

export const resourceNotFound = (word: string): CibError =>
  new CibError('ENXIO', `Resource not found: ${word}`, { object: word });

/**
 * As `resourceIds`, with each id once. Only plain ids stay unresolved.
 * @throws CibError `ENXIO` for a tag or pattern without resources
 */
export function selectResources(configuration: Configuration, words: readonly string[], scope: Scope): string[] {
  const ids = new Set(resourceIds(configuration, words, scope));
  const empty = words.find((word) => ids.has(word) && isSelection(configuration, word));
  if (empty !== undefined) {
    const tag = empty.replace(/^tag:/, '');
    throw isTag(configuration, tag)
      ? new CibError('ENXIO', `tag ${tag} has no resources`, { object: tag })
      : resourceNotFound(empty);
  }
  const isInSelected = (id: string): boolean => {
    const element = configuration.findResource(id)?.element;
    const parent = element && resourceView(element).parent;
    return parent !== undefined && (ids.has(parent.id) || isInSelected(parent.id));
  };
  return [...ids].filter((id) => scope !== 'outermost' || !isInSelected(id));
}

/** @throws CibError `EINVAL` if a tag or pattern selects several resources, and as `selectResources` does */
export function onlyResource(configuration: Configuration, word: string): string {
  const ids = selectResources(configuration, [word], 'named');
  if (ids.length === 1) return ids[0] as string;
  const kind = isTag(configuration, word.replace(/^tag:/, '')) ? 'tag' : 'pattern';
  throw new CibError(
    'EINVAL',
    `${word} is a ${kind}, but this command takes one resource: name one of ${ids.join(', ')}`,
  );
}
