import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { promisify } from 'node:util';
import { repository } from './repository.js';

/**
 * The root of a host is a layer of its own on an image or on this machine's files. Nothing else is within
 * reach: what systemd cleans up or sets as it boots is the host's. Its disk outlasts it, as the test's
 * `/run` does, so that the host can boot again.
 */
const BOOT = `set -e
exec 2>&3 3>&-
mount --make-rprivate /
disk=/run/disks/$0
[ -d $disk ] && isNew= || isNew=1
mkdir -p $disk/upper $disk/work $disk/root
mount -t overlay overlay -o lowerdir=$1,upperdir=$disk/upper,workdir=$disk/work $disk/root
cd $disk/root
mount -t proc proc proc
mount --rbind /sys sys
mount -t tmpfs -o mode=755 tmpfs dev
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
for device in null:3 zero:5 full:7 random:8 urandom:9 console:3; do
  mknod -m 666 dev/\${device%:*} c 1 \${device#*:}
done
mknod -m 666 dev/tty c 5 0
for folder in dev/shm tmp; do mount -t tmpfs -o mode=1777 tmpfs $folder; done
mount -t tmpfs -o mode=755 tmpfs run
# A host on this machine's files runs the checkout's programs, even if they are below /tmp or on another file system
if [ "$1" = / ]; then
  mkdir -p $disk/checkout/upper $disk/checkout/work ".$2"
  mount -t overlay overlay -o "lowerdir=$2,upperdir=$disk/checkout/upper,workdir=$disk/checkout/work" ".$2"
fi
# A volume that can hold overlays, which the root cannot, and one that all hosts share
mkdir -p $disk/volume /run/shared-volume mnt/local mnt/shared
mount --bind $disk/volume mnt/local
mount --rbind /run/shared-volume mnt/shared
mkdir run/old
pivot_root . run/old
cd /
umount -R /sys/fs/cgroup 2>/dev/null || true
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -o remount,bind,ro /sys
mount --bind /proc/sys /proc/sys
# The network settings belong to the host's own namespace
mount --bind /proc/sys/net /proc/sys/net
mount -o remount,bind,ro /proc/sys
# Each boot has its own id, as on a real host
cat /proc/sys/kernel/random/uuid > /run/boot-id
mount --bind /run/boot-id /proc/sys/kernel/random/boot_id
[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
umount -l /run/old
# Systemd empties /tmp as it boots, which must never be that of this machine
[ "$(stat -f -c %T / /tmp | xargs)" = "overlayfs tmpfs" ]
echo "$0" > /etc/hostname
if [ $isNew ]; then
  # This machine's services do not start with the host
  [ "$1" != / ] || rm -rf /etc/systemd/system/*.wants /etc/systemd/system/*.requires
  ln -sf /lib/systemd/system/multi-user.target /etc/systemd/system/default.target
  ln -sf /dev/null /etc/systemd/system/console-getty.service
fi
exec setpriv --bounding-set=-sys_module,-sys_time,-syslog --inh-caps=-sys_module,-sys_time,-syslog \
  env -i container=test PATH=/usr/sbin:/usr/bin:/sbin:/bin /lib/systemd/systemd --show-status=no`;

/** The host has a branch of control groups of its own. It ends when nobody holds the input any more. */
const POWER = `set -e
trap '' HUP INT TERM
top=$(findmnt -n -o TARGET -t cgroup2 | head -n 1)$(sed -n 's/^0:://p' /proc/self/cgroup)
group=$top/test-$0-$$
mkdir "$group"
sh -c 'echo $$ > "$0/cgroup.procs"; exec "$@"' "$group" \
  ip netns exec "$0" unshare -C -m -u -i -p -f --kill-child sh -c "$1" "$0" "$2" "$3" 3>&2 2>/dev/null &
echo $! > "/run/power-$0"
cat
# If the host has reset itself, another process may have this id by now
if grep -qw $! /proc/$$/task/$$/children; then kill -KILL $! 2>/dev/null || true; fi
wait $! 2>/dev/null || true
until find "$group" -depth -type d -exec rmdir {} + 2>/dev/null; do sleep 0.1; done`;

/** Systemd has taken the place of the script that starts it, and has started what it should. */
const BOOTED = `until outer=$(cat "/run/power-$0") && first=$(xargs < /proc/$outer/task/$outer/children) &&
  [ "$(cat "/proc/$first/comm")" = systemd ]; do sleep 0.05; done 2>/dev/null
enter="nsenter -t $first -m -u -i -n -p"
until $enter test -S /run/systemd/private; do sleep 0.05; done
$enter systemctl is-system-running --wait >/dev/null || true
rm "/run/power-$0"
echo $first`;

function powerOn(name: string, layers: string): void {
  const checkout = repository(import.meta.dirname);
  spawn('sh', ['-c', POWER, name, BOOT, layers, checkout], { stdio: ['pipe', 'ignore', 'inherit'] }).unref();
}

/**
 * Boots a host from the layers of an image.
 * @returns the process id of its systemd, once the boot is complete
 */
export async function bootImage(name: string, layers: string): Promise<number> {
  powerOn(name, layers);
  const { stdout } = await promisify(execFile)('sh', ['-c', BOOTED, name], { timeout: 180_000 });
  return Number(stdout);
}

/**
 * Switch a host on.
 * @returns its first process, once all is started that starts with it
 */
export function bootSystemd(name: string): number {
  powerOn(name, '/');
  return Number(execFileSync('sh', ['-c', BOOTED, name], { encoding: 'utf8', timeout: 60_000 }));
}

/** From the disk of a host that is off. */
export function lastJournalLines(name: string): string {
  const options = ['-q', '-o', 'short-precise', '-n', '80', '-D', `/run/disks/${name}/upper/var/log/journal`];
  return spawnSync('journalctl', options, { encoding: 'utf8' }).stdout;
}

/** The next host of this name is a new one. */
export function discardDisk(name: string): void {
  rmSync(`/run/disks/${name}`, { recursive: true, maxRetries: 5 });
}
