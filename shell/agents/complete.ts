import { agentText } from '../../cib/view/agent.js';
import { isPlainSet, resourceView } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { adviseOperations, completeIntervals, isPromotable, withUnit } from '../../lib/agents/advise.js';
import type { AgentMetadata } from '../../lib/agents/metadata.js';
import { findAgent } from '../../lib/agents/read.js';
import { REFERENCE, resolveReferences } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Session } from '../session.js';

/** Add the defaults to a parsed object: time units, advised operations (if enabled) and a clone's meta-attributes. */
export async function completeObject(element: Element, session: Session, workspace: Workspace): Promise<void> {
  switch (element.name) {
    case 'primitive':
    case 'template':
      // The template supplies the other defaults.
      if (element.has('template')) return;
      addUnits(element);
      if (element.name === 'primitive') await addAdvisedOperations(element, session);
      return adviseIntervals(element, (resource) => metadataOf(resource, session));
    case 'clone':
      return addCloneDefaults(element, session, workspace);
  }
}

const TIMES = ['interval', 'timeout'];

function addUnits(resource: Element): void {
  for (const op of resource.child('operations')?.elements('op') ?? []) {
    for (const name of TIMES) {
      const value = op.get(name);
      if (value !== undefined) op.set(name, withUnit(value));
    }
  }
}

async function addAdvisedOperations(primitive: Element, session: Session): Promise<void> {
  const preferences = await session.preferences();
  if (!preferences.isOn('core.has_ra_advised_op')) return;
  if (resourceView(primitive).isFenceDevice && !preferences.isOn('core.has_fa_advised_op')) return;
  const metadata = await metadataOf(primitive, session);
  if (metadata) adviseOperations(primitive, metadata);
}

/**
 * Give each monitor without an interval the one that its agent advises.
 * @param replaced the configuration in which the resource may already have a default interval
 */
export async function adviseIntervals(
  resource: Element,
  metadata: (resource: Element) => Promise<AgentMetadata | undefined>,
  replaced?: Workspace,
): Promise<void> {
  const ops = resource.child('operations')?.elements('op') ?? [];
  if (ops.some((op) => !op.has('interval')))
    completeIntervals(resource, await metadata(resource), replaced?.findResource(resource.id ?? '')?.element);
}

/** The metadata of the agent of a resource, if this host has it. */
export async function findMetadata(
  resource: Element,
  { env }: Pick<Session, 'env'>,
): Promise<AgentMetadata | undefined> {
  const { agent } = resourceView(resource);
  return agent && findAgent(agent, env);
}

/** As `findMetadata`, but reports an error if it is missing. */
async function metadataOf(resource: Element, session: Session): Promise<AgentMetadata | undefined> {
  const { agent } = resourceView(resource);
  const metadata = await findMetadata(resource, session);
  // At the prompt, the check of the statement or its commit reports this, with a suggestion.
  if (agent && !metadata && !session.prompter && !(await session.preferences()).isOn('core.ignore_missing_metadata'))
    session.say('error', `${agentText(agent)}: got no meta-data, does this RA exist?`);
  return metadata;
}

async function addCloneDefaults(clone: Element, session: Session, workspace: Workspace): Promise<void> {
  const reference = clone.child(REFERENCE)?.get('id');
  const primitive = reference === undefined ? undefined : workspace.findResource(reference)?.element;
  resolveReferences(clone, (id) => workspace.findResource(id)?.element);
  const given = resourceView(clone, workspace.cib).local('meta_attributes').names();
  const missing = ['promotable', 'interleave'].filter((name) => !given.includes(name));
  if (primitive?.name !== 'primitive' || missing.length === 0) return;
  const metadata = await (primitive.has('template') ? findMetadata : metadataOf)(primitive, session);
  const wanted = metadata && isPromotable(metadata) ? missing : missing.filter((name) => name === 'interleave');
  if (wanted.length === 0) return;
  const set = clone.elements('meta_attributes').find(isPlainSet) ?? clone.append(new Element('meta_attributes'));
  for (const name of wanted) set.append(new Element('nvpair', { id: '', name, value: 'true' }));
}
