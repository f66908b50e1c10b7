#!/usr/bin/env bash
# sandbox.sh DRIVER FILTER: hides the host's cluster, unpacks the tar archives on standard input, and runs a driver.
# main.mjs starts it in the checkout, as the first process of new namespaces.
set -euo pipefail
if [ $$ != 1 ]; then
    echo 'sandbox.sh needs namespaces of its own. Run: npm run test:upstream' >&2
    exit 2
fi
PATH=/usr/sbin:/usr/bin:/sbin:/bin

mount_empty() {
    for directory; do
        mkdir -p "$directory"
        mount --no-mtab -t tmpfs -o size=256m tmpfs "$directory"
    done
}

ip link set lo up
mount_empty /run /tmp /var /dev/shm
mkdir /tmp/{checkout,etc,etc-work,home,upstream} /var/{cache,lib,log,tmp}
ln -s /run /var/run
# The checkout's own path may now be hidden.
mount --no-canonicalize --bind -o ro . /tmp/checkout
mount -t overlay -o lowerdir=/etc,upperdir=/tmp/etc,workdir=/tmp/etc-work overlay /etc
mount_empty /etc/{booth,corosync,crm,pacemaker}
mount -o remount,bind,ro /

# Agents run tools by their full paths, where an installed Pacemaker must not answer in place of ours.
for command in dist/bin/*; do
    for installed in {/usr/sbin,/usr/lib/pacemaker}/"${command##*/}"; do
        [ ! -e "$installed" ] || mount --bind /dev/null "$installed"
    done
done

cd /tmp/upstream
tar --extract --ignore-zeros --file -
env -i HOME=/tmp/home LC_ALL=C.UTF-8 TZ=UTC PATH=/tmp/checkout/dist/bin:/usr/bin:/bin \
    python3 -X utf8 "/tmp/checkout/test/upstream/drivers/$1" "$2" </dev/null
