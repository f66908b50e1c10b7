import type { SetKind } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { overridesIn } from '../../../lib/attributes/overrides.js';
import type { PcsContext } from '../cli/context.js';

/**
 * Warn about changed attributes that another definition overrides. An empty value stands for a removal.
 * @param owners the elements that hold the attributes, taken from the changed configuration
 */
export async function warnOfOverrides(
  context: PcsContext,
  owners: readonly ({ readonly element: Element | null | undefined } | undefined)[],
  kind: SetKind,
  values: Iterable<readonly [name: string, value: string]>,
): Promise<void> {
  const client = await context.cib();
  for (const owner of owners.flatMap((each) => each?.element ?? [])) {
    for (const [name, value] of values) {
      const setting = { owner, kind, name, value: value || undefined };
      for (const text of await overridesIn(client, setting)) context.reports.warning(text);
    }
  }
}
