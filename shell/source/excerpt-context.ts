/** `configure edit` may show only some objects. A file beside its temporary file tells `crm lsp` of the others. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { maskedCopy } from '../../cib/options/secrets.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { readIfReadable } from '../../lib/os/fs/read.js';

export interface ExcerptContext {
  /** The whole configuration, with the staged edits. */
  readonly cib: Element;
  /** The objects that the text covers, by `objectKey`. */
  readonly shown: readonly string[];
}

const CONTEXT_FILE = '.edit-context.json';

const pathBeside = (file: string): string => join(dirname(file), CONTEXT_FILE);

export const isExcerptDirectory = (directory: string): boolean => existsSync(join(directory, CONTEXT_FILE));

export function writeExcerptContext(file: string, { cib, shown }: ExcerptContext, secret: RegExp | undefined): void {
  writeFileSync(pathBeside(file), JSON.stringify({ cib: serialize(maskedCopy(cib, secret)), shown }), { mode: 0o600 });
}

/** @returns undefined for any other file */
export function readExcerptContext(file: string): ExcerptContext | undefined {
  const text = readIfReadable(pathBeside(file));
  if (text === undefined) return undefined;
  const { cib, shown } = JSON.parse(text) as { cib: string; shown: string[] };
  return { cib: parseXml(cib), shown };
}
