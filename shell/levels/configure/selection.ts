import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { glob } from '../../../lib/editing/glob.js';
import { NODE, OBJECT_KINDS, TAG } from '../../../lib/editing/kinds.js';
import { type ConfiguredObject, noSuchObject } from '../../../lib/editing/objects.js';
import { resourcesOf } from '../../../lib/editing/workspace/constraints.js';
import type { Workspace } from '../../../lib/editing/workspace/workspace.js';
import { many, word } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';

/** Selects the objects that a command works on. */
export const SELECTOR: Expectation = {
  title: '<id>|type:<kind>|tag:<tag>|related:<id>|changed',
  complete: (sources, partial) => {
    if (partial.startsWith('type:')) return OBJECT_KINDS.map(({ name }) => ({ text: `type:${name}` }));
    if (partial.startsWith('tag:')) return sources.ids('tag').map((id) => ({ text: `tag:${id}` }));
    if (partial.startsWith('related:')) return sources.resources().map((id) => ({ text: `related:${id}` }));
    const prefixes = ['type:', 'tag:', 'related:'].map((text) => ({ text, open: true }));
    return [{ text: 'changed' }, { text: 'xml' }, ...prefixes, ...sources.ids().map((text) => ({ text }))];
  },
};

export const SELECTORS = many(word(SELECTOR));

/**
 * The objects that match any selector, or all objects if there is none. `and` intersects two selectors.
 * @throws CibError `ENXIO` if an id or pattern matches nothing
 */
export const select = (workspace: Workspace, selectors: readonly string[]): readonly ConfiguredObject[] =>
  selectBy(workspace, selectors, isAgent);

/**
 * As `select`, for commands that show what they select: there `related:` also takes a part of an
 * agent's name, which elsewhere could select resources by accident.
 */
export const selectShown = (workspace: Workspace, selectors: readonly string[]): readonly ConfiguredObject[] =>
  selectBy(workspace, selectors, (element, name) => (workspace.find(name) ? isAgent : isLikeAgent)(element, name));

/** As `select`, but an id or pattern may match nothing. */
export const selectExisting = (workspace: Workspace, selectors: readonly string[]): readonly ConfiguredObject[] =>
  selectBy(workspace, selectors, isAgent, false);

type AgentTest = (resource: Element, name: string) => boolean;

function selectBy(
  workspace: Workspace,
  selectors: readonly string[],
  hasAgent: AgentTest,
  mustExist = true,
): readonly ConfiguredObject[] {
  if (selectors.length === 0) return workspace.objects;
  let found = new Set<ConfiguredObject>();
  let both: Set<ConfiguredObject> | undefined;
  for (const selector of selectors) {
    if (selector === 'or') continue;
    if (selector === 'and') {
      both = found;
      found = new Set();
      continue;
    }
    for (const object of matches(workspace, selector, hasAgent, mustExist)) found.add(object);
    if (!both) continue;
    found = new Set([...found].filter((object) => both?.has(object)));
    both = undefined;
  }
  return [...found];
}

function matches(
  workspace: Workspace,
  selector: string,
  hasAgent: AgentTest,
  mustExist: boolean,
): readonly ConfiguredObject[] {
  const { objects } = workspace;
  const [prefix, ...rest] = selector.split(':');
  const name = rest.join(':');
  if (selector === 'changed') return objects.filter(({ id }) => workspace.changed.has(id));
  if (rest.length > 0) {
    switch (prefix) {
      case 'type':
        return objects.filter(({ kind }) => kind.name === name);
      case 'tag':
        return taggedBy(workspace, name);
      case 'related':
        return [
          ...byPattern(workspace, name),
          ...relatedTo(objects, name),
          ...objects.filter(({ element }) => hasAgent(element, name)),
        ];
    }
  }
  if (selector.startsWith('>')) {
    throw new CibError('EINVAL', 'cannot redirect output with >: use `save FILE`, or at the prompt `| cat > FILE`');
  }
  const found = byPattern(workspace, selector);
  if (mustExist && found.length === 0) throw noSuchObject(selector);
  return found;
}

function byPattern(workspace: Workspace, pattern: string): ConfiguredObject[] {
  if (!/[*?[]/.test(pattern)) return workspace.named(pattern);
  const wanted = glob(pattern);
  return workspace.objects.filter(
    ({ kind, id, element }) => wanted.test(id) || (kind === NODE && wanted.test(element.get('uname') ?? '')),
  );
}

function taggedBy(workspace: Workspace, tag: string): ConfiguredObject[] {
  const tags = workspace.objects.filter(({ kind, id }) => kind === TAG && id === tag);
  const ids = tags.flatMap(({ element }) =>
    [...element.elements('obj_ref')].map((reference) => reference.get('id') ?? ''),
  );
  return ids.flatMap((id) => workspace.findResource(id) ?? []);
}

/** Constraints on a resource, tags and containers that hold it. */
function relatedTo(objects: readonly ConfiguredObject[], id: string): ConfiguredObject[] {
  return objects.filter(({ kind, element }) => {
    if (kind.section === 'constraints') return resourcesOf(element).includes(id);
    if (kind === TAG) return [...element.elements()].some((reference) => reference.get('id') === id);
    if (!['group', 'clone', 'master', 'bundle'].includes(element.name)) return false;
    return [...element.walk()].some(
      (inner) => inner !== element && inner.get('id') === id && kind.section === 'resources',
    );
  });
}

/** Whether a resource has the agent `type`, `class:type` or `class:provider:type`. */
function isAgent(resource: Element, name: string): boolean {
  const [standard, provider, type] = ['class', 'provider', 'type'].map((attribute) => resource.get(attribute));
  return type !== undefined && [type, `${standard}:${type}`, `${standard}:${provider}:${type}`].includes(name);
}

/** Whether a text is part of the name of a resource's agent, in any case. */
function isLikeAgent(resource: Element, text: string): boolean {
  if (!resource.has('class') || text === '') return false;
  const parts = ['class', 'provider', 'type'].flatMap((attribute) => resource.get(attribute) ?? []);
  return [parts.join(':'), `${parts[0]}:${parts.at(-1)}`].some((name) =>
    name.toLowerCase().includes(text.toLowerCase()),
  );
}
