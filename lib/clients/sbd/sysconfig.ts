import { sbdOption } from './settings.js';

export const SYSCONFIG_FILE = '/etc/sysconfig/sbd';
/** Where distributions keep the settings of SBD. */
export const SBD_FILES = [SYSCONFIG_FILE, '/etc/default/sbd'];

/** The settings of SBD on a node: shell variables in a file. */
export interface Settings {
  readonly path: string;
  readonly text: string;
  readonly exists: boolean;
  /** The files that sbd's unit names. */
  readonly named: readonly string[];
}

export interface Reader {
  read(host: string | undefined, path: string): Promise<Buffer | undefined>;
  run(host: string | undefined, argv: readonly string[]): Promise<{ readonly stdout: string }>;
}

/** Debian has its units here. Elsewhere the directory is a link, or sbd reads the first of `SBD_FILES`. */
const UNIT_FILE = '/lib/systemd/system/sbd.service';

/** Those of `SBD_FILES` that sbd's unit and its drop-ins name, in the order in which systemd reads them. */
async function sbdFiles(runner: Reader, host: string | undefined): Promise<string[]> {
  const { stdout } = await runner.run(host, ['systemctl', 'show', '-p', 'EnvironmentFiles', 'sbd.service']);
  const named =
    stdout.match(/(?<=^EnvironmentFiles=)\S+/gm) ??
    String((await runner.read(host, UNIT_FILE)) ?? '').match(/(?<=^EnvironmentFile=-?)\/\S+/gm) ??
    [];
  return named.filter((path) => SBD_FILES.includes(path));
}

/** @param candidates the first one that exists is read; by default sbd's files, of which the last one has priority */
export async function readSettings(
  runner: Reader,
  host: string | undefined,
  candidates?: readonly string[],
): Promise<Settings> {
  const named = candidates ? [] : await sbdFiles(runner, host);
  const files = candidates ?? (named.length > 0 ? named.toReversed() : SBD_FILES);
  let found: Settings | undefined;
  for (const path of files) {
    const text = (await runner.read(host, path))?.toString('utf8');
    if (text === undefined) continue;
    found = found ? { ...found, text: overlaid(text, found.text) } : { path, text, exists: true, named };
    if (named.length === 0) break;
  }
  return found ?? { path: files[0] as string, text: '', exists: false, named };
}

/** The later file, preceded by the settings that only the earlier one has. */
function overlaid(earlier: string, later: string): string {
  const nameIn = (line: string): string | undefined => LINE.exec(line)?.[1];
  const overridden = new Set(later.split('\n').map(nameIn));
  const inherited = earlier.split('\n').filter((line) => nameIn(line) && !overridden.has(nameIn(line)));
  return [...inherited, later].join('\n');
}

/** systemd also accepts CRLF, and spaces around the equals sign. */
const LINE = /^\s*([A-Z_][A-Za-z_]*)\s*=(.*)\r?$/;

/** The value of a setting, quotes removed; undefined if it has none. */
export function settingOf({ text }: Pick<Settings, 'text'>, name: string): string | undefined {
  for (const line of text.split('\n').reverse()) {
    const [, key, value = ''] = LINE.exec(line) ?? [];
    if (key === name) return value.trim().replace(/^(["'])(.*)\1$/, '$2') || undefined;
  }
  return undefined;
}

/** Changes settings in place, and appends new ones. An empty value removes a setting. */
export function withSettings(text: string, changes: Readonly<Record<string, string | undefined>>): string {
  const pending = new Map(Object.entries(changes));
  const lines = text
    .replace(/\n$/, '')
    .split('\n')
    .flatMap((line) => {
      const name = LINE.exec(line)?.[1];
      if (name === undefined || !(name in changes)) return [line];
      const value = pending.get(name);
      pending.delete(name);
      return value ? [assignment(name, value)] : [];
    });
  for (const [name, value] of pending) if (value) lines.push(assignment(name, value));
  return `${lines.join('\n').replace(/^\n+/, '')}\n`;
}

const assignment = (name: string, value: string): string =>
  `${name}=${/^[\w./-]*$/.test(value) ? value : `"${value}"`}`;

/** In `SBD_OPTS`, these options override a setting. */
const OVERRIDES = {
  SBD_DEVICE: 'd',
  SBD_WATCHDOG_TIMEOUT: '1',
  SBD_WATCHDOG_DEV: 'w',
  SBD_STARTMODE: 'S',
  SBD_TIMEOUT_ACTION: 'r',
};

/** The value that sbd uses. For the disks, see `devicesOf`. */
export const effectiveSetting = (
  settings: Pick<Settings, 'text'>,
  name: Exclude<keyof typeof OVERRIDES, 'SBD_DEVICE'>,
): string | undefined =>
  sbdOption({ SBD_OPTS: settingOf(settings, 'SBD_OPTS') }, OVERRIDES[name]) ?? settingOf(settings, name);

/** Like `withSettings`, but also removes the options that would override a changed setting. */
export function withSbdSettings(former: string, changes: Readonly<Record<string, string | undefined>>): string {
  const text = withSettings(former, changes);
  const given = settingOf({ text }, 'SBD_OPTS') ?? '';
  let options = given;
  for (const [name, letter] of Object.entries(OVERRIDES))
    if (name in changes) options = options.replace(new RegExp(`(?:^|\\s+)-${letter}\\s*\\S+`, 'g'), '');
  return options === given ? text : withSettings(text, { SBD_OPTS: options.trim() });
}

/** sbd ignores `SBD_DEVICE` if its options name a disk. */
export const devicesOf = (settings: Pick<Settings, 'text'>): string[] =>
  settingOf(settings, 'SBD_OPTS')?.match(/(?<=(?:^|\s)-d\s*)\/\S+/g) ??
  (settingOf(settings, 'SBD_DEVICE') ?? '')
    .split(';')
    .map((device) => device.trim())
    .filter(Boolean);

/** The lines without comments and blank lines. */
export const effectiveLines = ({ text }: Pick<Settings, 'text'>): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

/** The watchdog timeout during a crash dump; 0 if none is set. */
export const crashdumpSeconds = (settings: Pick<Settings, 'text'>): number =>
  Number.parseInt(sbdOption({ SBD_OPTS: settingOf(settings, 'SBD_OPTS') }, 'C') ?? '', 10) || 0;

/**
 * Diskless sbd needs `-Z` to dump before the watchdog fires. A second one would turn self-fencing off.
 * @param seconds 0 to turn crash dumps off
 */
export function crashdumpSettings(settings: Pick<Settings, 'text'>, seconds: number): Record<string, string> {
  const otherOptions = (settingOf(settings, 'SBD_OPTS') ?? '').replace(/(?:^|\s+)-(?:C\s*\d+|Z+)(?!\S)/g, '');
  const action = effectiveSetting(settings, 'SBD_TIMEOUT_ACTION') ?? '';
  if (seconds === 0)
    return { SBD_OPTS: otherOptions.trim(), SBD_TIMEOUT_ACTION: action.replace('crashdump', 'reboot') };
  return {
    SBD_OPTS: `${otherOptions} -C ${seconds}${devicesOf(settings).length === 0 ? ' -Z' : ''}`.trim(),
    SBD_TIMEOUT_ACTION: `${action.includes('noflush') ? 'noflush' : 'flush'},crashdump`,
  };
}
