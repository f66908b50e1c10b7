import {
  type Change,
  definitionText,
  hasSameValue,
  overridesOf,
  SWITCH_DEFAULTS,
  settingsOf,
} from '../../cib/view/view.js';
import { xpathLiteral } from '../../cib/xpath/literal.js';
import type { CibClient } from '../clients/cib/client.js';
import { findReadable } from '../clients/cib/find.js';

/** Like `overridesOf`, but also reports transient node attributes, which override permanent ones. */
export const overridesIn = async (client: CibClient, change: Change): Promise<string[]> => [
  ...overridesOf(change),
  ...(await transientOverrides(client, change)),
];

async function transientOverrides(client: CibClient, change: Change): Promise<string[]> {
  const { owner, kind, name, value } = change;
  const isSwitch = SWITCH_DEFAULTS.has(name);
  if (owner.name !== 'node' || kind !== 'instance_attributes' || (value === undefined && !isSwitch)) return [];
  const state = `/cib/status/node_state[@id=${xpathLiteral(owner.id ?? '')}]`;
  const sets = await findReadable(client, `${state}/transient_attributes`);
  const node = owner.get('uname') ?? owner.id;
  const remedy = `\`crm_attribute -N ${node} -l reboot -n ${name} -D\` removes that`;
  return sets
    .flatMap((each) => settingsOf(each, kind).definitions(name))
    .filter((each) => !hasSameValue(change, each))
    .map((each) => `${name} of ${node} is overridden by the transient attribute ${definitionText(each)} (${remedy})`);
}
