/** The names and values that a scope is known to take, from the agent, the option tables and the schema. */
import { allowedValues } from '../../../../cib/schema/faults.js';
import { type ElementSchema, schemaAt } from '../../../../cib/schema/forms.js';
import { VERSIONS, type Version, versionOf } from '../../../../cib/schema/versions.js';
import { resourceView } from '../../../../cib/view/view.js';
import {
  type ConfiguredObject,
  isIdentifier,
  isOptions,
  NODE,
  type Scope,
  type ValuePlace,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { CompletionSources } from '../../../grammar/completion-sources.js';
import type { Candidate } from '../../../grammar/expectation.js';
import { plainWords } from '../../../grammar/words.js';
import type { Session } from '../../../session.js';

export function schemaOf({ cib }: Workspace, object: ConfiguredObject, scope: Scope): ElementSchema | undefined {
  const version = versionOf(cib.get('validate-with')) ?? (VERSIONS.at(-1) as Version);
  // A new operation or node is not in the CIB yet.
  if (scope.element === scope.operation) return schemaAt(version, object.element)?.child('operations')?.child('op');
  if (scope.element.name === 'node')
    return schemaAt(version, cib)?.child('configuration')?.child('nodes')?.child('node');
  return schemaAt(version, scope.element);
}

/** The completion data of the statement that would have this scope. */
async function sourcesFor(session: Session, object: ConfiguredObject, scope?: Scope): Promise<CompletionSources> {
  const { completionSources } = await import('../../../complete/sources.js');
  const fencing = resourceView(object.element).isFenceDevice ? ['stonith:'] : [];
  const operation = scope?.operation ? ['op', scope.operation.get('name') ?? ''] : [];
  const words = object.kind === NODE ? ['node'] : ['meta', object.id, ...fencing, ...operation];
  return completionSources(session, plainWords(words));
}

/** The name that `CompletionSources` has for a scope's options. */
function listName({ kind }: ConfiguredObject, scope: Scope): string {
  if (isOptions(kind) && scope.type !== 'attributes') return kind.name;
  const set = scope.type === 'settings' ? scope.kind : scope.element.name;
  return scope.operation && set === 'meta_attributes' ? 'op' : set;
}

/** Whether any name is valid in a scope, so that the known ones are only those that the configuration uses. */
export const isFreeForm = ({ kind }: ConfiguredObject, scope: Scope): boolean =>
  scope.type === 'settings' && (scope.kind === 'utilization' || kind === NODE);

export async function knownNames(session: Session, object: ConfiguredObject, scope: Scope): Promise<Candidate[]> {
  const sources = await sourcesFor(session, object, scope);
  const list = listName(object, scope);
  const described = sources.attributes(list);
  if (scope.type === 'attributes') {
    const names = schemaOf(await session.workspace(), object, scope)?.names('attribute') ?? [];
    return names
      .filter((name) => !isIdentifier(scope.element, name))
      .map((text) => described.find((each) => each.text === text) ?? { text });
  }
  const used = object.kind === NODE && list === 'instance_attributes' ? sources.nodeAttributes(list) : [];
  return [...described, ...used.flatMap((text) => (described.some((each) => each.text === text) ? [] : { text }))];
}

export async function knownValues(session: Session, { object, scope, name }: ValuePlace): Promise<Candidate[]> {
  const sources = await sourcesFor(session, object, scope);
  const listed = sources.values(listName(object, scope), name);
  if (listed.length > 0 || scope.type !== 'attributes') return [...listed];
  if (name === 'node') return sources.nodes().map((text) => ({ text }));
  const schema = schemaOf(await session.workspace(), object, scope);
  const { words = [], types = [] } = schema ? allowedValues(schema, name) : {};
  const ids = types.includes('IDREF') ? sources.resources() : [];
  return [...words, ...ids].map((text) => ({ text }));
}

/** The operations that a resource's agent supports. */
export const knownOperations = async (session: Session, object: ConfiguredObject): Promise<readonly Candidate[]> =>
  (await sourcesFor(session, object)).operations();
