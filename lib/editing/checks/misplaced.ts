/** Meta attributes of resources in lists where the cluster does not read them. */
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { agentOf } from './agents.js';
import { CLONE_META } from './attributes.js';
import { asWarning, type CheckFinding, findingOn } from './finding.js';
import { isNewPair, partsNamed } from './parts.js';
import type { ObjectScope } from './scope.js';

/** In older schemas, `requires` is an option of operations. */
const META: ReadonlySet<string> = new Set(
  [...PRIMITIVE_META.options.map(({ name }) => name), ...CLONE_META].filter((name) => name !== 'requires'),
);

const isMisplaced = (pair: Element): boolean => META.has(pair.get('name') ?? '') && placeOf(pair) !== undefined;

/** `checkAgent` reports the parameters of a primitive. */
function placeOf({ parent: set }: Element): string | undefined {
  const owner = set?.parent;
  if (owner?.name === 'op') return `operation ${owner.get('name')}`;
  if (owner?.name === 'op_defaults') return 'op_defaults';
  return set?.name === 'instance_attributes' && ['group', 'clone', 'master', 'bundle'].includes(owner?.name ?? '')
    ? 'params'
    : undefined;
}

export async function checkMisplaced(
  { id, element }: ConfiguredObject,
  { settings, workspace }: ObjectScope,
): Promise<CheckFinding[]> {
  const pairs = partsNamed(element, 'nvpair').filter(isMisplaced);
  if (pairs.length === 0) return [];
  // These lists reach the agents, which may have a parameter of the same name.
  const agents = resourceView(element)
    .within()
    .flatMap((resource) => agentOf(resource) ?? []);
  const metadata = await Promise.all(agents.map((agent) => settings.agents.metadata(agent)));
  const declared = new Set(metadata.flatMap((each) => each?.parameters ?? []).map(({ name }) => name));
  return pairs.flatMap((pair) => {
    const name = pair.get('name') ?? '';
    const place = placeOf(pair);
    if (declared.has(name)) return [];
    const remedy = place === 'op_defaults' ? 'set it in `rsc_defaults`' : 'put it after `meta`';
    const problem = `${name} has no effect in ${place}, because it is a meta attribute of a resource: ${remedy}`;
    const after = [pair.parent?.parent?.get('name') ?? 'params'];
    const found = { ...findingOn(id, 'attribute-misplaced', problem), word: name, after };
    // Whether metadata arrives in time must not decide if an old pair counts as a new error.
    return !metadata.includes(undefined) && isNewPair(pair, workspace.base) ? found : asWarning(found);
  });
}
