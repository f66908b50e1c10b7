import type { Element } from '../xml/element.js';

export interface GroupMembers {
  readonly id: string;
  readonly members: readonly string[];
}

/** Groups by the ids of their members. */
export type GroupIndex = ReadonlyMap<string, GroupMembers>;

export function groupIndex(cib: Element): GroupIndex {
  const services = cib.child('configuration')?.child('resources')?.elements() ?? [];
  const groups = services
    .flatMap((service) => (service.name === 'group' ? [service] : service.elements('group')))
    .map((group) => ({ id: group.id ?? '', members: group.elements('primitive').map(({ id = '' }) => id) }));
  return indexByMember(groups);
}

/** As `groupIndex`, but with the top-level resource of each primitive. */
export function serviceIndex(cib: Element): GroupIndex {
  const services = (cib.child('configuration')?.child('resources')?.elements() ?? []).map((service) => ({
    id: service.id ?? '',
    members: [...service.walk()].filter(({ name }) => name === 'primitive').map(({ id = '' }) => id),
  }));
  return indexByMember(services);
}

export const indexByMember = (groups: readonly GroupMembers[]): GroupIndex =>
  new Map(groups.flatMap((group) => group.members.map((id) => [id, group] as const)));

/** Names resources briefly: a group stands for all its members. */
export function shortNames(groups: GroupIndex, ids: readonly string[]): string[] {
  const given = new Set(ids);
  const names = ids.map((id) => {
    const group = groups.get(id);
    return group?.members.every((member) => given.has(member)) ? group.id : id;
  });
  return [...new Set(names)];
}

/** The group whose members are exactly these resources, if they are several. */
export function wholeGroup(groups: GroupIndex, ids: readonly string[]): GroupMembers | undefined {
  const group = groups.get(ids[0] ?? '');
  const isWhole = group?.members.length === ids.length && group.members.every((id) => ids.includes(id));
  return isWhole && ids.length > 1 ? group : undefined;
}
