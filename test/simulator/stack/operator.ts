/** What operators do to a running cluster. */
import type { Request } from '../../../cib/operations/request.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { meta, pairs } from '../../harness/cib.js';
import { service, TICKET } from './configuration.js';
import type { Features } from './features.js';
import type { Settings } from './options.js';
import type { Site } from './site.js';

export function merge(section: string, xml: string): Request {
  return { operation: 'modify', section, input: parseXml(xml), options: { canCreate: true } };
}

export const standby = ({ id, name }: Member, isOn: boolean): Request =>
  merge(
    'nodes',
    `<node id="${id}" uname="${name}">${pairs('instance_attributes', `nodes-${id}`, { standby: `${isOn}` })}</node>`,
  );

export const clusterOption = (name: string, isOn: boolean): Request =>
  merge('crm_config', pairs('cluster_property_set', 'o', { [name]: `${isOn}` }));

export const ticket = (isGranted: boolean): Request =>
  merge('status', `<status><tickets><ticket_state id="${TICKET}" granted="${isGranted}"/></tickets></status>`);

export const move = (resource: string, { name }: Member): Request =>
  merge('constraints', `<rsc_location id="move-${resource}" rsc="${resource}" node="${name}" score="5000"/>`);

const changeResource = (id: string, inside: string): Request =>
  merge('resources', `<primitive id="${id}">${inside}</primitive>`);

export const metaAttributes = (id: string, values: Settings): Request =>
  changeResource(id, meta(`${id}-operator`, values));

export const targetRole = (id: string, role: string): Request => metaAttributes(id, { 'target-role': role });

/** The simulated agent needs a restart for a new `state`, and reloads any other parameter. */
export const parameter = (id: string, value: number, name = 'state'): Request => ({
  ...changeResource(id, pairs('instance_attributes', `${id}-parameters`, { [name]: value })),
  // The schema, which is not simulated, would refuse a primitive without an agent.
  options: { canCreate: false },
});

export const remove = (element: string, id: string): Request => ({
  operation: 'delete',
  xpath: `/cib/configuration//${element}[@id='${id}']`,
  options: { multiple: true },
});

/** Give `x` this name, or delete it. */
export const replaceExtra = (features: Features, id: 'x' | 'y' | undefined): Request => ({
  operation: 'transaction',
  requests: [
    ...['x', 'y'].filter((other) => other !== id).map((other) => remove('primitive', other)),
    ...(id ? [merge('resources', `<resources>${service(features, id)}</resources>`)] : []),
  ],
});

/** As `cibadmin --delete`; the node's controller has to write it again. */
export const eraseHistory = ({ id }: Member): Request => ({
  operation: 'delete',
  xpath: `/cib/status/node_state[@id='${id}']/lrm`,
});

/** Clear all fail counts, but no history. */
export function clearFailCounts({ dc }: Site): void {
  dc?.connect(dc.system, 'attributes')
    .then((connection) => attributesOver(connection).clearFailures({}))
    .catch(() => {});
}

/** The history records a probe that finds a resource active as its last failure, but a cleanup leaves that alone. */
const isFinding = (entry: Element): boolean =>
  entry.get('operation') === 'monitor' && entry.get('interval') === '0' && /^[08]$/.test(entry.get('rc-code') ?? '');

/** As `crm_resource --cleanup`. */
export async function cleanUp(site: Site): Promise<void> {
  const cib = (await site.query(site.dc)) ?? '';
  const entries = cib.match(/<lrm_rsc_op id="[^"]*_last_failure_0"[^>]*\/>/g)?.map((text) => parseXml(text)) ?? [];
  const failed = entries.filter((entry) => !isFinding(entry)).map(({ id = '' }) => id.replace('_last_failure_0', ''));
  if (failed.length === 0 && !cib.includes('fail-count-')) return;
  site.note('*** cleanup');
  clearFailCounts(site);
  for (const resource of new Set(failed)) refresh(site, resource, undefined, true);
}

/**
 * Erases a resource's history, on one node or on all.
 * @param keepsNodeOnline as `crm_resource` does, erase only the failures of a working connection or guest
 */
export function refresh(site: Site, resource: string, only?: Member, keepsNodeOnline = false): void {
  const served = site.guests.find(({ container }) => container === resource)?.host ?? site.remotes.get(resource);
  for (const { node, controller, processes } of site.machines.values()) {
    const failureOnly = keepsNodeOnline && served?.isConnectedTo(node.name) === true;
    if (only && node !== only) continue;
    const remotes = [...site.remotes.values()].filter(({ host }) => host === node.name).map(({ name }) => name);
    for (const remote of [undefined, ...remotes])
      processes
        .get('controller')
        ?.after(0, () => void controller?.request({ kind: 'forget', resource, remote, failureOnly }).catch(() => {}));
  }
}
