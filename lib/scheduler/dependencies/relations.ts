/** The dependencies of one resource, including those of its containers and members. */
import { groupBy } from '../../../cib/order/lists.js';
import type { Dependency, DependencyGraph } from './dependencies.js';

export interface Relations {
  readonly needs: readonly Dependency[];
  readonly neededBy: readonly Dependency[];
  /** The primitives outside it that may stop with it, through any number of mandatory dependencies. */
  readonly stopsWith: readonly string[];
  /** The resources and tickets that it needs only through other mandatory dependencies, nearest first. */
  indirectNeeds(): string[];
}

/** Indexes the graph once, for any number of resources. */
export function relationsIn({ resources, dependencies }: DependencyGraph): (id: string) => Relations {
  const byId = new Map(resources.map((each) => [each.id, each]));
  const members = groupBy(resources, ({ parent }) => parent);
  // A group is placed as a whole, so a member's colocation with another service binds all members.
  const boundBy = ({ dependent, needs, kind }: Dependency): string => {
    const group = byId.get(byId.get(dependent)?.parent ?? '');
    return kind === 'colocation' && group && group.id !== byId.get(needs)?.parent ? group.id : dependent;
  };
  const byDependent = groupBy(dependencies, boundBy);
  const byNeeded = groupBy(dependencies, ({ needs, kind }) => (kind === 'ticket' ? undefined : needs));
  const down = (id: string): string[] => [id, ...(members.get(id) ?? []).flatMap((member) => down(member.id))];
  const up = (id: string | undefined): string[] => (id === undefined ? [] : [id, ...up(byId.get(id)?.parent)]);

  function stoppedWith(start: string): Set<string> {
    const stopped = new Set(down(start));
    // A container is incomplete without one member, but its other members keep running.
    const incomplete = new Set([...stopped, ...up(start)]);
    for (const id of incomplete)
      for (const dependency of byNeeded.get(id) ?? []) {
        const { mandatory, kind } = dependency;
        const dependent = boundBy(dependency);
        if (!mandatory || kind === 'anti-colocation' || stopped.has(dependent)) continue;
        for (const each of down(dependent)) stopped.add(each);
        for (const each of [...down(dependent), ...up(dependent)]) incomplete.add(each);
      }
    return stopped;
  }

  function needsOf(id: string): Dependency[] {
    const inside = new Set(down(id));
    return [...new Set([...inside, ...up(id)])]
      .flatMap((each) => byDependent.get(each) ?? [])
      .filter(({ needs, kind }) => kind === 'ticket' || !inside.has(needs));
  }

  function indirectNeeds(start: string): string[] {
    const required = (id: string): Dependency[] =>
      needsOf(id).filter(({ mandatory, kind }) => mandatory && kind !== 'anti-colocation');
    const reached = new Set([start]);
    const tickets = new Set<string>();
    for (const id of reached)
      for (const { needs, kind } of required(id)) (kind === 'ticket' ? tickets : reached).add(needs);
    const known = new Set([...up(start), ...required(start).map(({ needs }) => needs)]);
    const outermost = [...reached].filter((id) => !up(byId.get(id)?.parent).some((each) => reached.has(each)));
    return [...outermost, ...tickets].filter((id) => !known.has(id));
  }

  return (id) => {
    const inside = new Set(down(id));
    const family = [...new Set([...inside, ...up(id)])];
    const stopped = stoppedWith(id);
    return {
      needs: needsOf(id),
      indirectNeeds: () => indirectNeeds(id),
      neededBy: family.flatMap((each) => byNeeded.get(each) ?? []).filter(({ dependent }) => !inside.has(dependent)),
      stopsWith: resources
        .filter((each) => stopped.has(each.id) && !inside.has(each.id) && !members.has(each.id))
        .map((each) => each.id),
    };
  };
}
