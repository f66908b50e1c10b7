import { type AgentName, agentParts, agentText } from '../../../cib/view/agent.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { enumerated } from '../output/messages.js';
import { agentTypes, standardsAndProviders } from './list.js';

/** The resource classes that are valid in a CIB. */
const STANDARDS = ['heartbeat', 'lsb', 'ocf', 'service', 'stonith', 'systemd'];

/** Parse `ocf:heartbeat:IPaddr2`, `systemd:nginx` or `systemd:getty@tty1:2`; undefined if invalid. */
export function parseAgent(text: string): AgentName | undefined {
  const [standard, ...rest] = agentParts(text);
  if (rest.length > 2 || rest.includes('')) return undefined;
  const [type, provider] = rest.reverse();
  if (standard === undefined || type === undefined || !STANDARDS.includes(standard)) return undefined;
  if ((standard === 'ocf') !== (provider !== undefined)) return undefined;
  return { standard, ...(provider === undefined ? {} : { provider }), type };
}

/**
 * Resolve a full agent name, or a type alone.
 * @throws Refused if no agent matches, or several do
 */
export async function namedAgent(context: PcsContext, text: string): Promise<AgentName> {
  if (!text.includes(':')) return findByType(context, text);
  const name = parseAgent(text);
  if (name) return name;
  throw new Refused(
    `Invalid resource agent name '${text}'. Use standard:provider:type when standard is 'ocf' or standard:type otherwise. List of standards and providers can be obtained by using commands 'pcs resource standards' and 'pcs resource providers'.`,
  );
}

async function findByType(context: PcsContext, text: string): Promise<AgentName> {
  const found: AgentName[] = [];
  for (const origin of await standardsAndProviders(context)) {
    for (const type of await agentTypes(context, origin)) {
      if (type.toLowerCase() === text.toLowerCase()) found.push({ ...origin, type });
    }
  }
  const [only, ...others] = found;
  if (!only) throw new Refused(`Unable to find agent '${text}', try specifying its full name`);
  if (others.length > 0) {
    const names = enumerated(found.map(agentText), 'or');
    throw new Refused(`Multiple agents match '${text}', please specify full name: ${names}`);
  }
  context.reports.info(`Assumed agent name '${agentText(only)}' (deduced from '${text}')`);
  return only;
}

/** The agent of a primitive, or of its template. */
export const agentNameOf = (primitive: Element): AgentName =>
  resourceView(primitive).agent ?? { standard: '', type: '' };
