import { maskedValue } from '../../cib/options/secrets.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { agentText } from '../../cib/view/agent.js';
import { overrideKey, resourceView, type SetKind, sectionIn, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { UserShadow } from '../change/shadow.js';

/** The parts of a resource's configuration that the form can edit. */
export interface Configured {
  readonly agent?: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
  readonly operations: readonly ConfiguredOperation[];
}

export interface ConfiguredOperation {
  readonly id: string;
  readonly name: string;
  readonly options: Readonly<Record<string, string>>;
  /** Why the form cannot replace it without a loss. */
  readonly readOnly?: string;
  /** With `readOnly`: the object whose text has it. */
  readonly owner?: string | undefined;
  /** It comes from the template, and an operation of the resource can override it without a loss. */
  readonly isOverridable?: boolean;
}

function operationOf(op: Element, primitive: Element): ConfiguredOperation {
  const masked = [...op.attributes()].map(([key, value]) => [key, maskedValue(key, value, configuredSecrets())]);
  const { id = '', name = '', ...options } = Object.fromEntries(masked);
  const owner = op.parent?.parent;
  const isPlain = op.children.length === 0;
  if (owner === primitive && isPlain) return { id, name, options };
  const isInherited = owner?.name === 'template' && primitive.child('operations')?.get('id-ref') === undefined;
  const readOnly =
    owner === primitive
      ? 'It has further attributes.'
      : `It belongs to ${isInherited ? 'the template ' : ''}${owner?.id}.`;
  // An override replaces all of the template's operations that have its name and role.
  const hasTwin = op.parent?.elements('op').some((other) => other !== op && overrideKey(other) === overrideKey(op));
  return { id, name, options, readOnly, owner: owner?.id, isOverridable: isInherited && isPlain && !hasTwin };
}

const resourceIn = (cib: Element | undefined, id: string): Element | undefined =>
  [...((cib && sectionIn(cib, 'resources')?.walk()) ?? [])].find((element) => element.id === id);

/** The draft's summary reports a copy that cannot be read. */
async function draftOf(client: CibClient, user: string | undefined): Promise<Element | undefined> {
  const shadow = await UserShadow.open(client, user).catch(ignoreCibError);
  return shadow?.staged && (await shadow.merged()).edits.cib;
}

/**
 * A resource as the user's draft has it, because a form's commands go there. Otherwise it is the cluster's.
 * @throws CibError `ENXIO` if there is no such resource, or the user may not see it
 */
export async function configured(client: CibClient, id: string, user?: string): Promise<Configured> {
  const found =
    resourceIn(await draftOf(client, user), id) ??
    resourceIn((await client.call({ operation: 'query', section: 'configuration' })).output, id);
  if (!found) throw new CibError('ENXIO', `resource ${id} not found`);
  const { agent, operations } = resourceView(found);
  const masked = (kind: SetKind): Record<string, string> => {
    const values = [...settingsOf(found, kind).values()];
    return Object.fromEntries(values.map(([name, value]) => [name, maskedValue(name, value, configuredSecrets())]));
  };
  return {
    ...(agent && { agent: agentText(agent) }),
    parameters: masked('instance_attributes'),
    meta: masked('meta_attributes'),
    operations: operations.map(({ element }) => operationOf(element, found)),
  };
}
