import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { warnOfKind } from '../cli/older.js';
import { findResources } from '../resource/find.js';

/**
 * Stonith commands accept other resources, as in pcs 0.11.
 * @param instead the command to suggest
 */
export function warnOfResources({ reports }: PcsContext, cib: Element, ids: readonly string[], instead: string): void {
  if (!findResources(cib, ids).every(isFenceDevice)) warnOfKind(reports, 'resources', instead);
}

/** Also true for the template of a fence device. */
export const isFenceDevice = (element: Element | undefined): boolean =>
  element !== undefined && resourceView(element).isFenceDevice;
