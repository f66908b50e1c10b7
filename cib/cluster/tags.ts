import { int } from '../number/int.js';
import type { Element } from '../xml/element.js';
import { configError } from './log.js';
import type { Cluster } from './model/cluster.js';

export function unpackTags(cluster: Cluster, section: Element | undefined): void {
  for (const tag of section?.elements('tag') ?? []) {
    const { id } = tag;
    if (id === undefined) {
      configError(cluster, 'unpack_tags', 'Ignoring <tag> without id', { code: 'setting-ignored' });
      continue;
    }
    for (const reference of tag.elements('obj_ref')) {
      if (reference.id === undefined) {
        configError(cluster, 'unpack_tags', `Ignoring <obj_ref> for tag '${id}' without id`, {
          code: 'setting-ignored',
          id,
        });
        continue;
      }
      const members = cluster.tags.get(id)?.members ?? [];
      if (!members.includes(reference.id)) cluster.tags.set(id, { id, members: [...members, reference.id] });
    }
  }
}

const LOWEST_LEVEL = 1;
const HIGHEST_LEVEL = 9;

/** Only validates the topology; the fencer applies it. */
export function checkFencingTopology(cluster: Cluster, section: Element | undefined): void {
  const reportError = (text: string): void =>
    configError(cluster, 'pcmk__validate_fencing_topology', text, { code: 'setting-ignored', id: 'fencing_topology' });
  for (const level of section?.elements('fencing-level') ?? []) {
    const { id } = level;
    if (!id) {
      reportError('Ignoring fencing level without ID');
      continue;
    }
    const index = int(level.get('index'), undefined);
    if (index === undefined) reportError(`Ignoring fencing level ${id} with invalid index`);
    else if (index < LOWEST_LEVEL || index > HIGHEST_LEVEL) {
      reportError(`Ignoring fencing level ${id} with out-of-range index ${index}`);
    }
  }
}
