import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { cachedDirectory } from './cache.js';

/** A minimal server. The hosts have no package mirror, so the dependencies of our package are preinstalled. */
const BASE_PACKAGES = `systemd systemd-sysv dbus openssh-server iproute2 iputils-ping curl procps psmisc logrotate
  corosync resource-agents pacemaker-resource-agents`.split(/\s+/);

/** Installs a release, by default the one that this machine runs, from this machine's mirrors. */
const BOOTSTRAP = `. /etc/os-release
unset TMPDIR
release=$1
[ -n "$release" ] || release=$VERSION_CODENAME
shift
apt-get indextargets --no-release-info --format 'deb $(REPO_URI) $(RELEASE) main' 'Component: main' |
  grep -E " $VERSION_CODENAME(-security|-updates)? " | sort -u | sed "s/ $VERSION_CODENAME/ $release/" > sources.list
apt-config dump Acquire::http Acquire::https > apt.conf
unshare --mount mmdebstrap --mode=root --variant=apt --include="$*" --aptopt="$PWD/apt.conf" \
  --dpkgopt=force-unsafe-io "$release" root sources.list
rm -f root/var/lib/dbus/machine-id root/etc/systemd/system/timers.target.wants/*
: > root/etc/machine-id
: > root/etc/resolv.conf`;

/** Installs more packages into an overlay on the base image, without starting their services. */
const ADD_LAYER = `mkdir root work merged
unshare --mount --pid --fork sh -ec '
mount -t overlay overlay -o "lowerdir=$0,upperdir=$PWD/root,workdir=$PWD/work" merged
mount -t proc proc merged/proc
for file in /etc/hosts /etc/resolv.conf; do touch merged$file; mount --bind -o ro $file merged$file; done
printf "#!/bin/sh\\nexit 101\\n" > merged/usr/sbin/policy-rc.d
chmod 755 merged/usr/sbin/policy-rc.d
unset TMPDIR
chroot merged apt-get update
DEBIAN_FRONTEND=noninteractive chroot merged apt-get install -y --no-install-recommends "$@"
chroot merged apt-get clean
rm -r merged/usr/sbin/policy-rc.d merged/var/lib/apt/lists/*
' "$@"`;

/** Downloads packages of the base image's release, without their dependencies, and indexes them for apt. */
const DOWNLOAD = `mkdir root upper work merged
unshare --mount --pid --fork sh -ec '
mount -t overlay overlay -o "lowerdir=$0,upperdir=$PWD/upper,workdir=$PWD/work" merged
for file in /etc/hosts /etc/resolv.conf; do touch merged$file; mount --bind -o ro $file merged$file; done
unset TMPDIR
chroot merged apt-get update
chroot merged apt-get download "$@"
mv merged/*.deb root
' "$@"
rm -r upper work merged
cd root
for file in *.deb; do
  dpkg-deb --field $file
  printf "Filename: $file\\nSize: $(stat -c %s $file)\\nSHA256: $(sha256sum < $file | cut -c-64)\\n\\n"
done > Packages`;

function layer(script: string, args: readonly string[]): string {
  const digest = createHash('sha256').update(JSON.stringify([script, args]));
  return `${cachedDirectory(`image-${digest.digest('hex').slice(0, 12)}`, script, args)}/root`;
}

/**
 * A Debian root file system that never had Pacemaker, by default of the release in `DEBIAN_RELEASE`. The first call
 * needs the package mirror.
 * @returns the layers, as `lowerdir` of an overlay mount takes them
 */
export function debianImage(packages: readonly string[] = [], release = process.env['DEBIAN_RELEASE'] ?? ''): string {
  const base = layer(BOOTSTRAP, [release, ...BASE_PACKAGES]);
  return packages.length === 0 ? base : `${layer(ADD_LAYER, [base, ...[...packages].sort()])}:${base}`;
}

/** The directory of an apt repository with these packages. The first call needs the package mirror. */
export const debianRepository = (packages: readonly string[]): string => layer(DOWNLOAD, [debianImage(), ...packages]);

/**
 * Mounts an image read-only in the test's namespace.
 * @param packages at least one
 */
export function mountImage(packages: readonly string[], directory: string, release?: string): void {
  mkdirSync(directory, { recursive: true });
  execFileSync('mount', ['-t', 'overlay', '-o', `lowerdir=${debianImage(packages, release)}`, 'overlay', directory]);
}
