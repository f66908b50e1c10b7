import { bundleReader } from './bundle.js';
import { cloneReader } from './clone.js';
import { groupReader } from './group.js';
import type { KindReader } from './kind.js';
import { primitiveReader } from './primitive.js';

const READERS = { primitive: primitiveReader, group: groupReader, clone: cloneReader, bundle: bundleReader };

/** The reader for an element name; undefined if the element is not a resource. */
export function readerOf(name: string): KindReader | undefined {
  const key = name.toLowerCase();
  return Object.hasOwn(READERS, key) ? (READERS[key as keyof typeof READERS] as KindReader) : undefined;
}
