import { clusterOptions, configuredPrimitives, mayBe, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { pairs } from '../cli/words.js';
import { findElement } from '../editing/elements.js';
import { setValues } from '../editing/nvset.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { byCharacters, sortedPairs } from '../output/text.js';
import { isInteger } from '../validation/values.js';
import { warnOfFenceDevices } from './find.js';

const STRATEGIES = ['balanced', 'minimal', 'utilization'];

/** Warn if the placement strategy ignores utilization. */
export function warnIfUnused({ reports }: PcsContext, cib: Element): void {
  if (mayBe(clusterOptions(cib).get('placement-strategy'), (value = '') => STRATEGIES.includes(value))) return;
  reports.warning(
    "Utilization attributes configuration has no effect until cluster property option 'placement-strategy' is set to one of the values: 'balanced', 'minimal', 'utilization'",
  );
}

/** @throws Refused if a value is not an integer */
export function checkUtilization(values: ReadonlyMap<string, string>): void {
  for (const [name, value] of sortedPairs(values)) {
    if (value !== '' && !isInteger(value)) {
      throw new Refused(`Value of utilization attribute must be integer: '${name}=${value}'`);
    }
  }
}

/** `<id>: cpu=1 memory=2` */
const utilizationLine = (id: string, owner: Element): string =>
  ` ${id}: ${sortedPairs(settingsOf(owner, 'utilization').values())
    .map((pair) => pair.join('='))
    .join(' ')}`;

export const utilization: PcsCommand = {
  syntax: '[<resource id> [<name>=<value>...]]',
  help: 'Show or set the utilization of resources, such as memory or CPUs. An empty value removes an attribute.',
  options: ['f'],
  async run([id, ...words], context) {
    const workspace = await context.workspace();
    const { cib } = workspace;
    if (id !== undefined) warnOfFenceDevices(context, cib, [id]);
    warnIfUnused(context, cib);
    const primitives = configuredPrimitives(cib).map(({ element }) => element);
    const one = primitives.find((primitive) => primitive.id === id);
    if (id === undefined) {
      const used = primitives.filter((primitive) => settingsOf(primitive, 'utilization').values().size > 0);
      const sorted = used.sort((a, b) => byCharacters(a.id ?? '', b.id ?? ''));
      return { text: () => ['Resource Utilization:', ...sorted.map((each) => utilizationLine(each.id ?? '', each))] };
    }
    if (!one) throw new Refused(`Unable to find a resource: ${id}`);
    if (words.length === 0) return { text: () => ['Resource Utilization:', utilizationLine(id, one)] };
    const values = pairs(words);
    checkUtilization(values);
    await context.commitEdit(workspace, (editor) => {
      setValues(editor, findElement(editor.cib, id) as Element, 'utilization', values);
      return [id];
    });
    await warnOfOverrides(context, [workspace.findResource(id)], 'utilization', values);
    return undefined;
  },
};
