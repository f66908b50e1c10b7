# Shared by the maintainer scripts of the deb and the rpm, and by install.sh. The caller sets $prefix.

# Without SSE4.2 the runtime would die of SIGILL. Argument: the file that describes the CPU.
check_cpu() {
    [ "$(uname -m)" = x86_64 ] && [ -r "$1" ] || return 0
    for flag in sse4_2 popcnt; do
        grep -qw "$flag" "$1" && continue
        echo "metronome needs an x86-64-v2 CPU, but this one lacks $flag." >&2
        echo "In a virtual machine, choose the CPU model 'host' or 'Nehalem' instead of 'kvm64' or 'qemu64'." >&2
        return 1
    done
}

add_cluster_user() {
    useradd --system --gid haclient --no-create-home --home-dir /var/lib/pacemaker \
        --shell /usr/sbin/nologin --comment 'cluster user' "$@" hacluster
}

# Prefers the id that Pacemaker's rpm reserves, so that files have the same owner on every host.
create_account() {
    if grep -qs '^ID\(_LIKE\)\?=.*suse' /etc/os-release; then id=90; else id=189; fi
    getent group haclient >/dev/null || groupadd --system --gid $id haclient 2>/dev/null || groupadd --system haclient
    getent passwd hacluster >/dev/null || add_cluster_user --uid $id 2>/dev/null || add_cluster_user
}

# No package owns these, so that removing metronome keeps the CIB and the logs.
create_directories() {
    mkdir -p /var/lib/pacemaker /var/log/cluster /var/cache/crm /etc/crm /etc/ha.d
    install -d -o hacluster -g haclient -m 750 /var/lib/pacemaker/cib /var/lib/pacemaker/pengine
    install -d -o hacluster -g haclient -m 770 /var/log/pacemaker
    [ -d /etc/pacemaker ] || install -d -g haclient -m 750 /etc/pacemaker
    [ -d /var/lib/pcsd ] || install -d -m 700 /var/lib/pcsd
}

# Hard links take no space; some file systems refuse them.
clone_tree() {
    rm -rf "$2.new"
    mkdir -p "${2%/*}"
    cp -al "$1" "$2.new" 2>/dev/null || { rm -rf "$2.new" && cp -a "$1" "$2.new"; }
    mv "$2.new" "$2"
}

# Daemons run from this copy, so installing the next version does not affect them.
retain_build() {
    kept=$prefix/lib/metronome-builds/$(cat "$prefix/lib/metronome/build-id")
    [ -d "$kept" ] || clone_tree "$prefix/lib/metronome" "$kept"
    touch "$kept"
}

is_running() {
    [ -n "$(find -L /proc/[0-9]*/exe -maxdepth 0 -samefile "$1/metronome" 2>/dev/null)" ]
}

