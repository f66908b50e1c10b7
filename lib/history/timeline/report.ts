import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { CibError } from '../../../cib/result/error.js';
import { parseLocalTime } from '../../../cib/time/wall-clock.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { statUnlessPlanted } from '../../os/fs/link.js';
import { EVENTS_FILE, type EventRecord, readEvents } from '../../os/logging/events.js';

/** The source name of the live cluster. */
export const LIVE = 'live';

/** A report: a directory with logs and saved transitions of each node. */
export interface Report {
  /** The source as the user specified it. */
  readonly source: string;
  readonly directory: string;
  readonly nodes: readonly string[];
  readonly logs: readonly Log[];
  /** Structured event logs by node. Pacemaker writes none. */
  readonly events: ReadonlyMap<string, readonly EventRecord[]>;
  readonly created: string;
  readonly creator: string;
  /** When the report was collected. It supplies the year of timestamps that lack one. */
  readonly collected: Date;
  readonly configuration?: Element | undefined;
  readonly primitives: readonly string[];
  readonly groups: ReadonlyMap<string, readonly string[]>;
  readonly clones: ReadonlyMap<string, readonly string[]>;
  /** The primitive of each bundle, if it has one. */
  readonly bundles: ReadonlyMap<string, readonly string[]>;
}

export interface Log {
  readonly file: string;
  readonly node: string;
  readonly lines: readonly string[];
}

/**
 * Log file names in order of preference. `crm_report` may put Corosync's log into cluster-log.txt, so its Pacemaker
 * extract comes earlier.
 * The journal comes last because it lacks the details after `|`, such as transition keys.
 */
const LOGS = [
  'ha-log.txt',
  'messages',
  'ha-log',
  'pacemaker.log.extract.txt',
  'pacemaker.log',
  'cluster-log.txt',
  'journal.log',
];
/** sos runs `crm_report` for one node, and copies the logs itself. */
const SOS_REPORT = 'sos_commands/pacemaker/crm_report';
const SOS_LOG_DIRECTORIES = ['var/log/pacemaker', 'var/log'];
const ARCHIVE = /\.tar\.(bz2|gz|xz)$/;
const DESCRIPTIONS = ['description.txt', 'report.summary'];

/**
 * @param name the display name
 * @throws CibError if the source is not a report directory or archive
 */
export function openReport(source: string, name = source): Report {
  const top = statSync(source).isDirectory() ? source : extract(source);
  const isSos = existsSync(join(top, SOS_REPORT));
  const directory = isSos ? join(top, SOS_REPORT) : top;
  const description = DESCRIPTIONS.map((name) => join(directory, name)).find((file) => existsSync(file));
  if (!description) throw invalidReport(source);
  const about = readFileSync(description, 'utf8');
  const field = (name: string) => new RegExp(`^${name}: (.*)$`, 'm').exec(about)?.[1]?.trimEnd();
  const written = statSync(description).mtime;
  const nodes = readdirSync(directory)
    .filter((name) => statSync(join(directory, name), { throwIfNoEntry: false })?.isDirectory())
    .filter((name) => existsSync(join(directory, name, 'cib.xml')) || logOf(join(directory, name)) !== undefined)
    .sort();
  if (nodes.length === 0) throw new CibError('EINVAL', `${source}: no nodes in report`);
  return {
    source: name,
    directory,
    nodes,
    logs: (isSos && sosLogs(top, nodes)) || logsOf(directory, nodes),
    events: eventsOf(directory, nodes),
    created: field('Date') ?? written.toString(),
    creator: field('By') ?? 'unknown',
    collected: parseDate(field('Date') ?? '') ?? written,
    ...resourcesOf(nodes.map((node) => join(directory, node, 'cib.xml')).find((file) => existsSync(file))),
  };
}

/** Parses an ISO date, or the English output of date(1) or `Date`. Ignores zone abbreviations: JavaScript knows few. */
function parseDate(text: string): Date | undefined {
  const isEnglish = /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)\b.*\b\d{4}\b/.test(text);
  const time =
    isEnglish || /^\d{4}-\d\d-\d\d/.test(text) ? parseLocalTime(text.replace(/ [A-Z]{3,5}(?= |$)/, '')) : Number.NaN;
  return Number.isNaN(time) ? undefined : new Date(time);
}

/**
 * Archives are untrusted, so they are extracted into a private directory without their owners and permissions.
 * Otherwise root could create device files and setuid programs for other users.
 */
const UNTRUSTED = ['--no-same-owner', '--no-same-permissions', '--no-overwrite-dir', '--strip-components=1'];

