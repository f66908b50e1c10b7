import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { withTemporaryDirectory } from '../../os/fs/temporary.js';

/** A CIB after an edit of its private temporary copy. */
export async function editedCopy(base: Element, edit: (file: string) => Promise<void>): Promise<Element> {
  return withTemporaryDirectory('preview-', async (directory) => {
    const file = join(directory, 'cib.xml');
    writeFileSync(file, serializePretty(base), { mode: 0o600 });
    await edit(file);
    return parseXml(readFileSync(file, 'utf8'));
  });
}