# Keeps the three builds installed last, and any that runs or that a unit is pinned to.
prune_builds() {
    ls -dt "$prefix"/lib/metronome-builds/* | tail -n +4 | while read -r build; do
        is_running "$build" || grep -qsF "$build/" /etc/systemd/system/*.service.d/*.conf || rm -rf "$build"
    done
}

# Also true while SELinux is disabled: the labels are then ready for the relabelling that enables it.
uses_selinux() {
    [ -f /etc/selinux/config ] && command -v semodule >/dev/null
}

selinux_module() {
    echo "metronome$prefix" | tr -c 'A-Za-z0-9\n' _
}

# File contexts only, in CIL: the types and rules are those that the distribution's policy has for Pacemaker.
# The policy may look up /usr/local/lib as /usr/lib, and /run as /var/run or the reverse.
selinux_contexts() {
    context() { printf '(filecon "%s" %s (system_u object_r %s ((s0) (s0))))\n' "$@"; }
    for root in $(printf '%s\n' /usr "$prefix" | sed 's/[.+]/[&]/g; s,$,/lib,' | sort -u); do
        context "$root/metronome(-builds)?(/.*)?" any lib_t
        context "$root/metronome(-builds/[^/]+)?/metronome" file bin_t
        context "$root/metronome(-builds/[^/]+)?/start-daemon" file cluster_exec_t
    done
    context '/run/metronome(/.*)?' any cluster_var_run_t
    context '/var/run/metronome(/.*)?' any cluster_var_run_t
}

label_files() {
    [ -f "$prefix/lib/metronome/start-daemon" ] && uses_selinux || return 0
    scratch=$(mktemp -d)
    selinux_contexts >"$scratch/$(selinux_module).cil"
    semodule -i "$scratch"/*.cil &&
        restorecon -Ri "$prefix"/lib/metronome* /var/lib/pacemaker /var/lib/pcsd /var/log/pacemaker /var/log/cluster ||
        echo "Could not set metronome's SELinux labels: its daemons may not start in enforcing mode." >&2
    rm -r "$scratch"
}

trust_file() {
    echo "/etc/fapolicyd/trust.d/metronome$(echo "$prefix" | tr -c 'A-Za-z0-9\n' _)"
}

# The command would wait forever for a daemon that was killed.
reload_trust() {
    timeout 10 fapolicyd-cli --update >/dev/null 2>&1 || true
}

# fapolicyd's format is `PATH SIZE SHA256`. A path with a space would invalidate its file.
trust_lines() {
    library=$(readlink -f "$prefix/lib")
    find "$library/metronome" "$library/metronome-builds" -type f ! -path '* *' -printf '%p %s ' \
        -exec sha256sum {} ';' | cut -d ' ' -f 1-3
}

# fapolicyd trusts only packaged files, and no package owns a retained build or an installed tarball. It may be
# installed later, and it reads every file in trust.d.
trust_builds() {
    scratch=/etc/fapolicyd/$(basename "$(trust_file)").new
    if mkdir -p /etc/fapolicyd/trust.d && trust_lines >"$scratch" && mv "$scratch" "$(trust_file)"; then
        reload_trust
    else
        rm -f "$scratch"
        echo "Could not write $(trust_file): under fapolicyd, metronome's daemons may not restart." >&2
    fi
}

distrust_builds() {
    rm -f "$(trust_file)"
    reload_trust
    [ -e /etc/fapolicyd/fapolicyd.conf ] || rmdir /etc/fapolicyd/trust.d /etc/fapolicyd 2>/dev/null || true
}

service_manager() {
    [ ! -d /run/systemd/system ] || systemctl "$@"
}

# An alias replaces the distribution's package as an upgrade, which would leave its daemons running without their
# files, and its init scripts active. Arguments: its units.
stop_replaced() {
    for unit; do
        service_manager stop "$unit" 2>/dev/null || true
        [ ! -f "/etc/init.d/$unit" ] || chmod -x "/etc/init.d/$unit"
    done
}

unlink_schemas() {
    [ ! -d /usr/share/pacemaker ] || find /usr/share/pacemaker/ -maxdepth 1 -lname "$prefix/share/metronome/schemas/*" -delete
}

# No package owns these links, because sbd's rpm requires pacemaker-schemas, which has files of the same names. The two
# sets must not be mixed: Pacemaker's libraries take the highest version in the directory for their own.
link_schemas() {
    unlink_schemas
    [ -d "$prefix/share/metronome/schemas" ] && [ ! -e /usr/share/pacemaker/pacemaker-3.0.rng ] || return 0
    mkdir -p /usr/share/pacemaker
    ln -sf "$prefix"/share/metronome/schemas/* /usr/share/pacemaker/
}

before_install() {
    check_cpu /proc/cpuinfo
}

# Starts and restarts nothing: `crm cluster upgrade` does that without moving resources.
after_install() {
    create_account
    create_directories
    retain_build
    prune_builds
    label_files
    trust_builds
    service_manager daemon-reload || true
}

before_removal() {
    service_manager disable --now pacemaker pacemaker_remote pcsd ldirectord crm_exporter crm_mon
}

after_removal() {
    unlink_schemas
    rm -rf "$prefix/lib/metronome-builds" "$prefix/lib/metronome"
    distrust_builds
    ! uses_selinux || semodule -r "$(selinux_module)" 2>/dev/null || true
    for unit in pacemaker pcsd; do
        pin=/etc/systemd/system/$unit.service.d/stack.conf
        if grep -qsF "=$prefix/lib/metronome" "$pin"; then rm "$pin"; fi
    done
    service_manager daemon-reload || true
}
