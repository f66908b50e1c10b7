import { fromSystemError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import { readText } from '../os/fs/text.js';
import type { Context } from './context.js';

/**
 * Read an XML file as a tool is given it: `-` is standard input. It may be compressed.
 * @throws CibError `bad_xml`, `compression`; or for the file, the system's error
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
