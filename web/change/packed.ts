import { deflateSync, inflateSync } from 'node:zlib';
import { configurationOf } from '../../cib/merge/configuration.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';

/** A CIB without its status, as compressed text, which takes far less memory than a tree. */
export const packed = (cib: Element): string => deflateSync(serialize(configurationOf(cib))).toString('base64');

export function unpacked(text: string): Element {
  const cib = parseXml(inflateSync(Buffer.from(text, 'base64')).toString());
  cib.append(new Element('status'));
  return cib;
}
