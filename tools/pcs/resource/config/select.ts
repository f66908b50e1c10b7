import { CommandLineError } from '../../cli/errors.js';
import type { Reports } from '../../output/reports.js';
import { byCharacters } from '../../output/text.js';
import type { PrimitiveData, ResourcesData } from './data.js';

/** The requested resources and their descendants. */
export interface Selection {
  readonly data: ResourcesData;
  /** Whether the resource is shown at the top level. */
  readonly shown: (resource: { readonly id: string }) => boolean;
}

export function select(
  reports: Reports,
  all: ResourcesData,
  kind: 'resource' | 'stonith',
  ids: readonly string[],
): Selection {
  const data = ofKind(all, kind, ids);
  const parents = parentsIn(data);
  if (ids.length === 0) return { data, shown: ({ id }) => !parents.has(id) };
  const label = kind === 'stonith' ? 'stonith device' : 'resource';
  const known = new Set(Object.values(data).flatMap((resources) => resources.map(({ id }: { id: string }) => id)));
  const wanted = new Set([...new Set(ids)].filter((id) => known.has(id)));
  for (const id of new Set(ids)) if (!known.has(id)) reports.warning(`Unable to find ${label} '${id}'`);
  if (wanted.size === 0) throw new CommandLineError(`No ${label} found`);
  const isSelected = ({ id }: { readonly id: string }): boolean => {
    for (let at: string | undefined = id; at !== undefined; at = parents.get(at)) if (wanted.has(at)) return true;
    return false;
  };
  const selectSorted = <T extends { readonly id: string }>(resources: readonly T[]): T[] =>
    resources.filter(isSelected).sort((a, b) => byCharacters(a.id, b.id));
  return {
    data: {
      primitives: selectSorted(data.primitives),
      clones: selectSorted(data.clones),
      groups: selectSorted(data.groups),
      bundles: selectSorted(data.bundles),
    },
    shown: ({ id }) => wanted.has(id),
  };
}

function parentsIn({ clones, groups, bundles }: ResourcesData): Map<string, string> {
  const parents = new Map<string, string>();
  for (const { id, member_id } of [...bundles, ...clones]) if (member_id) parents.set(member_id, id);
  for (const { id, member_ids } of groups) for (const member of member_ids) parents.set(member, id);
  return parents;
}

export const isFencing = ({ agent_name }: PrimitiveData): boolean => agent_name.standard === 'stonith';

/** The resources include the fence devices that have a parent or are named. */
function ofKind(all: ResourcesData, kind: 'resource' | 'stonith', ids: readonly string[]): ResourcesData {
  if (kind === 'stonith') return { primitives: all.primitives.filter(isFencing), clones: [], groups: [], bundles: [] };
  const included = new Set([...parentsIn(all).keys(), ...ids]);
  return { ...all, primitives: all.primitives.filter((each) => !isFencing(each) || included.has(each.id)) };
}

/** Add the groups and clones that consist only of the selected fence devices. */
export function withDeviceParents(selected: ResourcesData, all: ResourcesData): ResourcesData {
  const ids = new Set(selected.primitives.map(({ id }) => id));
  const groups = all.groups.filter(({ member_ids }) => member_ids.length > 0 && member_ids.every((id) => ids.has(id)));
  for (const { id } of groups) ids.add(id);
  return { ...selected, groups, clones: all.clones.filter(({ member_id }) => ids.has(member_id)) };
}
