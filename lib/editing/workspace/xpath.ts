/** Edits of a workspace by XPath. The XPath engine must be loaded. */

import { MEMBERS } from '../../../cib/document/elements.js';
import { fieldsOf, HIDDEN, hasMask } from '../../../cib/options/secrets.js';
import { deleteWithDependants } from '../../../cib/references/dependants.js';
import { ownId } from '../../../cib/references/names.js';
import { plainTree } from '../../../cib/references/tree.js';
import { CibError } from '../../../cib/result/error.js';
import { detach, type Element, type Node, positionOf } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { type Diagnosis, firstMismatch, syntaxFault } from '../../../cib/xpath/diagnose.js';
import { type AttributeMatch, select, selectElements } from '../../../cib/xpath/select.js';
import { schemaFaults } from '../checks/values.js';
import { changedObjects } from '../objects/changes.js';
import { withIds } from '../objects/identity.js';
import type { ConfigurationEditor } from './configuration.js';
import type { Workspace } from './workspace.js';

export type XpathMatch = Node | AttributeMatch;

/** The element that a match is, or belongs to. */
export function elementOfMatch(match: XpathMatch): Element {
  if (match.kind === 'element') return match;
  return match.kind === 'attribute' ? match.element : (match.parent as Element);
}

/** @throws CibError that marks the position, if the expression is invalid or matches nothing */
export function matchesOf(cib: Element, expression: string): XpathMatch[] {
  const fail = (code: 'EINVAL' | 'ENXIO', prefix: string, { offset, problem }: Diagnosis): never => {
    throw new CibError(code, prefix + problem, { column: offset + 1 }, [`  ${expression}`, `  ${' '.repeat(offset)}^`]);
  };
  const matches = select(cib, expression).map((match) => (match.kind === 'document' ? cib : match));
  if (matches.length > 0) return matches;
  const fault = syntaxFault(expression);
  return fault ? fail('EINVAL', 'invalid XPath: ', fault) : fail('ENXIO', '', firstMismatch(cib, expression));
}

/** @throws CibError if a match is not inside the configuration section */
export function checkEditable(matches: readonly XpathMatch[]): void {
  const outside = matches.map(elementOfMatch).find((element) => !element.parent?.parent);
  if (outside)
    throw new CibError('EINVAL', `cannot edit ${pathOf(outside)}: expected a match below /cib/configuration`);
}

function stage(workspace: Workspace, change: (cib: Element, editor: ConfigurationEditor) => void): void {
  workspace.edit((editor) => {
    change(editor.cib, editor);
    const changes = changedObjects(workspace.cib, editor.cib);
    for (const { id, change } of changes) if (change === 'delete') editor.markRemoved(id);
    return changes.filter(({ change }) => change !== 'delete').map(({ id }) => id);
  });
}

export function setByXpath(workspace: Workspace, expression: string, attributes: ReadonlyMap<string, string>): void {
  stage(workspace, (cib) => {
    for (const element of selectElements(cib, expression)) {
      for (const [name, value] of attributes) element.set(name, value);
    }
  });
}

/**
 * Inserts a copy of an element into each match, with the ids that it lacks.
 * @throws CibError if the schema does not allow it there, or one of its ids is taken
 */
export function addByXpath(workspace: Workspace, expression: string, element: Element): void {
  if (fieldsOf(element, (name, value) => value === HIDDEN || hasMask(name, value)).length > 0)
    throw new CibError('EINVAL', `${HIDDEN} is the placeholder of a hidden value`);
  stage(workspace, (cib, editor) => {
    for (const parent of matchesOf(cib, expression)) {
      if (parent.kind !== 'element' || !parent.parent)
        throw new CibError('EINVAL', `cannot add to ${expression}: expected an element in /cib/configuration`);
      const taken = [...element.walk()].map(ownId).find((id) => id !== undefined && editor.ids.has(id));
      if (taken !== undefined)
        throw new CibError('EEXIST', `the id ${taken} is already used; leave it out to have one generated`);
      const known = new Set(schemaFaults(cib, parent).map(({ text }) => text));
      const copy = withIds(editor, element, parent.id ?? parent.parent.id ?? element.name);
      // A container's members come last.
      const member =
        MEMBERS.has(copy.name) || parent.name === 'resources'
          ? undefined
          : parent.elements().find(({ name }) => MEMBERS.has(name));
      parent.insert(copy, member ? positionOf(member) : parent.children.length);
      const [fault, ...others] = schemaFaults(cib, parent)
        .map(({ text }) => text)
        .filter((text) => !known.has(text));
      if (fault !== undefined) throw new CibError('EINVAL', fault, {}, others);
    }
  });
}

/** @returns the elements that were deleted because they depend on a match */
export function deleteByXpath(workspace: Workspace, expression: string): Element[] {
  let dependants: Element[] = [];
  stage(workspace, (cib) => {
    const elements = new Set<Element>();
    for (const match of matchesOf(cib, expression)) {
      if (match.kind === 'element') elements.add(match);
      else if (match.kind === 'attribute') match.element.unset(match.name);
      else detach(match);
    }
    const { removed } = deleteWithDependants(plainTree(cib), [...elements]);
    dependants = [...removed.values()].filter((element) => !elements.has(element));
  });
  return dependants;
}

/** The matching elements that are not inside another one. */
export function outermostMatches(cib: Element, expression: string): Element[] {
  const elements = new Set(selectElements(cib, expression));
  const isNested = ({ parent }: Element): boolean => parent !== null && (elements.has(parent) || isNested(parent));
  return [...elements].filter((element) => !isNested(element));
}

/** @param replacements the nodes that take the place of each of the outermost matches */
export function replaceByXpath(
  workspace: Workspace,
  expression: string,
  replacements: readonly (readonly Node[])[],
): void {
  stage(workspace, (cib) => {
    for (const [at, element] of outermostMatches(cib, expression).entries()) {
      for (const node of replacements[at] ?? []) element.parent?.insert(node.clone(), positionOf(element));
      element.remove();
    }
  });
}
