/** Finds what the exports omit as a whole, so that no exported tag or constraint refers to it. */

import { RESOURCES } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';
import { isFenceDevice } from '../stonith/find.js';
import type { Finder } from './elements.js';

/** Templates have no export. Neither has a bundle of rkt containers or of a fence device. */
export function isExportedResource(element: Element | undefined): boolean {
  if (element?.name !== 'bundle') return RESOURCES.has(element?.name ?? '');
  return !element.child('rkt') && !element.elements('primitive').some(isFenceDevice);
}

/** Whether a constraint on this resource, template or tag would find it missing. */
export function isOmitted(element: Element, find: Finder): boolean {
  if (element.name !== 'tag') return ['template', 'bundle'].includes(element.name) && !isExportedResource(element);
  return !element.elements('obj_ref').some(({ id = '' }) => isExportedResource(find(id)));
}
