/** Reports a misplaced or invalid `max-fail-ignore`, which would silently have no effect. */
import { isFailIgnoreLimit, MAX_FAIL_IGNORE } from '../../../cib/options/fail-ignore.js';
import { type ConfiguredObject, enclosingObject } from '../objects/configured.js';
import { type CheckFinding, findingOn } from './finding.js';

export function checkFailIgnore({ id, element }: ConfiguredObject): CheckFinding[] {
  const pairs = [...element.walk()].filter(
    (each) => each.name === 'nvpair' && each.get('name') === MAX_FAIL_IGNORE && enclosingObject(each)?.id === id,
  );
  return pairs.flatMap((pair) => {
    const set = pair.parent;
    const value = pair.get('value') ?? '';
    if (set?.name !== 'meta_attributes' || !['op', 'op_defaults'].includes(set.parent?.name ?? '')) {
      const hint = `write 'op monitor ... op_meta ${MAX_FAIL_IGNORE}=${value}'`;
      return {
        ...findingOn(
          id,
          'attribute-misplaced',
          `${MAX_FAIL_IGNORE} has an effect only as a meta attribute of an operation`,
        ),
        word: MAX_FAIL_IGNORE,
        hint,
      };
    }
    if (isFailIgnoreLimit(value)) return [];
    return {
      ...findingOn(id, 'value-invalid', `invalid value '${value}' for ${MAX_FAIL_IGNORE}`),
      word: value,
      after: [MAX_FAIL_IGNORE],
      hint: 'expected a count such as 2',
    };
  });
}
