import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { arch, homedir, release, type as systemName, version } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { devicesOf, readSettings } from '../../clients/sbd/sysconfig.js';
import { systemFile, userFile } from '../../command/crm-conf.js';
import { valuesAt } from '../../corosync/document.js';
import { changesSince } from '../../editing/journal.js';
import { configurationFile, readConfiguration } from '../../hosts/corosync/file.js';
import type { Runner } from '../../hosts/runner.js';
import { BUILD } from '../../os/build.js';
import { logFile, nodeDirectories } from '../../os/fs/directories.js';
import { isLab, isLabCopy } from '../../os/lab.js';
import { EVENTS_FILE } from '../../os/logging/events.js';
import { isActive, servicesBy } from '../../os/processes/services.js';
import { readStoredCib } from '../../store/stored.js';
import type { ReportContext } from '../context.js';
import { transitionGraph } from '../timeline/graph.js';
import type { Files } from './files.js';
import { eventsDenial, lineTime, MAIN_LOG, MAX_STAMP_BYTES, partsOf, readExtraFile, readLog } from './logs.js';
import type { GatherOptions } from './request.js';
import { DEFAULT_TRACE_DIRECTORY, traceDirectoriesIn, tracesIn } from './traces.js';

/** The state shared by a node's collectors. A failed collector does not stop the others. */
interface Collection {
  readonly context: ReportContext;
  readonly runner: Runner;
  readonly request: GatherOptions;
  readonly files: Files;
  warn(text: string): void;
}

const COLLECTORS: readonly ((collection: Collection) => Promise<void>)[] = [
  cluster,
  logs,
  events,
  journal,
  configurations,
  inputs,
  traces,
  sbd,
  permissions,
  systemInfo,
  systemState,
];
const SELECTIONS: Readonly<Record<NonNullable<GatherOptions['only']>, typeof COLLECTORS>> = {
  logs: [cluster, logs, events, journal],
  evidence: [cluster, events, logsBeforeEvents, membership],
  inputs: [inputs],
};
/** Host-wide collectors, which are skipped for lab nodes. */
const HOST_COLLECTORS: ReadonlySet<(typeof COLLECTORS)[number]> = new Set([journal, sbd, permissions]);

/**
 * Collects the local node's files.
 * @param warn receives the errors of collectors
 */
export async function gather(
  context: ReportContext,
  request: GatherOptions,
  warn: (text: string) => void,
): Promise<Files> {
  const files: Files = new Map();
  const runner = await context.runner();
  for (const collector of request.only ? SELECTIONS[request.only] : COLLECTORS) {
    if (isLab(context.env) && HOST_COLLECTORS.has(collector)) continue;
    try {
      await collector({ context, runner, request, files, warn });
    } catch (error) {
      const system = (error as NodeJS.ErrnoException).code !== undefined;
      if (!(error instanceof CibError) && !system) throw error;
      warn((error as Error).message);
    }
  }
  const excluded = request.without.map((name) => new RegExp(`^${name.split('*').map(escapeRegExp).join('.*')}$`));
  for (const path of [...files.keys()]) if (excluded.some((rule) => rule.test(basename(path)))) files.delete(path);
  return files;
}

const escapeRegExp = (text: string): string => text.replace(/[.+?^${}()|[\]\\]/g, '\\$&');

const put = ({ files }: Collection, path: string, text: string | Buffer): void => {
  files.set(path, Buffer.from(text));
};

const VIEWS: readonly [options: readonly string[], title: string][] = [
  [['-r1'], 'inactive resources'],
  [['-n1'], 'resources grouped by node'],
  [['-rf1'], 'resource fail counts'],
  [['-rnt1'], 'resource operation history with timing details'],
  [['-1', '--output-as=xml'], 'XML format'],
];

