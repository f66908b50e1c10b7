/** Finds the disks that are only one path of a multipath map. sbd would lose such a disk with that path. */
import type { NodeAccess } from '../node/access.js';
import type { SinglePath } from './description.js';

/** Prints one line for each disk: the name of the map that holds it, if any. `$1` is the root. */
export const MULTIPATH_MAPS = `root=$1; shift
for disk; do
  device=$root/sys/class/block/$(basename "$(readlink -f -- "$disk")")
  [ ! -e "$device/partition" ] || device=$device/..
  map=
  for holder in "$device"/holders/*; do
    if grep -qs ^mpath- "$holder/dm/uuid"; then map=$(cat "$holder/dm/name"); fi
  done
  echo "$map"
done`;

export async function singlePathsOf(host: NodeAccess, disks: readonly string[]): Promise<SinglePath[]> {
  if (disks.length === 0) return [];
  const maps = (await host.run('sh', '-c', MULTIPATH_MAPS, 'sbd-multipath', '/', ...disks))?.split('\n') ?? [];
  return disks.flatMap((path, at) => (maps[at] ? { path, map: maps[at] } : []));
}

export const singlePathText = ({ path, map }: SinglePath): string =>
  `${path} is one path of the multipath map ${map}, so sbd would lose the disk with that path`;
