import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { askTool } from '../system/tool.js';

/**
 * The entries in a section of crm_mon's XML.
 * @throws Refused if the status cannot be read
 */
export async function statusSection(context: PcsContext, name: 'nodes' | 'resources'): Promise<Element[]> {
  const { status, elements } = await askTool(context, 'crm_mon', ['--one-shot', '--inactive']);
  if (status !== 0 || elements.length === 0) throw new Refused('error running crm_mon, is pacemaker running?');
  return elements.find((element) => element.name === name)?.elements() ?? [];
}
