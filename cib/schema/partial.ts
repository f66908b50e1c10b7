import { isStatus, type ReferenceIndex } from '../references/index.js';
import type { Element } from '../xml/element.js';
import { accept } from './accept.js';
import type { SchemaFinding } from './finding.js';
import type { Validator } from './validate.js';
import type { Version } from './versions.js';

/** A changed element in its new state. It is ignored if it is no longer in the tree. */
export interface EditedElement {
  readonly element: Element;
  /**
   * True if the element is new or has unreported changes below it. Otherwise its attributes changed, or children were
   * removed or reordered.
   */
  readonly deep?: boolean;
}

/**
 * Validates only the changes to a previously valid CIB. The index must already include them. A change of
 * `validate-with` is a deep change of the root.
 *
 * This equals full validation. The index covers the only global constraints: references and unique ids. Each section
 * (crm_config, resources …) is a list of independent members in any order, so unchanged members can be omitted. A
 * changed member is kept whole, because order and number matter inside it. The top three levels keep their attributes
 * and sections. The status may contain anything, but may occur only once.
 */
export function validatePartial(
  validator: Validator,
  references: ReferenceIndex | undefined,
  root: Element,
  changes: Iterable<EditedElement>,
): SchemaFinding[] {
  const part = partialDocument(root, changes);
  const structural = part ? validator.validateStructure(part) : [];
  if (structural.length > 0 || !references || references.sound) return structural;
  return [...references.duplicates(), ...references.unresolved()];
}

/**
 * Fast check: if true, `validatePartial` finds nothing. False is inconclusive.
 * @param version undefined if validation is disabled
 */
export function passesFastValidation(
  version: Version | undefined,
  references: ReferenceIndex | undefined,
  root: Element,
  changes: Iterable<EditedElement>,
): boolean {
  if (references && !references.sound) return false;
  const part = version === undefined ? undefined : partialDocument(root, changes);
  return part === undefined || accept(part, version as Version).valid;
}

/**
 * The smallest document that is structurally valid if and only if the changed CIB is; undefined if the schema
 * constrains none of the changes. The result is read-only: it shares elements with the original tree, and their
 * `parent` links still point into that tree.
 */
export function partialDocument(root: Element, changes: Iterable<EditedElement>): Element | undefined {
  const whole = new Set<Element>();
  const members = new Map<Element, Set<Element>>();
  let constrained = false;
  for (const { element, deep = false } of changes) {
    const [origin, top, section, member] = ancestry(element);
    if (origin !== root || (section && isStatus(section))) continue;
    constrained = true;
    if (member && section) members.set(section, (members.get(section) ?? new Set()).add(member));
    else if (deep && !top) return root;
    else if (deep) whole.add(element);
  }
  if (!constrained) return undefined;

  return mapChildren(root, (top) => {
    if (top.name === 'status') return top.cloneShallow();
    if (whole.has(top)) return top;
    return mapChildren(top, (section) => {
      if (whole.has(section)) return section;
      const copy = section.cloneShallow();
      copy.children.push(...(members.get(section) ?? []));
      return copy;
    });
  });
}

/** A copy with the same attributes, and each child element replaced. */
function mapChildren(element: Element, replace: (child: Element) => Element): Element {
  const copy = element.cloneShallow();
  for (const child of element.children) copy.children.push(child.kind === 'element' ? replace(child) : child);
  return copy;
}

/** From the root down to the element, itself included. */
function ancestry(element: Element): Element[] {
  const line: Element[] = [];
  for (let at: Element | null = element; at; at = at.parent) line.unshift(at);
  return line;
}
