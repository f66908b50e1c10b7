/** Package managers and their noninteractive install commands, in order of preference. */
const MANAGERS: readonly (readonly [program: string, install: string])[] = [
  ['zypper', 'zypper --non-interactive install'],
  ['dnf', 'dnf -y install'],
  ['apt-get', 'env DEBIAN_FRONTEND=noninteractive apt-get -y install'],
  ['yum', 'yum -y install'],
  ['pacman', 'pacman --noconfirm -S --needed'],
  ['apk', 'apk add'],
];

/** A command that installs packages with the node's package manager. */
export function installCommand(packages: readonly string[]): readonly string[] {
  const branches = MANAGERS.map(
    ([program, install]) => `command -v ${program} >/dev/null 2>&1 && exec ${install} "$@"`,
  );
  return [
    '/bin/sh',
    '-c',
    [...branches, 'echo "no supported package manager found" >&2; exit 1'].join('\n'),
    'install',
    ...packages,
  ];
}

/** A command that brings a service into a state: start, stop, restart, enable, disable … */
export function serviceCommand(name: string, state: string): readonly string[] {
  return [
    '/bin/sh',
    '-c',
    'command -v systemctl >/dev/null 2>&1 && exec systemctl "$2" "$1"; exec service "$1" "$2"',
    'service',
    name,
    state,
  ];
}
