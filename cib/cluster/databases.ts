/** The resources that have the agent `ocf:metronome:PostgreSQL`, and those that follow them. */
import { primitivesIn, topResource, within } from './model/relations.js';
import type { Primitive, Resource } from './model/resource.js';

export const isDatabase = ({ agent }: Primitive): boolean =>
  agent.provider === 'metronome' && agent.type === 'PostgreSQL';

export const databasePrimitives = (resources: readonly Resource[]): Primitive[] =>
  primitivesIn(resources).filter(isDatabase);

/** A resource's top-level resource, and those that are colocated with it, directly or through others. */
export function withFollowers(resource: Resource, minScore = Number.NEGATIVE_INFINITY): Set<Resource> {
  const found = new Set([topResource(resource)]);
  for (const top of found)
    for (const each of within(top))
      for (const { dependent, score } of each.withThisColocations)
        if (score >= minScore) found.add(topResource(dependent));
  return found;
}
