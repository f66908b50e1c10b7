import { fromSystemError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import { readText } from '../os/fs/text.js';
import type { Context } from './context.js';

/**
 * Read a possibly compressed XML file; `-` is standard input.
 * @throws CibError `bad_xml`, `compression`, or a file system error
 */
export async function readXml(file: string, context: Context): Promise<Element> {
  return parseDocument(file === '-' ? await context.stdin() : await read(file));
}

async function read(file: string): Promise<string> {
  try {
    return await readText(file);
  } catch (error) {
    throw fromSystemError(error, `Could not read ${file}`);
  }
}
