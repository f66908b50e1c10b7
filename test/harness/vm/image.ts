import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { buildPackage } from '../debian/cluster.js';
import { debianImage } from '../debian/image.js';
import { QUICK_KEY_EXCHANGE } from '../ssh.js';

/** One list for all tests, so that they share one cached layer with the kernel. */
export const GUEST_PACKAGES = `linux-image-amd64 tiny-initramfs kmod udev e2fsprogs drbd-utils nfs-kernel-server
  libnfs-utils dlm-controld gfs2-utils sbd pacemaker-common corosync-qdevice corosync-qnetd`.split(/\s+/);

/** Runs in the image. Emulation is slow, so a guest boots with as little as possible left to do. */
const CONFIGURE = `dpkg -i /metronome.deb
rm /metronome.deb /etc/hostname
mktirfs -o /initrd -m no -M no --include-modules=virtio_pci,virtio_blk,virtio_net,crc32c_generic,ext4 $(ls /lib/modules)
rm /etc/init.d/* /lib/systemd/system-generators/systemd-*
systemctl disable logd corosync corosync-qnetd corosync-qdevice dlm sbd sbd_remote nfs-server nfs-blkmap e2scrub_reap
systemctl mask getty.target timers.target systemd-logind systemd-udev-trigger systemd-random-seed
systemctl set-default multi-user.target
printf 'UsePAM no\\n${QUICK_KEY_EXCHANGE}\\n' > /etc/ssh/sshd_config.d/guest.conf
printf 'ControlMaster auto\\nControlPath /run/ssh-%%h\\nControlPersist 30\\n' > /etc/ssh/ssh_config.d/guest.conf
cat > /etc/crm/profiles.yml <<END
default:
  corosync.totem.token: 10000
  corosync.totem.consensus: 12000
  corosync.totem.seqno_unchanged_const: 2
END
cat > /etc/systemd/system/guest-network.service <<'END'
[Unit]
Before=network.target network-online.target
Wants=network.target
[Service]
Type=oneshot
RemainAfterExit=yes
PassEnvironment=ADDRESS GATEWAY
ExecStart=ip address add $ADDRESS dev eth0
ExecStart=ip link set eth0 up
ExecStart=ip route add default via $GATEWAY
[Install]
WantedBy=multi-user.target
END
systemctl enable guest-network`;

const BUILD = `mkdir upper work root
mount -t overlay overlay -o "lowerdir=$0,upperdir=$PWD/upper,workdir=$PWD/work" root
mount -t proc proc root/proc
mv "$1" root/metronome.deb
ssh-keygen -q -t ed25519 -N '' -f key
install -D -m 600 key.pub root/root/.ssh/authorized_keys2
env -u TMPDIR chroot root sh -ec "$2"
umount root/proc
cp root/boot/vmlinuz-* kernel
mv root/initrd .
mke2fs -q -t ext4 -E lazy_itable_init=0 -d root disk 3G
umount root
rm -r upper work root`;

/**
 * Debian with its kernel and the current build, in the /run of the test's namespace.
 * @returns a directory with `kernel`, `initrd`, `disk` and root's SSH `key`
 */
export function guestImage(): string {
  const directory = mkdtempSync('/run/guest-');
  const args = [debianImage(GUEST_PACKAGES), buildPackage('deb'), CONFIGURE];
  execFileSync('unshare', ['--mount', '--pid', '--fork', 'sh', '-ec', BUILD, ...args], {
    cwd: directory,
    stdio: 'pipe',
    encoding: 'utf8',
  });
  return directory;
}
