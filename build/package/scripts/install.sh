usage() {
    cat <<END
Usage: install.sh [--prefix DIR] [--destdir DIR | --uninstall]

Installs metronome. Existing configuration files and Pacemaker's agents and schemas are kept.

  --prefix DIR    default: /usr/local; use /opt/metronome beside a running Pacemaker
  --destdir DIR   only copy the files, below DIR
  --uninstall     remove this build from a stopped node; the CIB and changed files stay
END
}

refuse() {
    echo "install.sh: $1; see --help" >&2
    exit 64
}

prefix=/usr/local destdir= uninstall=
while [ $# -gt 0 ]; do
    case $1 in
    -h | --help) usage && exit ;;
    --uninstall) uninstall=yes ;;
    --destdir=) refuse "--destdir needs a directory" ;;
    --prefix=*) prefix=${1#*=} ;;
    --destdir=*) destdir=${1#*=} ;;
    --prefix | --destdir)
        [ -n "$2" ] || refuse "$1 needs a directory"
        if [ "$1" = --prefix ]; then prefix=$2; else destdir=$2; fi
        shift
        ;;
    *) refuse "unknown option '$1'" ;;
    esac
    shift
done
case $prefix in
'' | [!/]* | *[!A-Za-z0-9/._+-]*) refuse "invalid prefix '$prefix': expected an absolute path of letters, digits and ._+-" ;;
esac
prefix=${prefix%/}
from=$(CDPATH= cd "$(dirname "$0")" && pwd)
umask 022

# Each file is renamed into place, so a command is never missing or half written.
copy_file() {
    [ -d "${2%/*}" ] || mkdir -p "${2%/*}"
    cp -P --remove-destination "$1" "$2.new"
    # The tarball may have been unpacked with a strict umask, but hacluster must run these files.
    [ -L "$2.new" ] || chmod go=rX "$2.new"
    case $2 in *.service) sed -i "s,@SBIN@,$prefix/sbin," "$2.new" ;; esac
    mv -fT "$2.new" "$2"
}

copy_prefix() {
    # First, so that check_prefix recognises an interrupted installation.
    mkdir -p "$destdir$prefix/lib/metronome"
    find "$from/prefix" ! -type d -printf '%P\n' | while read -r file; do
        copy_file "$from/prefix/$file" "$destdir$prefix/$file"
    done
}

is_our_agent() {
    checksum=$(sha256sum <"$1") &&
        grep -qs "^${checksum%% *} " "$destdir$prefix/lib/metronome/agents.sha256" "$from/prefix/lib/metronome/agents.sha256"
}

# Call this before copy_prefix, which replaces the checksums of the installed agents.
copy_system_files() {
    find "$from/system" ! -type d -printf '/%P\n' | while read -r file; do
        case $file in
        */resource.d/metronome/*) ;;
        *) [ ! -e "$destdir$file" ] || is_our_agent "$destdir$file" || continue ;;
        esac
        copy_file "$from/system$file" "$destdir$file"
    done
}

# A file that differs was edited, or belongs to another package now. Arguments: our tree, and where it was copied.
remove_files() {
    find "$1" ! -type d -printf '%P\n' | while read -r file; do
        case $file in
        *.service) sed "s,@SBIN@,$prefix/sbin," "$1/$file" | cmp -s - "$2/$file" ;;
        *) diff -q --no-dereference "$1/$file" "$2/$file" >/dev/null 2>&1 ;;
        esac || continue
        # The unit of that name may be Pacemaker's.
        case $file in *.service)
            active=$(service_manager show --value -p FragmentPath "${file##*/}")
            [ ! "$active" -ef "$2/$file" ] || service_manager disable "${file##*/}"
            ;;
        esac
        rm "$2/$file"
    done
}

# Finds Pacemaker or metronome in the usual prefixes, or running from any other.
has_other_installation() {
    for other in /usr /usr/local /opt/metronome; do
        [ ! -e "$other/sbin/pacemakerd" ] || return 0
    done
    grep -qsx -e pacemakerd -e pacemaker-remot /proc/[0-9]*/comm
}

check_prefix() {
    [ ! -e "$prefix/sbin/pacemakerd" ] || [ -d "$prefix/lib/metronome" ] ||
        refuse "Pacemaker is installed in $prefix: remove it, or use --prefix /opt/metronome"
}

uninstall() {
    [ -z "$destdir" ] || refuse "--uninstall excludes --destdir"
    cmp -s "$from/prefix/lib/metronome/build-id" "$prefix/lib/metronome/build-id" ||
        refuse "this build is not installed in $prefix: use the installed build's tarball and prefix"
    ! grep -qsF "=$prefix/" /etc/systemd/system/pacemaker.service.d/stack.conf || [ ! -e /usr/sbin/crm_node.displaced ] ||
        refuse "the cluster was migrated from Pacemaker: run 'crm cluster migrate --back' first"
    for build in "$prefix/lib/metronome" "$prefix"/lib/metronome-builds/*; do
        ! is_running "$build" || refuse "metronome is running: stop the cluster, pcsd and its other services first"
    done
    remove_files "$from/prefix" "$prefix"
    if [ "$(id -u)" = 0 ]; then
        # Another installation, or Pacemaker, may use the agents and the files in /etc.
        has_other_installation || remove_files "$from/system" ''
        after_removal
    fi
    echo "Removed metronome from $prefix"
}

if [ -n "$uninstall" ]; then
    uninstall
    exit
elif [ -n "$destdir" ]; then
    copy_system_files
    copy_prefix
elif [ "$(id -u)" = 0 ]; then
    check_prefix
    before_install
    copy_system_files
    copy_prefix
    after_install
    # Under any other prefix, Pacemaker may be installed beside metronome.
    case $prefix in /usr | /usr/local) link_schemas ;; esac
else
    check_prefix
    check_cpu /proc/cpuinfo
    copy_prefix
    echo "Not root: skipped the hacluster account, the agents and the files in /etc." >&2
fi
echo "Installed metronome $(cat "$from/prefix/lib/metronome/build-id") in $destdir$prefix"
