import { CONTAINERS } from '../../../cib/document/elements.js';
import { isConstraint, resourcesOf } from '../../../cib/references/constraints.js';
import { namesOf } from '../../../cib/references/names.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type ConfiguredObject, noSuchObject, OBJECT_KINDS, TAG } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { many, word } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import { objectsOf } from '../selector.js';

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

export const SELECTORS = many(word({ ...SELECTOR, mayNameClone: true }));

/**
 * The objects that match any selector, or all objects if there is none. `and` intersects two selectors.
 * @throws CibError `ENXIO` if an id or pattern matches nothing
 */
export const select = (workspace: Workspace, selectors: readonly string[]): readonly ConfiguredObject[] =>
  selectBy(workspace, selectors, usesAgent);

/**
 * As `select`, but `related:` also matches a substring of an agent's name, and what `bearsOn` finds. Only for commands that display the
 * selection: other commands could change an accidental match unnoticed.
 */
export const selectShown = (workspace: Workspace, selectors: readonly string[]): readonly ConfiguredObject[] =>
  selectBy(workspace, selectors, (element, name) =>
    workspace.find(name)
      ? usesAgent(element, name) || bearsOn(workspace, element, name)
      : agentNameContains(element, name),
  );

/** Whether an object names a node, or is a constraint on a container of a resource. */
function bearsOn(workspace: Workspace, object: Element, name: string): boolean {
  if (workspace.isNode(name))
    return !CONTAINERS.has(object.name) && object.some((part) => namesOf(part, 'node').includes(name));
  const resource = workspace.findResource(name)?.element;
  if (!resource || !isConstraint(object)) return false;
  const { parent, top } = resourceView(resource);
  return resourcesOf(object).some((id) => id === parent?.id || id === top.id);
}

/** As `select`, but an id or pattern may match nothing. */
export const selectExisting = (workspace: Workspace, selectors: readonly string[]): readonly ConfiguredObject[] =>
  selectBy(workspace, selectors, usesAgent, false);

type AgentTest = (resource: Element, name: string) => boolean;

function selectBy(
  workspace: Workspace,
  selectors: readonly string[],
  hasAgent: AgentTest,
  mustExist = true,
): readonly ConfiguredObject[] {
  if (selectors.length === 0) return workspace.objects;
  checkOperands(selectors);
  let found = new Set<ConfiguredObject>();
  let leftOperand: Set<ConfiguredObject> | undefined;
  for (const selector of selectors) {
    if (selector === 'or') continue;
    if (selector === 'and') {
      leftOperand = found;
      found = new Set();
      continue;
    }
    for (const object of matches(workspace, selector, hasAgent, mustExist)) found.add(object);
    if (!leftOperand) continue;
    found = new Set([...found].filter((object) => leftOperand?.has(object)));
    leftOperand = undefined;
  }
  return [...found];
}

const isOperator = (selector: string | undefined): boolean => selector === 'and' || selector === 'or';

/** @throws CibError `EINVAL` if an operator lacks a selector on either side */
function checkOperands(selectors: readonly string[]): void {
  for (const [at, selector] of selectors.entries()) {
    const sides = [selectors[at - 1], selectors[at + 1]];
    if (isOperator(selector) && sides.some((side) => side === undefined || isOperator(side)))
      throw new CibError('EINVAL', `'${selector}' needs a selector on each side`);
  }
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
  if (rest.length > 0 && (prefix === 'type' || prefix === 'tag')) return objectsOf(workspace, selector);
  if (rest.length > 0 && prefix === 'related')
    return [
      ...objectsOf(workspace, name),
      ...relatedTo(objects, name),
      ...objects.filter(({ element }) => hasAgent(element, name)),
    ];
  if (selector.startsWith('>')) {
    throw new CibError('EINVAL', 'cannot redirect output with >: use `save FILE`, or at the prompt `| cat > FILE`');
  }
  const found = objectsOf(workspace, selector);
  if (mustExist && found.length === 0) throw noSuchObject(selector);
  return found;
}

/** The constraints, tags and containers that refer to or contain a resource. */
function relatedTo(objects: readonly ConfiguredObject[], id: string): ConfiguredObject[] {
  return objects.filter(({ kind, element }) => {
    if (kind.section === 'constraints') return resourcesOf(element).includes(id);
    if (kind === TAG) return element.elements().some((reference) => reference.get('id') === id);
    if (!['group', 'clone', 'master', 'bundle'].includes(element.name)) return false;
    return [...element.walk()].some(
      (inner) => inner !== element && inner.get('id') === id && kind.section === 'resources',
    );
  });
}

const AGENT_HOLDERS = ['primitive', 'template'];

/** The class, provider and type of a resource's agent, which a template may give. */
function agentParts(resource: Element): string[] {
  const { standard, provider, type } = (AGENT_HOLDERS.includes(resource.name) && resourceView(resource).agent) || {};
  return type === undefined ? [] : [standard, provider, type].flatMap((part) => part ?? []);
}

/** Whether a resource has the agent `type`, `class:type` or `class:provider:type`. */
function usesAgent(resource: Element, name: string): boolean {
  const parts = agentParts(resource);
  return parts.length > 0 && [parts.at(-1), `${parts[0]}:${parts.at(-1)}`, parts.join(':')].includes(name);
}

/** Whether a text is part of the name of a resource's agent, ignoring case. */
function agentNameContains(resource: Element, text: string): boolean {
  const parts = agentParts(resource);
  if (parts.length === 0 || text === '') return false;
  return [parts.join(':'), `${parts[0]}:${parts.at(-1)}`].some((name) =>
    name.toLowerCase().includes(text.toLowerCase()),
  );
}
