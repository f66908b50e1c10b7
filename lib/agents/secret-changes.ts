/**
 * Changes to a directory of secrets. They are shell scripts, so that a node needs no particular version of our tools.
 *
 * A secret is two files, and no rename replaces both. So both become links through `.changing/current`, one rename
 * switches that link, and they become regular files again. After every step the value matches its checksum, also for
 * Pacemaker. The next change cleans up after an interrupted one.
 */
import { md5 } from '../../cib/digest/md5.js';

export interface SecretCommand {
  /** The arguments of `sh`. */
  readonly args: readonly string[];
  readonly input: string;
}

export const checksumOf = (value: string): string => md5().update(value).digest('hex');

const LOCK_TIMEOUT_SECONDS = 60;

const PROLOGUE = `set -e; umask 077; export LC_ALL=C
root=$1; incoming=$1/.incoming
exists() { [ -e "$1" ] || [ -L "$1" ]; }
is_directory() { [ -d "$1" ] && [ ! -L "$1" ]; }
is_file() { [ -f "$1" ] && [ ! -L "$1" ]; }
fail() { echo "$1" >&2; exit 1; }
lock() {
  mkdir -p "$root"; exec 9< "$root"
  flock -w ${LOCK_TIMEOUT_SECONDS} 9 || fail "Could not lock $root"
  rm -rf "$incoming"
}
receive() {
  mkdir "$incoming"; read -r size; cat > "$incoming/input"
  [ "$(wc -c < "$incoming/input")" -eq "$size" ] || fail "The input is incomplete"
}`;

/** `finish DIRECTORY` turns the links into files. `replace FILE DIRECTORY NAME` installs FILE and its checksum. */
const REPLACEMENT = `finish() {
  work=$1/.changing
  [ -d "$work" ] || return 0
  for link in "$1"/* "$1"/.[!.]*; do
    [ -L "$link" ] || continue
    target=$(readlink "$link")
    case $target in .changing/*) ;; *) continue ;; esac
    if [ -e "$link" ]; then rm -f "$work/next"; ln -L "$link" "$work/next"; mv -fT "$work/next" "$link"
    else rm "$link"; fi
  done
  sync "$1"; rm -rf "$work"
}
point() { ln -s "$1" "$work/next"; mv -fT "$work/next" "$2"; }
replace() {
  finish "$2"; mkdir -p "$work/old" "$work/new"
  for suffix in "" .sign; do
    [ ! -e "$2/$3$suffix" ] || cp -Lp "$2/$3$suffix" "$work/old/value$suffix"
    cp --preserve=mode,ownership "$1$suffix" "$work/new/value$suffix"
  done
  ln -s old "$work/current"; sync "$work"/*/* "$work"/* "$work" "$2" "$root"
  for suffix in "" .sign; do point ".changing/current/value$suffix" "$2/$3$suffix"; done
  sync "$2"; point new "$work/current"; sync "$work"
  finish "$2"
}`;

const SET = `lock; receive
tail -n +2 "$incoming/input" > "$incoming/value"; head -n 1 "$incoming/input" > "$incoming/value.sign"
replace "$incoming/value" "$root/$2" "$3"; rm -rf "$incoming"`;

const REMOVE = `[ -d "$root" ] || exit 0
lock; finish "$root/$2"; rm -f "$root/$2/$3.sign"; rm -f "$root/$2/$3"`;

const PACK = `lock; for directory in "$root"/*; do finish "$directory"; done
mkdir "$incoming"; tar -C "$root" --exclude=./.incoming -cf "$incoming/archive" .
base64 "$incoming/archive"; rm -rf "$incoming"`;

/** A value sorts before its checksum. Unchanged secrets need no links. */
const UNPACK = `merge() (
  mkdir -p "$2"; chmod --reference="$1" "$2"; chown --reference="$1" "$2"; finish "$2"
  for path in "$2"/* "$2"/.[!.]*; do
    if exists "$path" && [ "$path" != "$incoming" ] && ! exists "$1/\${path##*/}"; then rm -rf "$path"; fi
  done
  for path in "$1"/* "$1"/.[!.]*; do
    exists "$path" || continue
    name=\${path##*/}
    if is_directory "$path"; then is_directory "$2/$name" || rm -f "$2/$name"; merge "$path" "$2/$name"; continue; fi
    if is_directory "$2/$name"; then rm -rf "$2/$name"; fi
    if is_file "$path" && is_file "$path.sign" && ! cmp -s "$path" "$2/$name" 2> /dev/null; then
      replace "$path" "$2" "$name"; rm "$path.sign"
    else [ -L "$path" ] || sync "$path"; mv -fT "$path" "$2/$name"; fi
  done
  sync "$2"
)
lock; receive; mkdir "$incoming/all"; base64 -d "$incoming/input" | tar -C "$incoming/all" -xpf -
merge "$incoming/all" "$root"; rm -rf "$incoming"`;

/** The input starts with its size, because a broken connection looks like its end. */
const commandOf = (script: string, words: readonly string[], input?: string): SecretCommand => ({
  args: ['-c', [PROLOGUE, REPLACEMENT, script].join('\n'), ...words],
  input: input === undefined ? '' : `${Buffer.byteLength(input)}\n${input}`,
});

export const setCommand = (directory: string, resource: string, parameter: string, value: string): SecretCommand =>
  commandOf(SET, ['set-secret', directory, resource, parameter], `${checksumOf(value)}\n${value}\n`);

export const removeCommand = (directory: string, resource: string, parameter: string): SecretCommand =>
  commandOf(REMOVE, ['remove-secret', directory, resource, parameter]);

/** Prints an archive of all secrets. */
export const packCommand = (directory: string): SecretCommand => commandOf(PACK, ['pack', directory]);

/** Makes the directory equal to an archive from `packCommand`, one secret at a time. */
export const unpackCommand = (directory: string, archive: string): SecretCommand =>
  commandOf(UNPACK, ['unpack', directory], archive);
