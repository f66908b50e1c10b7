import { CibError } from '../../cib/result/error.js';
import { agentName, agentText } from '../../cib/view/agent.js';
import { isPlainSet } from '../../cib/view/precedence.js';
import { Element } from '../../cib/xml/element.js';
import { adviseOperations, completeIntervals, isPromotable, withUnit } from '../../lib/agents/advise.js';
import type { AgentMetadata } from '../../lib/agents/metadata.js';
import { readAgent } from '../../lib/agents/read.js';
import { REFERENCE } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace/workspace.js';
import type { Session } from '../session.js';

/** Add the defaults to a parsed object: time units, advised operations (if enabled) and a clone's meta-attributes. */
export async function completeObject(element: Element, session: Session, workspace: Workspace): Promise<void> {
  switch (element.name) {
    case 'primitive':
    case 'template':
      // The template supplies the other defaults.
      if (element.has('template')) return completeIntervals(element);
      addUnits(element);
      if (element.name === 'primitive') await addAdvisedOperations(element, session);
      return addIntervals(element, session);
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
  if (primitive.get('class') === 'stonith' && !preferences.isOn('core.has_fa_advised_op')) return;
  const metadata = await metadataOf(primitive, session);
  if (metadata) adviseOperations(primitive, metadata);
}

async function addIntervals(resource: Element, session: Session): Promise<void> {
  const ops = [...(resource.child('operations')?.elements('op') ?? [])];
  if (ops.some((op) => !op.has('interval'))) completeIntervals(resource, await metadataOf(resource, session));
}

/** The metadata of a primitive's agent. Reports an error if it is missing. */
async function metadataOf(primitive: Element, session: Session): Promise<AgentMetadata | undefined> {
  const agent = agentName(primitive.get('class') ?? '', primitive.get('provider'), primitive.get('type') ?? '');
  try {
    return await readAgent(agent, session.env);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    // At the prompt, the check of the statement or its commit reports this, with a suggestion.
    if (!session.prompter && !(await session.preferences()).isOn('core.ignore_missing_metadata')) {
      session.say('error', `${agentText(agent)}: got no meta-data, does this RA exist?`);
    }
    return undefined;
  }
}

async function addCloneDefaults(clone: Element, session: Session, workspace: Workspace): Promise<void> {
  const reference = clone.child(REFERENCE)?.get('id');
  const primitive = reference === undefined ? undefined : workspace.findResource(reference)?.element;
  // The clone is not in the CIB yet, so resolve its references against the workspace's CIB.
  const sets = clone.elements('meta_attributes').flatMap((set) => {
    const id = set.get('id-ref');
    return id === undefined
      ? set
      : [...workspace.cib.walk()].filter(
          (each) => each.name === set.name && (each.id === id || each.parent?.id === id),
        );
  });
  const given = sets.flatMap((set) => set.elements('nvpair').map((pair) => pair.get('name')));
  const missing = ['promotable', 'interleave'].filter((name) => !given.includes(name));
  if (primitive?.name !== 'primitive' || missing.length === 0) return;
  const metadata = primitive.has('template') ? undefined : await metadataOf(primitive, session);
  const wanted = metadata && isPromotable(metadata) ? missing : missing.filter((name) => name === 'interleave');
  if (wanted.length === 0) return;
  const set = clone.elements('meta_attributes').find(isPlainSet) ?? clone.append(new Element('meta_attributes'));
  for (const name of wanted) set.append(new Element('nvpair', { id: '', name, value: 'true' }));
}
