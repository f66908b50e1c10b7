import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace/configuration.js';
import { type Agent, isStonith } from '../agents/agent.js';
import { checkNewParameters } from '../agents/parameters.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { findElement } from '../editing/elements.js';
import { newSet, setValues } from '../editing/nvset.js';
import { idProblems, taken } from '../output/messages.js';
import { checkMeta } from './meta.js';
import { appendOperations, completeOperations, type Operation } from './operations.js';

/** A resource or fence device that is to be made. */
export interface NewPrimitive {
  readonly id: string;
  readonly agent: Agent;
  readonly parameters: ReadonlyMap<string, string>;
  readonly meta: ReadonlyMap<string, string>;
  readonly operations: readonly Operation[];
}

/**
 * Check a new primitive against the configuration and what its agent says.
 * @param byAgent whether the agent itself looks at the parameters, too
 * @returns the same with all operations that it is to have
 * @throws Refused if anything is wrong, all of which was reported
 */
export async function checkedPrimitive(
  context: PcsContext,
  cib: Element,
  made: NewPrimitive,
  byAgent = true,
): Promise<NewPrimitive> {
  const { reports } = context;
  const kind = isStonith(made.agent.name) ? 'stonith' : 'resource';
  if (findElement(cib, made.id)) throw new Refused(taken(made.id));
  const [problem] = idProblems(made.id, `${kind} name`);
  if (problem !== undefined) throw new Refused(problem);
  const operations = completeOperations(reports, made.operations, made.agent, !context.has('no-default-ops'));
  const resources = cib.child('configuration')?.child('resources') ?? new Element('resources');
  await checkNewParameters(context, made.agent, made.parameters, resources, byAgent);
  if ([...made.meta.values()].some((value) => value !== '')) checkMeta(reports, made.meta, kind);
  reports.check();
  return { ...made, operations };
}

/** @returns the element, which is still to be put into its place */
export function primitiveElement(editor: ConfigurationEditor, made: NewPrimitive): Element {
  const { standard, provider, type } = made.agent.name;
  const element = new Element('primitive', {
    ...{ id: made.id, class: standard, type },
    ...(provider === undefined ? {} : { provider }),
  });
  editor.ids.add(made.id);
  newSet(editor, element, 'instance_attributes', made.parameters);
  newSet(editor, element, 'meta_attributes', made.meta);
  appendOperations(editor, element, made.operations);
  return element;
}

/** Keep a resource stopped, or no longer. */
export const setDisabled = (editor: ConfigurationEditor, resource: Element, disabled: boolean): void =>
  setMeta(editor, resource, new Map([['target-role', disabled ? 'Stopped' : '']]));

/** Set meta-attributes, in a set that comes first if there was none. */
export const setMeta = (editor: ConfigurationEditor, resource: Element, values: ReadonlyMap<string, string>): void =>
  setValues(editor, resource, 'meta_attributes', values, 'first');
