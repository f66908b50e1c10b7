import { CIB } from './grammar/cib.js';
import type { Pattern } from './grammar/pattern.js';
import { exists } from './rng.js';
import type { Version } from './versions.js';

/** The attributes that a schema version allows on an element, anywhere. Undefined if it does not restrict them. */
export function allowedAttributes(version: Version, element: string): string[] | undefined {
  const names = new Set<string>();
  const seen = { inside: new Set<unknown>(), outside: new Set<unknown>() };
  let isKnown = false;
  let isOpen = false;
  const visit = (pattern: Pattern, isInside: boolean): void => {
    const visited = isInside ? seen.inside : seen.outside;
    if (pattern.kind === 'ranged') {
      if (exists(pattern.range, version)) visit(pattern.of, isInside);
    } else if (pattern.kind === 'attribute') {
      if (isInside) names.add(pattern.name);
    } else if (pattern.kind === 'element') {
      isKnown ||= pattern.name === element;
      for (const part of pattern.content) visit(part, pattern.name === element);
    } else if (pattern.kind === 'use') {
      if (visited.has(pattern.definition)) return;
      visited.add(pattern.definition);
      visit(pattern.definition.pattern(), isInside);
    } else if (pattern.kind === 'anything') isOpen ||= isInside;
    else for (const part of pattern.of) visit(part, isInside);
  };
  visit(CIB, false);
  return isKnown && !isOpen ? [...names] : undefined;
}
