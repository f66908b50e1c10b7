/** Resolves ids, tags and patterns for all commands that take several objects. */
import { RESOURCES, RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { CibError } from '../../cib/result/error.js';
import { resourceView, settingsOf } from '../../cib/view/view.js';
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

/** Undefined unless the word is a glob pattern. */
export const patternOf = (word: string): RegExp | undefined =>
  isSelector(word) && !/^(tag|type):/.test(word) && word.length <= MAX_PATTERN_LENGTH ? glob(word) : undefined;

/** The objects that an id or a selector names. */
export function objectsOf(configuration: Configuration, word: string): readonly ConfiguredObject[] {
  if (!isSelector(word)) return configuration.named(word);
  const name = word.slice(word.indexOf(':') + 1);
  if (word.startsWith('type:')) return configuration.objects.filter(({ kind }) => kind.name === name);
  if (word.startsWith('tag:')) {
    const tag = configuration.named(name).find(({ kind }) => kind === TAG);
    return tag ? membersOf(configuration, tag) : [];
  }
  const regex = patternOf(word);
  if (!regex) return [];
  return configuration.objects.filter(
    ({ kind, id, element }) => regex.test(id) || (kind === NODE && regex.test(element.get('uname') ?? '')),
  );
}

/** Replaces each selector by the ids that it matches in any of these. A word without a match stays. */
export const idsAcross = (configurations: readonly Configuration[], words: readonly string[]): string[] =>
  words.flatMap((word) => {
    const found = isSelector(word) ? configurations.flatMap((each) => objectsOf(each, word)) : [];
    return found.length > 0 ? [...new Set(found.map(({ id }) => id))] : word;
  });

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

/** Whether the words name this tag. A pattern that happens to match its id does not. */
const isNamedTag = (configuration: Configuration, words: readonly string[], { element }: ConfiguredObject): boolean =>
  words.some((word) => !patternOf(word) && objectsOf(configuration, word).some((each) => each.element === element));

/**
 * As `withMembers`, for what some words select. A tag is expanded only if they name it.
 * @param objects those that the words select
 */
export function withSelectedMembers(
  configuration: Configuration,
  words: readonly string[],
  isExpanded: (object: ConfiguredObject) => boolean = () => true,
  objects: readonly ConfiguredObject[] = words.flatMap((word) => objectsOf(configuration, word)),
): ConfiguredObject[] {
  const matched = objects.filter((object) => object.kind === TAG && !isNamedTag(configuration, words, object));
  const others = objects.filter((object) => !matched.includes(object));
  return [...withMembers(configuration, others, isExpanded), ...matched];
}

/** The resources and templates that an id, a tag or a selector names. */
export const resourcesOf = (configuration: Configuration, word: string): ConfiguredObject[] =>
  withSelectedMembers(configuration, [word], ({ kind }) => kind === TAG).filter(({ element }) =>
    RESOURCES_AND_TEMPLATES.has(element.name),
  );

export const primitivesOf = (configuration: Configuration, word: string): ConfiguredObject[] =>
  withSelectedMembers(configuration, [word]).filter(({ element }) => element.name === 'primitive');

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
  return [...ids].filter((id) => scope !== 'outermost' || !isInAny(configuration, id, ids));
}

function isInAny(configuration: Configuration, id: string, containers: ReadonlySet<string>): boolean {
  const element = configuration.findResource(id)?.element;
  const parent = element && resourceView(element).parent;
  return parent !== undefined && (containers.has(parent.id) || isInAny(configuration, parent.id, containers));
}

/**
 * The selected objects that need no meta-attribute of their own: the members of a selected container, and the templates
 * whose primitives are all selected. A value in one of them would override the next change of the container.
 */
export function coveredIn(configuration: Configuration, ids: readonly string[]): Set<string> {
  const all = new Set(ids);
  const isCovered = (id: string): boolean => {
    if (configuration.findResource(id)?.element.name !== 'template') return isInAny(configuration, id, all);
    const users = configuration.objects.filter(
      ({ element }) => element.name === 'primitive' && resourceView(element).template?.id === id,
    );
    return users.length > 0 && users.every((user) => all.has(user.id) || isInAny(configuration, user.id, all));
  };
  return new Set(ids.filter(isCovered));
}

/** Where to set a meta-attribute for all these resources. A member is left out unless it has a value of its own. */
export function metaTargets(configuration: Configuration, ids: readonly string[], name: string): string[] {
  const covered = coveredIn(configuration, ids);
  return ids.filter((id) => {
    const element = covered.has(id) && configuration.findResource(id)?.element;
    return !element || settingsOf(element, 'meta_attributes').usual(name) !== undefined;
  });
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
