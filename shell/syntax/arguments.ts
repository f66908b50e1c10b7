import type { Element } from '../../cib/xml/element.js';
import type { Reader } from '../grammar/reader.js';
import type { ParseContext } from './kind.js';
import { readSets, type SetWords } from './nvset.js';
import { readOperations } from './operation.js';

export interface ArgumentOptions {
  /** The keyword that may be omitted for the first set. */
  readonly implicit?: string;
  /** Operations are accepted too. */
  readonly operations?: boolean;
  readonly until?: readonly string[];
}

/** Parse the end of most statements: attribute sets and operations, in any order. */
export function readArguments(
  reader: Reader,
  context: ParseContext,
  into: Element,
  words: SetWords,
  options: ArgumentOptions = {},
): void {
  const setOptions = options.until ? { until: options.until } : {};
  const names = [...Object.keys(words), ...(options.operations ? ['operations', 'op'] : [])];
  for (let first = true; ; first = false) {
    const known = reader.keyword(...names);
    if (known !== undefined) reader.back();
    if (known === 'operations' || known === 'op') readOperations(reader, context, into);
    else if (known === undefined && !first) return;
    const implicit = first && known === undefined && options.implicit ? { implicit: options.implicit } : {};
    readSets(reader, context, into, words, { ...setOptions, ...implicit });
  }
}