/**
 * Extracts an archive next to itself, unless an up-to-date copy is there.
 * @returns the directory
 */
function extract(archive: string): string {
  if (!ARCHIVE.test(archive)) throw new CibError('EINVAL', `${archive}: this doesn't look like a report tarball`);
  const directory = archive.replace(ARCHIVE, '');
  const old = statUnlessPlanted(directory);
  if (old && isReport(directory)) {
    if (statSync(archive).mtimeMs <= old.mtimeMs) return directory;
  } else if (old && !(old.isDirectory() && readdirSync(directory).length === 0)) {
    throw new CibError('EEXIST', `cannot unpack ${archive}: ${directory} exists and is not a report; move one of them`);
  }
  const temporary = mkdtempSync(`${directory}.`);
  try {
    const { status, stderr } = spawnSync('tar', ['-C', temporary, ...UNTRUSTED, '-xf', archive], { encoding: 'utf8' });
    if (status !== 0) throw new CibError('EIO', `${archive}: ${stderr?.trim() || 'cannot be unpacked'}`);
    if (!isReport(temporary)) throw invalidReport(archive);
    rmSync(directory, { recursive: true, force: true });
    renameSync(temporary, directory);
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
  return directory;
}

const isReport = (directory: string): boolean =>
  [...DESCRIPTIONS, SOS_REPORT].some((name) => existsSync(join(directory, name)));

const invalidReport = (source: string): CibError =>
  new CibError('EINVAL', `${source}: Invalid report: No description found`);

function logOf(directory: string): string | undefined {
  const files = LOGS.flatMap((name) => [name, `${name}.gz`]).map((name) => join(directory, name));
  return files.find((file) => (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > 0);
}

function logsOf(directory: string, nodes: readonly string[]): Log[] {
  const found = nodes.flatMap((node) => {
    const file = logOf(join(directory, node));
    return file === undefined ? [] : [{ file, node }];
  });
  const common = found.length === 0 ? logOf(directory) : undefined;
  return [...found, ...(common === undefined ? [] : [{ file: common, node: '' }])].map((log) => ({
    ...log,
    lines: linesOf(log.file),
  }));
}

function sosLogs(top: string, [node = '']: readonly string[]): Log[] | undefined {
  const file = SOS_LOG_DIRECTORIES.map((name) => logOf(join(top, name))).find((each) => each !== undefined);
  return file === undefined ? undefined : [{ file, node, lines: linesOf(file) }];
}

function eventsOf(directory: string, nodes: readonly string[]): Map<string, readonly EventRecord[]> {
  const files = nodes.map((node) => [node, join(directory, node, EVENTS_FILE)] as const);
  const existing = files.filter(([, file]) => existsSync(file));
  return new Map(existing.map(([node, file]) => [node, readEvents(readFileSync(file, 'utf8'))]));
}

/** @throws CibError `EINVAL`, which names the file, if it is damaged */
function decodeFile<T>(file: string, decode: (bytes: Buffer) => T): T {
  const bytes = readFileSync(file);
  try {
    return decode(bytes);
  } catch (error) {
    throw new CibError('EINVAL', `cannot read ${file}: ${(error as Error).message}`);
  }
}

function linesOf(file: string): string[] {
  const text = decodeFile(file, (bytes) => (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8'));
  return text.replace(/\n$/, '').split('\n');
}

function resourcesOf(
  file: string | undefined,
): Pick<Report, 'configuration' | 'primitives' | 'groups' | 'clones' | 'bundles'> {
  const groups = new Map<string, string[]>();
  const clones = new Map<string, string[]>();
  const bundles = new Map<string, string[]>();
  const primitives: string[] = [];
  const root = file === undefined ? undefined : decodeFile(file, (bytes) => parseDocument(bytes.toString('utf8')));
  const configuration = root?.child('configuration');
  for (const element of configuration?.child('resources')?.walk() ?? []) {
    const inside = () => [...element.walk()].flatMap(({ name, id }) => (name === 'primitive' && id ? [id] : []));
    if (element.name === 'primitive') primitives.push(element.id ?? '');
    else if (element.name === 'group') groups.set(element.id ?? '', inside());
    else if (element.name === 'clone' || element.name === 'master') clones.set(element.id ?? '', inside());
    else if (element.name === 'bundle') bundles.set(element.id ?? '', inside());
  }
  return { configuration, primitives, groups, clones, bundles };
}

/** A regular expression for the ids of a bundle's container resources, whose number may have changed over time. */
export const containerPattern = (bundle: string): string => `${bundle.replaceAll('.', '\\.')}-(?:docker|podman)-[0-9]+`;
