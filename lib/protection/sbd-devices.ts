/** The fence devices that write to SBD's disks. */

export const SBD_AGENTS = ['fence_sbd', 'external/sbd'];

/** The name of the parameter that lists the disks. */
export const diskParameter = (agent: string | undefined): string => (agent === 'fence_sbd' ? 'devices' : 'sbd_device');

export const splitDisks = (list: string | undefined): string[] => (list ?? '').split(/[,;\s]+/).filter(Boolean);

export const joinDisks = (agent: string | undefined, disks: readonly string[]): string =>
  disks.join(agent === 'fence_sbd' ? ',' : ';');
