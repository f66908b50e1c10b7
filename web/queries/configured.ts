import { maskedValue } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import { agentText } from '../../cib/view/agent.js';
import { resourceView, type SetKind, sectionIn, settingsOf } from '../../cib/view/view.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';

/** The parts of a resource's configuration that the form can edit. */
export interface Configured {
  readonly agent?: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
}

/** @throws CibError `ENXIO` if there is no such resource, or the user may not see it */
export async function configured(client: CibClient, id: string): Promise<Configured> {
  const { output } = await client.call({ operation: 'query', section: 'configuration' });
  const found = [...((output && sectionIn(output, 'resources')?.walk()) ?? [])].find((element) => element.id === id);
  if (!found) throw new CibError('ENXIO', `resource ${id} not found`);
  const { agent } = resourceView(found);
  const masked = (kind: SetKind): Record<string, string> => {
    const values = [...settingsOf(found, kind).values()];
    return Object.fromEntries(values.map(([name, value]) => [name, maskedValue(name, value, configuredSecrets())]));
  };
  return {
    ...(agent && { agent: agentText(agent) }),
    parameters: masked('instance_attributes'),
    meta: masked('meta_attributes'),
  };
}
