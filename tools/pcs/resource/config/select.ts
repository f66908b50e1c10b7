import { CommandLineError } from '../../cli/errors.js';
import type { Reports } from '../../output/reports.js';
import { byCharacters } from '../../output/text.js';
import type { ResourcesData } from './data.js';

/** The requested resources and their descendants. */
export interface Selection {
  readonly data: ResourcesData;
  /** Whether the resource is shown at the top level. */
  readonly shown: (resource: { readonly id: string }) => boolean;
  readonly parentOf: (id: string) => string | undefined;
}

export function select(
  reports: Reports,
  all: ResourcesData,
  kind: 'resource' | 'stonith',
  ids: readonly string[],
): Selection {
  const parents = parentsIn(all);
  const parentOf = (id: string): string | undefined => parents.get(id);
  const data = ofKind(all, kind, parents);
  if (ids.length === 0) return { data, parentOf, shown: ({ id }) => !parents.has(id) };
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
    parentOf,
    shown: ({ id }) => wanted.has(id),
  };
}

function parentsIn({ clones, groups, bundles }: ResourcesData): Map<string, string> {
  const parents = new Map<string, string>();
  for (const { id, member_id } of [...bundles, ...clones]) if (member_id) parents.set(member_id, id);
  for (const { id, member_ids } of groups) for (const member of member_ids) parents.set(member, id);
  return parents;
}

function ofKind(all: ResourcesData, kind: 'resource' | 'stonith', parents: ReadonlyMap<string, string>): ResourcesData {
  const isFencing = ({ agent_name }: ResourcesData['primitives'][number]): boolean => agent_name.standard === 'stonith';
  if (kind === 'stonith') return { primitives: all.primitives.filter(isFencing), clones: [], groups: [], bundles: [] };
  return { ...all, primitives: all.primitives.filter((each) => !isFencing(each) || parents.has(each.id)) };
}
