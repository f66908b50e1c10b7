import { canonicalValue } from '../../cib/merge/equivalence.js';
import { isIgnored } from '../../lib/editing/checks.js';
import { idOf } from '../../lib/editing/objects.js';
import { type Diagnostic, diagnosticAt } from './diagnostic.js';
import type { Entries } from './entries.js';
import { culpritSpan } from './places.js';

const code = 'option-repeated';

/**
 * Notes on the options that a later statement of the same file replaces. The configuration keeps no trace of them.
 * @param ignored the advice that the user has turned off
 */
export function restatedOptions(entries: Entries, ignored: readonly string[]): Diagnostic[] {
  const stated = new Map<string, { readonly value: string | undefined; readonly line: number }>();
  return entries.drafts.flatMap(({ kind, element, file, line }) => {
    const set = idOf(kind, element);
    if (kind.defaultId === undefined || isIgnored(ignored, code, set)) return [];
    return element.elements().flatMap((pair) => {
      const word = pair.get('name');
      const value = canonicalValue(pair, 'value');
      const key = JSON.stringify([file, set, word]);
      const earlier = stated.get(key);
      stated.set(key, { value, line });
      const entry =
        word && earlier && earlier.line !== line && earlier.value !== value && entries.at(file, earlier.line);
      if (!entry) return [];
      const message = `${word} has no effect here, because line ${line} gives it another value [${code}]`;
      return diagnosticAt(entry, culpritSpan(entry, { word }), { severity: 'note', code, message });
    });
  });
}