/** Collects the CIB and the status, or the stored CIB if the cluster is down. */
async function cluster(collection: Collection): Promise<void> {
  const { context } = collection;
  try {
    const client = await context.cib();
    put(collection, 'cib.xml', await client.queryText({ operation: 'query' }));
    put(collection, 'RUNNING', '');
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const file = join(context.cibDirectory, 'cib.xml');
    if (!existsSync(file)) throw new CibError('ENOENT', `Cannot find cib.xml in ${context.cibDirectory}`);
    put(collection, 'cib.xml', await readStoredCib(context.cibDirectory));
    put(collection, 'STOPPED', '');
    return;
  }
  if ((await context.currentDc()) === context.host) put(collection, 'DC', '');
  if (collection.request.only) return;
  let state = '';
  for (const [options, title] of VIEWS) {
    const { output, errorOutput } = await context.runTool('crm_mon', options);
    state += `\n#### Display cluster state with ${title}: crm_mon ${options.join(' ')} ####\n${output}${errorOutput}\n`;
  }
  put(collection, 'crm_mon.txt', state);
  const { parseXml } = await import('../../../cib/xml/parse.js');
  put(collection, 'configure_show.txt', context.show(parseXml(String(collection.files.get('cib.xml')))));
  const verdict = await context.runTool('crm_verify', ['-V', '-L']);
  put(collection, 'crm_verify.txt', verdict.output + verdict.errorOutput);
}

const OLD_LOG = '/var/log/pacemaker.log';
/** The output of a lab node's daemons. */
const LAB_OUTPUT = 'output.log';

async function mainLog({ context: { env }, runner, request }: Collection): Promise<string | undefined> {
  const hostLogFile = async () => env['PCMK_logfile'] ?? (await configuredLog(runner));
  const named = request.log ?? (isLab(env) ? undefined : await hostLogFile());
  return named ?? [logFile(env), OLD_LOG].find((file) => existsSync(file));
}

/** Collects logs and extra files. The cluster log is stored as `MAIN_LOG`, which history prefers. */
async function logs(collection: Collection): Promise<void> {
  const { context, runner, request } = collection;
  const { env } = context;
  const main = await mainLog(collection);
  const corosyncLogs = existsSync(configurationFile(env)) ? valuesAt(readConfiguration(env), 'logging.logfile') : [];
  const extra = request.extra.map((file) => file.replace(/^~(?=\/)/, env['HOME'] ?? homedir()));
  const collected = new Set<string>();
  const labOutputFiles = isLab(env) ? [join(nodeDirectories(env).logs, LAB_OUTPUT)] : [];
  for (const file of [main, ...corosyncLogs, ...labOutputFiles, systemFile(env), userFile(env), ...extra]) {
    if (file === undefined || collected.has(file)) continue;
    // Configuration files are collected whole. A log may exist only as rotated files.
    const isLog = !/\.(conf|ya?ml|xml|cfg)$/.test(file);
    if (existsSync(file) ? !statSync(file).isFile() : !isLog || partsOf(file, request).length === 0) continue;
    collected.add(file);
    const name = file === main ? MAIN_LOG : basename(file);
    const read = extra.includes(file) ? readExtraFile : readLog;
    const text = isLog ? await read(runner, file, request, context.now(), collection.warn) : readFileSync(file);
    // Corosync creates its log file even with `to_logfile: no`.
    if (text.length === 0 && corosyncLogs.includes(file)) continue;
    put(collection, collection.files.has(name) ? file.slice(1) : name, text);
  }
}

/** Collects the structured event log. */
async function events(collection: Collection): Promise<void> {
  const { context, runner, request } = collection;
  const directory = dirname((await mainLog(collection)) ?? logFile(context.env));
  const denial = eventsDenial(directory);
  if (denial) return collection.warn(denial);
  const text = await readLog(runner, join(directory, EVENTS_FILE), request, context.now(), collection.warn);
  if (text !== '') put(collection, EVENTS_FILE, text);
}

