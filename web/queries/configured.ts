import { maskedValue } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import { agentName, agentText } from '../../cib/view/agent.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/editing/crm-conf.js';

/** The parts of a resource's configuration that the form can edit. */
export interface Configured {
  readonly agent?: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
}

/** @throws CibError `ENXIO` if there is no such resource, or the user may not see it */
export async function configured(client: CibClient, id: string): Promise<Configured> {
  const { output } = await client.call({ operation: 'query', section: 'resources' });
  const found = [...(output?.walk() ?? [])].find((element) => element.id === id);
  if (!found) throw new CibError('ENXIO', `resource ${id} not found`);
  const definition = output?.child('template', found.get('template') ?? id) ?? found;
  const standard = definition.get('class');
  return {
    ...(standard !== undefined && {
      agent: agentText(agentName(standard, definition.get('provider'), definition.get('type') ?? '')),
    }),
    parameters: pairsIn(found, 'instance_attributes', configuredSecrets()),
    meta: pairsIn(found, 'meta_attributes', configuredSecrets()),
  };
}

/** Reads only the first set, which is the one that commands change. */
const pairsIn = (element: Element, block: string, secret: RegExp): Record<string, string> =>
  Object.fromEntries(
    element
      .child(block)
      ?.elements('nvpair')
      .map((pair) => {
        const name = pair.get('name') ?? '';
        return [name, maskedValue(name, pair.get('value') ?? '', secret)];
      }) ?? [],
  );
