/** Steps on SBD's shared disks. They run on this host. */
import { CibError } from '../../../cib/result/error.js';
import type { SbdDisk } from '../../clients/sbd/description.js';
import { singlePathText } from '../../clients/sbd/multipath.js';
import { type Header, type SbdReport, TIMEOUT_NAMES, type Timeouts } from '../../clients/sbd/node.js';
import type { Step } from '../driver.js';
import type { HostEngine } from '../hosts.js';
import { changesSbd, type SetupChange } from '../protection/effects.js';
import { refuseUnlessForced } from '../refusal.js';

export const MAX_DISKS = 3;

export const sameTimeouts = (a: Timeouts, b: Timeouts): boolean => TIMEOUT_NAMES.every((name) => a[name] === b[name]);

export const identityOf = ({ headers }: SbdReport, disk: string): string =>
  headers.find(({ path }) => path === disk)?.uuid ?? disk;

/** Whether sbd is set up for a disk, under any path. */
export const usesDisk = (sbd: SbdReport, disk: string): boolean =>
  [sbd.running, sbd.configured].some((setup) =>
    setup?.disks.some((path) => identityOf(sbd, path) === identityOf(sbd, disk)),
  );

export function checkDiskList(disks: readonly string[]): void {
  if (disks.length > MAX_DISKS) throw new CibError('EINVAL', `Maximum number of SBD device is ${MAX_DISKS}`);
  if (new Set(disks).size < disks.length) throw new CibError('EINVAL', 'Duplicated input for SBD device');
}

/**
 * For disks that sbd does not use yet.
 * @throws CibError `EBUSY` unless the operation is forced
 */
export function checkNewDisks(
  engine: Pick<HostEngine, 'isForced' | 'warn'>,
  node: string,
  { singlePaths = [] }: SbdReport,
  disks: readonly string[],
): void {
  for (const each of singlePaths.filter(({ path }) => disks.includes(path)))
    refuseUnlessForced(engine, `On ${node}, ${singlePathText(each)}`, `use /dev/mapper/${each.map} or its partition`);
}

/** @returns undefined if the node reports no headers */
export const headersOf = ({ headers, isPartial }: SbdReport, disks: readonly string[]): Header[] | undefined =>
  isPartial ? undefined : headers.filter(({ path }) => disks.includes(path));

/**
 * One path can name different disks on two nodes.
 * @throws CibError `ENXIO`
 */
export function checkSameDisks(node: string, own: readonly Header[] | undefined, wanted: readonly Header[] = []): void {
  for (const { path, uuid } of wanted)
    if (own?.every((header) => header.uuid !== uuid))
      throw new CibError('ENXIO', `${node} cannot read the SBD disk ${path} (UUID ${uuid}): it must be shared storage`);
}

export function createStep({ hosts }: HostEngine, disk: string, timeouts: Timeouts): Step {
  const options = TIMEOUT_NAMES.flatMap((name, at) => [`-${at + 1}`, String(timeouts[name])]);
  const { watchdog, msgwait } = timeouts;
  return {
    name: 'sbd',
    title: `Initializing ${disk}: watchdog ${watchdog}s, msgwait ${msgwait}s`,
    isIrreversible: true,
    // The caller declares `writesHeaders`, once for the disks that change together.
    effect: 'none',
    run: () => hosts.runSbd([...options, '-d', disk, 'create']),
  };
}

/** The effect of `createStep` for disks that change together, under each of their paths. */
export const writesHeaders = (nodes: readonly string[], written: readonly SbdDisk[]): SetupChange =>
  changesSbd(nodes, ({ headers: former, configured, ...rest }) => {
    const headers = [
      ...former.map((header) => {
        const same = written.find(({ path, uuid }) => (uuid ? uuid === header.uuid : path === header.path));
        return { ...(same ?? header), path: header.path };
      }),
      ...written.filter(({ path }) => !former.some((header) => header.path === path)),
    ];
    const first = headers.find(({ path }) => path === configured?.disks[0]);
    return { ...rest, headers, configured: configured && { ...configured, watchdog: (first ?? configured).watchdog } };
  });

/** Fencing needs a slot for each node, but a node allocates its own only after sbd starts with the disk. */
export const slotsStep = ({ hosts }: Pick<HostEngine, 'hosts'>, slots: readonly string[], disk: string): Step => ({
  name: 'sbd',
  title: `Allocating the nodes' slots on ${disk}`,
  effect: 'none',
  async run() {
    for (const slot of slots) await hosts.runSbd(['-d', disk, 'allocate', slot]);
  },
});
