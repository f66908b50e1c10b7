import { maskedCopy } from '../../../cib/options/secrets.js';
import { resourceView } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { normalized, objectKey, objectsOf } from '../../../lib/editing/objects.js';
import { ConfigurationEditor, type Workspace } from '../../../lib/editing/workspace.js';
import { xmlLines } from '../../syntax/xml_text.js';
import { selectShown } from './selection.js';

/** Sections that every CIB has. */
const SECTIONS = ['crm_config', 'nodes', 'resources', 'constraints'];

/** The XML text of a CIB with only the selected objects and their containers. */
export const xmlOf = (workspace: Workspace, selectors: readonly string[]): string =>
  textOf(partOf(workspace, selectors));

export const textOf = (cib: Element): string => `<?xml version="1.0" ?>\n${xmlLines(cib).join('\n')}\n`;

/**
 * As `xmlOf`, but returns the tree.
 * @param secret matches the names of attributes to mask
 */
export function partOf(workspace: Workspace, selectors: readonly string[], secret?: RegExp): Element {
  const selectedKeys = new Set(selectShown(workspace, selectors).map(objectKey));
  const objects = objectsOf(normalized(workspace.cib));
  const chosen = objects.filter((object) => selectedKeys.has(objectKey(object)));
  const outermost = new Map(objects.map(({ element }) => [`${element.name} ${element.id}`, element]));
  const part = new ConfigurationEditor(workspace.cib.cloneShallow());
  part.cib.append(new Element('configuration'));
  for (const name of SECTIONS) part.section(name);
  const done = new Set<Element>();
  for (const { element, kind } of chosen) {
    const ancestor = resourceView(element).top.element;
    const top = ancestor === element ? element : (outermost.get(`${ancestor.name} ${ancestor.id}`) ?? ancestor);
    if (done.has(top)) continue;
    done.add(top);
    part.section(kind.section).append(maskedCopy(top, secret));
  }
  return part.cib;
}
