import { Container } from '../debian/container.js';
import { DebianHosts } from '../debian/hosts.js';
import { debianImage } from '../debian/image.js';
import { inNamespace } from '../namespace.js';
import { Guest } from './guest.js';
import { GUEST_PACKAGES, guestImage } from './image.js';

const PROGRAMS = ['mmdebstrap', 'dpkg-deb', 'nft', 'qemu-system-x86_64', 'qemu-img', 'mke2fs', 'ssh'];
const POLLING = { timeoutMs: 900_000, intervalMs: 5000 };

/**
 * Guards a test file that boots guests, as `withDebianHosts` does.
 * @param programs that the test itself runs
 */
export const withGuests = (programs: readonly string[] = []): boolean =>
  inNamespace([...PROGRAMS, ...programs], () => debianImage(GUEST_PACKAGES));

export interface GuestOptions {
  readonly count: number;
  /** Whether /dev/vdb is the same disk on all guests. */
  readonly sharedDisk?: boolean;
  /** Hosts that need neither a kernel of their own nor metronome. */
  readonly containers?: readonly string[];
}

/** Boots virtual machines that have metronome installed, and no cluster service enabled. A fenced one stays off. */
export async function startGuests({ count, sharedDisk, containers = [] }: GuestOptions): Promise<DebianHosts> {
  const image = guestImage();
  const machineFor = (host: string) =>
    containers.includes(host)
      ? new Container(host, debianImage(GUEST_PACKAGES))
      : new Guest(host, image, `${image}/data-${sharedDisk ? 'shared' : host}`);
  const hosts = await DebianHosts.startOn(count, machineFor, POLLING);
  hosts.bootsAfterFencing = false;
  return hosts;
}