/** The text logs add nothing once the event log has begun. */
async function logsBeforeEvents(collection: Collection): Promise<void> {
  const { context, request, files } = collection;
  const first = lineTime(files.get(EVENTS_FILE)?.toString('utf8', 0, MAX_STAMP_BYTES) ?? '', context.now());
  const earlier = { ...collection, request: { ...request, extra: [], to: first ?? request.to } };
  await logs(earlier);
  if (first === undefined && !isLab(context.env)) await journal(earlier);
}

async function membership(collection: Collection): Promise<void> {
  const path = configurationFile(collection.context.env);
  const content = await collection.runner.read(undefined, path);
  if (content) put(collection, basename(path), content);
}

async function configuredLog(runner: Runner): Promise<string | undefined> {
  for (const file of ['/etc/sysconfig/pacemaker', '/etc/default/pacemaker']) {
    const text = (await runner.read(undefined, file))?.toString('utf8') ?? '';
    const found = /^ *PCMK_logfile *= *["']?([^"'\n]+)/m.exec(text)?.[1];
    if (found !== undefined) return found.trim();
  }
  return undefined;
}

const UNITS = ['pacemaker', 'corosync', 'sbd'];

async function journal(collection: Collection): Promise<void> {
  const { runner, request } = collection;
  const span = ['--since', `@${Math.floor(request.from / 1000)}`, '--until', `@${Math.ceil(request.to / 1000)}`];
  for (const unit of [undefined, ...UNITS]) {
    const which = unit === undefined ? [] : ['-u', unit];
    const line = ['journalctl', ...which, '-o', 'short-iso-precise', ...span, '--no-pager', '-q'];
    const { status, stdout } = await runner.run(undefined, line);
    if (status !== 0) return;
    // Remove journalctl's own markers.
    const text = stdout.replace(/^-- .* --\n/gm, '');
    if (text !== '') put(collection, unit === undefined ? 'journal.log' : `journal_${unit}.log`, text);
  }
}

const CONFIGURATIONS = ['/etc/booth/booth.conf', '/etc/drbd.conf', '/etc/os-release'];

async function configurations(collection: Collection): Promise<void> {
  const { runner } = collection;
  await membership(collection);
  for (const path of CONFIGURATIONS) {
    const content = await runner.read(undefined, path);
    if (content) put(collection, basename(path), content);
  }
  if (!(await isActive(servicesBy(runner), undefined, 'corosync'))) return;
  put(
    collection,
    'corosync_status.txt',
    await commandOutput(runner, [
      ['corosync-cfgtool', '-s'],
      ['corosync-quorumtool', '-s'],
      ['corosync-cpgtool', '-e'],
      ['corosync-cmapctl'],
    ]),
  );
}

/** With more inputs than this, no graphs are generated. */
const MAX_GRAPHS = 20;

/** Collects the scheduler inputs in the time range, plus the preceding input as a baseline for comparison. */
async function inputs(collection: Collection): Promise<void> {
  const { context, request } = collection;
  const directory = context.inputDirectory;
  if (!existsSync(directory)) return;
  const saved = readdirSync(directory)
    .filter((name) => /^pe-.*\.(bz2|xml)$/.test(name))
    .map((name) => ({ name, time: statSync(join(directory, name)).mtimeMs }))
    .filter(({ time }) => time <= request.to)
    .sort((a, b) => a.time - b.time);
  const found = saved
    .slice(
      Math.max(
        0,
        saved.findLastIndex(({ time }) => time < request.from),
      ),
    )
    .map(({ name }) => name);
  for (const name of found) {
    const path = join(directory, name);
    put(collection, `pengine/${name}`, readFileSync(path));
    if (request.quick || found.length > MAX_GRAPHS) continue;
    const graph = await transitionGraph(context, path);
    if (graph !== undefined) put(collection, `pengine/${name.replace(/\.(bz2|xml)$/, '')}.dot`, graph);
  }
}

async function traces({ context, request, files }: Collection): Promise<void> {
  if (isLabCopy(context.env)) return;
  // After `untrace`, only the journal knows the directory.
  const changes = files.has('RUNNING') ? await changesSince(await context.cib(), '0.0.0') : [];
  const sources = [String(files.get('cib.xml') ?? ''), ...changes.flatMap(({ patch, undo = '' }) => [patch, undo])];
  for (const directory of new Set([DEFAULT_TRACE_DIRECTORY, ...sources.flatMap(traceDirectoriesIn)])) {
    for (const [path, content] of tracesIn(directory, request)) files.set(path, content);
  }
}

async function sbd(collection: Collection): Promise<void> {
  const { runner } = collection;
  const settings = await readSettings(runner, undefined);
  if (!settings.exists) return;
  put(collection, 'sbd', settings.text);
  const lines = devicesOf(settings).flatMap((device) => [
    ['sbd', '-d', device, 'dump'],
    ['sbd', '-d', device, 'list'],
  ]);
  if (lines.length > 0) put(collection, 'sbd.txt', await commandOutput(runner, lines));
}

/** Directories that the daemons have to be able to write to. */
async function permissions(collection: Collection): Promise<void> {
  const { context, runner } = collection;
  const id = Number((await runner.run(undefined, ['id', '-u', context.daemonUser])).stdout.trim() || Number.NaN);
  const directories = [context.inputDirectory, context.cibDirectory];
  const lines = directories.map((directory) => {
    const stat = statSync(directory, { throwIfNoEntry: false });
    const verdict = !stat?.isDirectory()
      ? `${directory} is not a directory or does not exist`
      : stat.uid === id && (stat.mode & 0o7777) === 0o750
        ? 'OK'
        : `Permissions or ownership for ${directory} are incorrect`;
    return `##### Check perms for ${directory}: ${verdict}\n`;
  });
  put(collection, 'permissions.txt', lines.join(''));
}

const PACKAGES = [
  'pacemaker',
  'corosync',
  'crmsh',
  'metronome',
  'resource-agents',
  'fence-agents',
  'sbd',
  'booth',
  'drbd-utils',
];

async function systemInfo(collection: Collection): Promise<void> {
  const { runner } = collection;
  const { PACEMAKER_VERSION } = await import('../../../cib/document/product.js');
  const packages = await commandOutput(runner, [
    ['rpm', '-q', ...PACKAGES],
    ['dpkg-query', '-W', ...PACKAGES],
  ]);
  put(
    collection,
    'sysinfo.txt',
    [
      '##### System info #####',
      `Platform: ${systemName()}`,
      `Kernel release: ${release()}`,
      `Kernel version: ${version()}`,
      `Architecture: ${arch()}`,
      `Tools: metronome ${BUILD.id}, compatible with Pacemaker ${PACEMAKER_VERSION}`,
      '',
      '##### Installed cluster related packages #####',
      packages,
    ].join('\n'),
  );
}

const STATE: readonly (readonly string[])[] = [
  ['hostname'],
  ['uptime'],
  ['ps', 'axf'],
  ['ps', 'auxw'],
  ['top', '-b', '-n', '1'],
  ['ip', 'addr'],
  ['ip', '-s', 'link'],
  ['ip', 'n', 'show'],
  ['lsscsi'],
  ['lspci'],
  ['mount'],
  ['cat', '/proc/cpuinfo'],
  ['df'],
];

async function systemState(collection: Collection): Promise<void> {
  const { runner, request } = collection;
  const lines = request.quick ? STATE.filter(([name]) => name !== 'top' && name !== 'lspci') : STATE;
  put(collection, 'sysstats.txt', await commandOutput(runner, lines));
}

/** Runs commands and joins their output, skipping those that are not installed. */
async function commandOutput(runner: Runner, lines: readonly (readonly string[])[]): Promise<string> {
  let text = '';
  for (const line of lines) {
    const { status, stdout, stderr } = await runner.run(undefined, line);
    if (status !== 127) text += `##### Run "${line.join(' ')}" #####\n${stdout}${status === 0 ? '' : stderr}\n`;
  }
  return text;
}
