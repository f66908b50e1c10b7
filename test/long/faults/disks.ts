/** Data disks: a tmpfs for each host, which keeps its files through the host's reboots. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, statfsSync } from 'node:fs';
import type { DebianHosts } from '../../harness/debian/hosts.js';

/** The size of a client's rows, with which a database soon notices that its disk is full. */
export const ROW_BYTES = 8000;
const SIZE = '4G';
/** A disk is shrunk to this much free space before it is filled. */
const FILLER_MIB = 4;

/** The hosts see /run/shared-volume as /mnt/shared. */
const pathOf = (disk: string): string => `/run/shared-volume/disk-${disk}`;

/**
 * Call it before the hosts boot.
 * @returns what removes the disks
 */
export function createDisks(disks: readonly string[]): () => void {
  for (const disk of disks) {
    mkdirSync(pathOf(disk), { recursive: true });
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${SIZE}`, 'tmpfs', pathOf(disk)]);
  }
  return () => execFileSync('umount', ['--lazy', ...disks.map(pathOf)]);
}

/** Moves a directory of a host to a disk, by default its own. */
export const moveToDisk = (hosts: DebianHosts, host: string, directory: string, disk = host): Promise<string> =>
  hosts.run(
    host,
    `mkdir -p ${directory}
    cp -a ${directory}/. /mnt/shared/disk-${disk}
    echo '/mnt/shared/disk-${disk} ${directory} none bind' >> /etc/fstab
    mount ${directory}
    systemctl daemon-reload`,
  );

const resize = (disk: string, size: string): unknown =>
  execFileSync('mount', ['-o', `remount,size=${size}`, pathOf(disk)]);

export function shrinkDisk(disk: string, freeMib: number): void {
  const { blocks, bfree, bsize } = statfsSync(pathOf(disk));
  resize(disk, String((blocks - bfree) * bsize + freeMib * 2 ** 20));
}

export function fillDisk(disk: string): void {
  shrinkDisk(disk, FILLER_MIB);
  const words = ['if=/dev/zero', `of=${pathOf(disk)}/filler`, 'bs=1M', `count=${16 * FILLER_MIB}`];
  const { stderr } = spawnSync('dd', words, { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  if (!stderr.includes('No space left on device')) throw new Error(`The disk of ${disk} is not full: ${stderr}`);
}

export function freeDisk(disk: string): void {
  rmSync(`${pathOf(disk)}/filler`, { force: true });
  resize(disk, SIZE);
}
