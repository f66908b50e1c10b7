import { offValue } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { type Agent, isStonith } from '../agents/agent.js';
import { checkNewParameters } from '../agents/parameters.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { findElement } from '../editing/elements.js';
import { newSet, setValues } from '../editing/nvset.js';
import { alreadyExists, idProblems } from '../output/messages.js';
import { checkMeta } from './meta.js';
import { appendOperations, completeOperations, type Operation } from './operations.js';

/** A resource or fence device to create. */
export interface NewPrimitive {
  readonly id: string;
  readonly agent: Agent;
  readonly parameters: ReadonlyMap<string, string>;
  readonly meta: ReadonlyMap<string, string>;
  readonly operations: readonly Operation[];
}

/**
 * Validate a new primitive against the configuration and its agent's metadata.
 * @param byAgent also run validate-all
 * @returns the primitive with its default operations added
 * @throws Refused after reporting the errors
 */
export async function checkedPrimitive(
  context: PcsContext,
  cib: Element,
  primitive: NewPrimitive,
  byAgent = true,
): Promise<NewPrimitive> {
  const { reports } = context;
  const kind = isStonith(primitive.agent.name) ? 'stonith' : 'resource';
  if (findElement(cib, primitive.id)) throw new Refused(alreadyExists(primitive.id));
  const [problem] = idProblems(primitive.id, `${kind} name`);
  if (problem !== undefined) throw new Refused(problem);
  const operations = completeOperations(reports, primitive.operations, primitive.agent, !context.has('no-default-ops'));

  await checkNewParameters(context, primitive.agent, primitive.parameters, cib, byAgent);
  if ([...primitive.meta.values()].some((value) => value !== '')) checkMeta(reports, primitive.meta, kind);
  reports.check();
  return { ...primitive, operations };
}

/** @returns the element, not yet attached to the CIB */
export function primitiveElement(editor: ConfigurationEditor, primitive: NewPrimitive): Element {
  const { standard, provider, type } = primitive.agent.name;
  const element = new Element('primitive', {
    id: primitive.id,
    class: standard,
    type,
    ...(provider === undefined ? {} : { provider }),
  });
  editor.ids.add(primitive.id);
  newSet(editor, element, 'instance_attributes', primitive.parameters);
  newSet(editor, element, 'meta_attributes', primitive.meta);
  appendOperations(editor, element, primitive.operations);
  return element;
}

export const setDisabled = (editor: ConfigurationEditor, resource: Element, disabled: boolean): void =>
  setMeta(
    editor,
    resource,
    new Map([['target-role', disabled ? 'Stopped' : (offValue(resource, 'meta_attributes', 'target-role') ?? '')]]),
  );

/** Set meta-attributes. A new set is inserted as the first child. */
export const setMeta = (editor: ConfigurationEditor, resource: Element, values: ReadonlyMap<string, string>): void =>
  setValues(editor, resource, 'meta_attributes', values, 'first');

/** Whether a new resource with these meta-attributes is created disabled. */
export const startsDisabled = (context: PcsContext, meta: ReadonlyMap<string, string>): boolean =>
  context.has('disabled') || meta.get('target-role')?.toLowerCase() === 'stopped';

/** Add `provides=unfencing` for a fence agent that unfences its own node automatically. */
export function withUnfencing(agent: Agent, meta: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const unfences = agent.actions.some(
    ({ name, advice }) => name === 'on' && advice.get('on_target') === '1' && advice.get('automatic') === '1',
  );
  return isStonith(agent.name) && unfences ? new Map([...meta, ['provides', 'unfencing']]) : meta;
}
