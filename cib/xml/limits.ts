import { CibError } from '../result/error.js';

/** A tree can take 50 times the memory of its text, so a limit on bytes alone is not enough. */
const MAX_TAGS = 2_000_000;
const MAX_ATTRIBUTES = 8_000_000;
const MAX_ATTRIBUTES_PER_TAG = 10_000;

/**
 * Refuse a document that is too large to be parsed, at a small fraction of the cost of trying.
 * @throws CibError `EFBIG`
 */
export function checkXmlLimits(text: string): void {
  let tags = 0;
  let attributes = 0;
  let equals = text.indexOf('=');
  for (let start = text.indexOf('<'); start >= 0; ) {
    if (++tags > MAX_TAGS) throw exceeds(MAX_TAGS, 'XML tags');
    start = text.indexOf('<', start + 1);
    const end = start < 0 ? text.length : start;
    const first = equals;
    let tagAttributes = 0;
    for (; equals >= 0 && equals < end; equals = text.indexOf('=', equals + 1)) {
      if (++attributes > MAX_ATTRIBUTES) throw exceeds(MAX_ATTRIBUTES, 'XML attributes');
      tagAttributes++;
    }
    // Values and comments may contain `=` too.
    if (
      tagAttributes > MAX_ATTRIBUTES_PER_TAG &&
      countMatches(text.slice(first, end), /=\s*["']/g, MAX_ATTRIBUTES_PER_TAG) > MAX_ATTRIBUTES_PER_TAG
    ) {
      throw exceeds(MAX_ATTRIBUTES_PER_TAG, 'attributes in one XML tag');
    }
  }
}

/**
 * Counts no further than one above the limit.
 * @param pattern must be global
 */
export function countMatches(text: string, pattern: RegExp, limit: number): number {
  let count = 0;
  pattern.lastIndex = 0;
  while (count <= limit && pattern.test(text)) count++;
  return count;
}

export const exceeds = (limit: number, unit: string): CibError =>
  new CibError('EFBIG', `input exceeds the limit of ${limit} ${unit}`);
