import { configError, configWarning } from './log.js';
import { isPrimitive } from './model/relations.js';
import type { Requires, Resource } from './model/resource.js';

const SOURCE = 'unpack_requires';

/** The resource's `requires` value if it is valid, otherwise the default. */
export function unpackRequires(resource: Resource, value: string | undefined): Requires {
  const { cluster, id, fenceDevice } = resource;
  const { fencingEnabled } = cluster.options;
  switch (value?.toLowerCase()) {
    case 'nothing':
      return 'nothing';
    case 'quorum':
      return 'quorum';
    case 'fencing':
      if (!fencingEnabled)
        configWarning(cluster, SOURCE, `${id} requires fencing but fencing is disabled`, {
          code: 'fencing-disabled',
          word: value,
          option: 'requires',
        });
      return 'fencing';
    case 'unfencing': {
      if (!fenceDevice && fencingEnabled) return 'unfencing';
      const why = fenceDevice ? 'fencing devices cannot require unfencing' : 'fencing is disabled';
      configWarning(cluster, SOURCE, `Resetting "requires" for ${id} to "quorum" because ${why}`, {
        code: 'setting-ignored',
        word: value,
        option: 'requires',
      });
      return 'quorum';
    }
  }
  const defaultValue = defaultFor(resource);
  if (value !== undefined) {
    const text = `Resetting 'requires' for ${id} to '${defaultValue}' because '${value}' is not valid`;
    configError(cluster, SOURCE, text, { code: 'setting-ignored', word: value, option: 'requires' });
  }
  return defaultValue === 'unfencing' ? unpackRequires(resource, defaultValue) : defaultValue;
}

function defaultFor(resource: Resource): Requires {
  const { fenceDevice, isRemoteConnection, cluster } = resource;
  if (fenceDevice || (isPrimitive(resource) && isRemoteConnection)) return 'quorum';
  if (cluster.enableUnfencing) return 'unfencing';
  if (cluster.options.fencingEnabled) return 'fencing';
  return cluster.options.noQuorumPolicy === 'ignore' ? 'nothing' : 'quorum';
}
