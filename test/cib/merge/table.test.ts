import t from 'tap';
import { ELEMENT_RULES } from '../../../cib/merge/table.js';
import { CIB } from '../../../cib/schema/grammar/cib.js';
import type { Pattern } from '../../../cib/schema/grammar/pattern.js';

/** The elements of all schema versions that the merge reaches: it does not look inside whole units. */
function reachable(pattern: Pattern, found = new Set<string>(), seen = new Set<unknown>()): Set<string> {
  if (seen.has(pattern)) return found;
  seen.add(pattern);
  const visit = (patterns: readonly Pattern[]) => patterns.map((each) => reachable(each, found, seen));
  if (pattern.kind === 'element' && pattern.name !== 'status') {
    found.add(pattern.name);
    if (ELEMENT_RULES[pattern.name]?.unit !== 'whole') visit(pattern.content);
  } else if (pattern.kind === 'use') visit([pattern.definition.pattern()]);
  else if ('of' in pattern) visit([pattern.of].flat());
  return found;
}

t.same(
  Object.keys(ELEMENT_RULES)
    .filter((name) => !name.includes('/'))
    .sort(),
  [...reachable(CIB)].sort(),
  'every element of the schema has a rule or is part of a whole unit',
);
