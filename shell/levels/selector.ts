/** Resolves ids, tags and patterns for all commands that take several objects. */
import { RESOURCES, RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { resourceView } from '../../cib/view/view.js';
import { glob } from '../../lib/command/glob.js';
import { type ConfiguredObject, NODE, TAG } from '../../lib/editing/objects.js';
import type { Configuration } from '../../lib/editing/workspace.js';

const MAX_PATTERN_LENGTH = 1000;

/** Whether a word is a glob pattern, `tag:TAG` or `type:KIND`, as opposed to an id. */
export const isSelector = (word: string): boolean => /[*?[]|^(tag|type):/.test(word);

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

/** Replaces each word by the ids of its resources. A word without any stays, for the command to resolve or reject. */
export const resourceIds = (configuration: Configuration, words: readonly string[], resolve = resourcesOf): string[] =>
  words.flatMap((word) => {
    const found = resolve(configuration, word).filter(({ element }) => RESOURCES.has(element.name));
    return found.length > 0 ? found.map(({ id }) => id) : word;
  });
