import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { Refused } from '../cli/errors.js';
import { findResources } from '../resource/find.js';

/**
 * @param instead the command to suggest
 * @throws Refused if one of the resources is not a fence device
 */
export function refuseResources(cib: Element, ids: readonly string[], instead?: string): void {
  if (findResources(cib, ids).every(isFenceDevice)) return;
  const hint = instead === undefined ? '' : ` Please use '${instead}' instead.`;
  throw new Refused(`This command does not accept resources.${hint}`);
}

/** Also true for the template of a fence device. */
export const isFenceDevice = (element: Element | undefined): boolean =>
  element !== undefined && resourceView(element).isFenceDevice;
