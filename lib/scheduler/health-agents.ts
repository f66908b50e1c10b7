/** Health agents that an unhealthy node would stop. Nothing then resets the attribute that keeps the node unhealthy. */
import { isTrue } from '../../cib/options/boolean.js';
import { mayBe } from '../../cib/view/setting.js';
import { type ResourceView, resourcesIn } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';

export const ALLOW_UNHEALTHY = 'allow-unhealthy-nodes';

const ATTRIBUTES: ReadonlyMap<string | undefined, string> = new Map([
  ['HealthCPU', '#health-cpu'],
  ['HealthIOWait', '#health-iowait'],
  ['HealthSMART', '#health-smart'],
  ['SysInfo', '#health_disk'],
]);

export interface ExposedAgent {
  readonly resource: ResourceView;
  /** The health attribute that it sets, if the agent is known. */
  readonly attribute: string | undefined;
  /** It has `allow-unhealthy-nodes` itself, but the scheduler reads that only on a top-level resource. */
  readonly isMisplaced: boolean;
}

function attributeOf(resource: ResourceView): string | undefined {
  const { provider, type } = resource.agent ?? {};
  if (provider !== 'pacemaker' || (type === 'SysInfo' && !resource.parameters.usual('min_disk_free'))) return undefined;
  return ATTRIBUTES.get(type);
}

const mayConcernHealth = (part: Element): boolean =>
  ATTRIBUTES.has(part.get('type')) || part.get('name') === ALLOW_UNHEALTHY;

export function exposedAgents(cib: Element): ExposedAgent[] {
  if (!cib.child('configuration')?.some(mayConcernHealth)) return [];
  return resourcesIn(cib).flatMap((resource) => {
    const attribute = attributeOf(resource);
    const isMisplaced = mayBe(resource.local('meta_attributes').get(ALLOW_UNHEALTHY), isTrue);
    const isExposed = (attribute || isMisplaced) && !mayBe(resource.top.meta.get(ALLOW_UNHEALTHY), isTrue);
    return isExposed ? { resource, attribute, isMisplaced } : [];
  });
}
