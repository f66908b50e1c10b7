/** Edits of a workspace by XPath. The XPath engine must be loaded. */

import { deleteWithDependants } from '../../../cib/references/dependants.js';
import { plainTree } from '../../../cib/references/tree.js';
import { CibError } from '../../../cib/result/error.js';
import { detach, type Element, type Node, positionOf } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { type Diagnosis, firstMismatch, syntaxFault } from '../../../cib/xpath/diagnose.js';
import { type AttributeMatch, select, selectElements } from '../../../cib/xpath/select.js';
import { changedObjects } from '../objects/changes.js';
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

function stage(workspace: Workspace, change: (cib: Element) => void): void {
  workspace.edit((editor) => {
    change(editor.cib);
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
