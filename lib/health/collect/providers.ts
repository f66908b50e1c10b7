/** Finds the resources that may provide a prerequisite that is missing on a passive node. */
import { existsSync } from 'node:fs';
import { groupOf, isPrimitive, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { configuredId } from '../survey.js';

const ADDRESS = /^(?:IPaddr2?|IPv6addr)$/;
const ROUTING = /^(?:Route|IPsrcaddr)$/;
/** Agents and systemd units. */
const INTERFACE = /^iface-|^ipsec$|vpn|wg-quick|wireguard|openvswitch/i;
const PROVIDES_NOTHING = /^(?:SendArp|portblock|azure-lb|MailTo|Delay|ping|ethmonitor)$/;

/** Whether the absence of a predecessor can be why a resource fails its validation. */
export function mayProvide(
  { agent: { type: provider } }: Primitive,
  { agent: { type } }: Primitive,
  values: ReadonlyMap<string, string>,
): boolean {
  const isAddress = ADDRESS.test(provider);
  // Without `nic`, the agent looks for an interface on the address's network.
  if (ADDRESS.test(type)) return INTERFACE.test(provider) || (isAddress && !values.get('nic'));
  if (ROUTING.test(type)) return INTERFACE.test(provider) || isAddress || ROUTING.test(provider);
  // `nginx -t` binds the addresses in its configuration file.
  if (type === 'nginx' && isAddress) return existsSync(values.get('configfile') || '/etc/nginx/nginx.conf');
  return !isAddress && ![ROUTING, INTERFACE, PROVIDES_NOTHING].some((kind) => kind.test(provider));
}

/** A primitive's transitive dependencies through groups, colocations and orderings. */
export function predecessorsOf(primitive: Primitive): Primitive[] {
  const { orderings } = primitive.cluster;
  const found = new Set<Resource>([primitive]);
  for (const dependant of found) {
    const members = groupOf(dependant)?.children ?? [];
    const needed = members.slice(0, members.indexOf(dependant));
    for (let each: Resource | undefined = dependant; each; each = each.parent) {
      needed.push(...each.thisWithColocations.filter(({ score }) => score > 0).map(({ primary }) => primary));
      for (const { constraint, firstResource, thenResource, thenTask } of orderings)
        if (constraint && firstResource && thenResource === each && /start|promote/.test(thenTask))
          needed.push(firstResource);
    }
    for (const resource of needed) for (const part of within(resource)) found.add(part);
  }
  return [...found].filter(isPrimitive).filter((each) => configuredId(each) !== configuredId(primitive));
}
