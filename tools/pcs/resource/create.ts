import { isTrue } from '../../../cib/options/boolean.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { type Agent, isStonith, readAgent } from '../agents/agent.js';
import { namedAgent } from '../agents/name.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { warnOfKind } from '../cli/older.js';
import { prepareWait } from '../cli/wait.js';
import { searchProblem } from '../editing/elements.js';
import { freeId, newSet } from '../editing/nvset.js';
import { checkIdFully } from '../validation/ids.js';
import { withSchema } from '../validation/schema.js';
import { type Creation, OCF_CLONE_OPTIONS, parseCreation } from './create-words.js';
import { checkGroupPlace, checkMembers, groupFor, moveIntoGroup } from './group.js';
import { warnUnchecked } from './meta.js';
import {
  checkedPrimitive,
  type NewPrimitive,
  primitiveElement,
  setDisabled,
  startsDisabled,
  withUnfencing,
} from './primitive.js';
import { checkRemote } from './remote.js';

/** `pcs resource create` */
export async function create([id, type, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined || type === undefined) throw new CommandLineError();
  const creation = parseCreation(words, context);
  const { reports } = context;
  const wait = prepareWait(context);
  const name = await namedAgent(context, type).catch((error: unknown) => {
    if (error instanceof Refused) reports.error(error.message);
    reports.check();
    throw error;
  });
  if (isStonith(name)) warnOfKind(reports, 'stonith resources', 'pcs stonith create');
  const agent = await readAgent(context, name);
  if (agent.problem !== undefined) reports.forceableError(agent.problem);
  reports.check();
  if (creation.clone) checkCloneable(context, agent, creation.clone.meta);
  wait.check();
  const workspace = await openWithRequiredSchema(context, creation);
  const { cib } = workspace;
  await checkRemote(context, cib, id, agent, creation);
  if (creation.clone) checkCloneId(context, cib, creation.clone);
  if (creation.group) checkGroupPlace(reports, cib, creation.group);
  const primitive = await checkedPrimitive(context, cib, {
    id,
    agent,
    ...creation,
    meta: withUnfencing(agent, creation.meta),
  });
  await context.commitEdit(workspace, (editor) => {
    const element = primitiveElement(editor, primitive);
    const resources = editor.section('resources');
    const disabled = context.has('disabled');
    if (creation.clone) {
      const clone = resources.append(cloneOf(editor, element, creation.clone));
      if (disabled) setDisabled(editor, clone, true);
      return [id];
    }
    if (disabled) setDisabled(editor, element, true);
    if (creation.group) {
      const group = groupFor(editor, creation.group);
      checkMembers(reports, group, [element], creation.group);
      reports.check();
      moveIntoGroup(group, [element], creation.group);
    } else if (creation.bundle !== undefined) putIntoBundle(context, resources, creation.bundle, element);
    else resources.append(element);
    return [id];
  });
  const isStopped =
    startsDisabled(context, creation.meta) || (creation.clone && isCloneDisabled(context, creation.clone.meta));
  await wait.done([id], !isStopped);
}

async function openWithRequiredSchema(context: PcsContext, { operations }: Creation) {
  const workspace = await context.workspace();
  const demotes = operations.some((operation) => operation.get('on-fail') === 'demote');
  return demotes ? withSchema(workspace, '3.4', context.reports) : workspace;
}

const isCloneDisabled = (context: PcsContext, meta: ReadonlyMap<string, string>): boolean =>
  startsDisabled(context, meta) ||
  ['clone-max', 'clone-node-max'].some((name) => !/^0*[1-9]/.test(meta.get(name) ?? '1'));

/**
 * Errors for clone options that the agent does not support.
 * @param place a suffix that names the resource
 */
export function cloneProblems(
  agent: Pick<Agent, 'name' | 'fullName' | 'version' | 'actions'>,
  meta: ReadonlyMap<string, string>,
  place = '',
): string[] {
  const wanted = OCF_CLONE_OPTIONS.filter((name) => isTrue(meta.get(name)));
  const problem = (name: string) =>
    `Clone option '${name}' is not compatible with '${agent.fullName}' resource agent${place}`;
  if (agent.name.standard !== 'ocf') return wanted.map(problem);
  const canPromote = ['promote', 'demote'].every((name) => agent.actions.some((action) => action.name === name));
  return agent.version === '1.1' && !canPromote && wanted.includes('promotable') ? [problem('promotable')] : [];
}

function checkCloneable({ reports }: PcsContext, agent: Agent, meta: ReadonlyMap<string, string>): void {
  for (const problem of cloneProblems(agent, meta)) {
    if (agent.name.standard === 'ocf') reports.forceableError(problem);
    else reports.error(problem);
  }
  reports.check();
}

function checkCloneId({ reports }: PcsContext, cib: Element, { id, meta }: NonNullable<Creation['clone']>): void {
  if (id !== undefined) checkIdFully(reports, cib, id);
  warnUnchecked(reports, meta, 'clone');
  reports.check();
}

function cloneOf(editor: ConfigurationEditor, element: Element, { id, meta }: NonNullable<Creation['clone']>): Element {
  const clone = new Element('clone', { id: id ?? freeId(editor, `${element.id}-clone`) }, [element]);
  newSet(editor, clone, 'meta_attributes', meta);
  return clone;
}

function putIntoBundle({ reports }: PcsContext, resources: Element, id: string, element: Element): void {
  const bundle = resources.child('bundle', id);
  const cib = resources.parent?.parent as Element;
  if (!bundle) throw new Refused(searchProblem(cib, id, resources, 'bundle'));
  const network = bundle.child('network');
  if (!network?.get('control-port') && !network?.get('ip-range-start'))
    reports.forceableError(inaccessibleInBundle(id, element));
  reports.check();
  const memberId = bundle.child('primitive')?.id;
  if (memberId !== undefined) {
    throw new Refused(
      `bundle '${id}' already contains resource '${memberId}', a bundle may contain at most one resource`,
    );
  }
  bundle.append(element);
}

export const inaccessibleInBundle = (bundle: string, { id }: Pick<NewPrimitive, 'id'> | Element): string =>
  `Resource '${id}' will not be accessible by the cluster inside bundle '${bundle}', at least one of bundle options 'control-port' or 'ip-range-start' has to be specified`;
