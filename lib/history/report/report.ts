import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { nodeError, onEach } from '../../hosts/fanout.js';
import { clusterNodes } from '../../hosts/members.js';
import type { Runner } from '../../hosts/runner.js';
import { writeDurably } from '../../os/fs/write.js';
import { HostError } from '../../os/processes/host-error.js';
import { crmOnPeers } from '../../os/processes/subdaemon.js';
import type { ReportContext } from '../context.js';
import { analyse, eventsIn } from './analysis.js';
import { type Files, tar, untar } from './files.js';
import { gather } from './gather.js';
import { MAIN_LOG } from './logs.js';
import { DEFAULT_RULES, reportMask } from './mask.js';
import type { GatherOptions, ReportOptions } from './request.js';
import { isTrace } from './traces.js';

export interface Collected {
  readonly path: string;
  /** The nodes whose collection succeeded. */
  readonly nodes: readonly string[];
  /** Milliseconds since 1970. */
  readonly from: number;
  readonly to: number;
}

/** File extensions by compressor. */
const EXTENSIONS: Readonly<Record<string, string>> = { gzip: '.gz', bzip2: '.bz2', xz: '.xz' };

/**
 * Collects the nodes' logs, state and configuration into a directory or an archive.
 * @throws CibError `EEXIST` if the directory exists; `ENXIO` if collection fails on every node
 */
export async function collectReport(context: ReportContext, options: ReportOptions): Promise<Collected> {
  const path = destinationOf(options);
  const runner = await context.runner(options.login);
  const nodes = await nodesFor(context, options);
  const results = await onEach(nodes, (node) => filesOf(context, runner, node, options));
  const files: Files = new Map();
  for (const result of results) {
    if (!result.ok) context.say('warning', nodeError(result.node, result.error));
    else for (const [name, content] of result.value) files.set(`${result.node}/${name}`, content);
  }
  const collected = results.filter(({ ok }) => ok).map(({ node }) => node);
  if (collected.length === 0) throw new CibError('ENXIO', 'could not collect data from any node');
  await hideSecrets(context, files, options);
  describe(context, files, collected, options);
  if (!options.only) addPacemakerLogs(files, collected);
  await write(files, path, options, context.now().getTime(), await compressor(runner, options));
  return { path, nodes: collected, from: options.from, to: options.to };
}

/** Adds a node's scheduler inputs of a time range to the directory of a report. */
export async function collectInputs(context: ReportContext, options: ReportOptions, node: string): Promise<void> {
  const files = await filesOf(context, await context.runner(options.login), node, { ...options, only: 'inputs' });
  writeInto(join(options.destination, node), new Map([...files].filter(([name]) => dirname(name) === 'pengine')));
}

/**
 * Readers of crmsh's reports look for the main log under its own name. `MAIN_LOG` is needed too: without it, crmsh's
 * history reads the less detailed `journal.log`.
 */
function addPacemakerLogs(files: Files, nodes: readonly string[]): void {
  for (const node of nodes) {
    const log = files.get(`${node}/${MAIN_LOG}`);
    const path = `${node}/pacemaker.log`;
    if (log && !files.has(path)) files.set(path, log);
  }
}

function destinationOf({ destination, directory, overwrite, compressor: program }: ReportOptions): string {
  const parent = dirname(destination);
  if (!existsSync(parent)) throw new CibError('ENOENT', `Directory ${parent} does not exist`);
  // Overwriting `.` or `..` would delete the working directory.
  const isDotDirectory = directory && ['.', '..'].includes(basename(destination));
  if (isDotDirectory || !/^[\w.+-]+$/.test(basename(destination))) {
    throw new CibError('EINVAL', `${basename(destination)} is invalid file name`);
  }
  if (directory && existsSync(destination) && !overwrite) {
    throw new CibError('EEXIST', `Destination directory ${destination} exists, please cleanup or use -Z option`);
  }
  return directory ? destination : `${destination}.tar${EXTENSIONS[program] ?? '.gz'}`;
}

async function nodesFor(context: ReportContext, { nodes, single }: ReportOptions): Promise<readonly string[]> {
  if (single) return [context.host];
  if (nodes.length > 0) return [...new Set(nodes)];
  if (!context.alone) return clusterNodes(context);
  context.say('warning', 'ssh is disabled by the option core.no_ssh: this node only');
  return [context.host];
}

/** Encodes the options as one shell-safe argument. */
export const encodeOptions = (options: GatherOptions): string =>
  Buffer.from(JSON.stringify(options)).toString('base64url');

/** @throws SyntaxError if the encoding is invalid */
export const decodeOptions = (word: string): GatherOptions =>
  JSON.parse(Buffer.from(word, 'base64url').toString('utf8'));

/** Prefixes the archive in a remote collector's output. */
const MARK = 'REPORT:';
/** Distinguishes a remote collector's warnings from ssh's own output, such as a banner. */
const WARNING_MARK = 'REPORT WARNING: ';

async function filesOf(context: ReportContext, runner: Runner, node: string, options: ReportOptions): Promise<Files> {
  const { from, to, extra, without, log, quick, only, verbose } = options;
  if (verbose) context.say('info', `Collecting from ${node}`);
  const part: GatherOptions = { from, to, extra, without, quick, only, ...(log === undefined ? {} : { log }) };
  if (node === context.host) return gather(context, part, (text) => context.say('warning', text));
  const { status, stdout, stderr } = await runner.run(node, [
    crmOnPeers(),
    'report',
    '__collector',
    encodeOptions(part),
  ]);
  const line = stdout.split('\n').find((each) => each.startsWith(MARK));
  if (status !== 0 || line === undefined) {
    throw new HostError('EIO', node, `collection failed: ${stderr.trim().split('\n').at(-1) || `status ${status}`}`);
  }
  for (const text of stderr.split('\n'))
    if (text.startsWith(WARNING_MARK)) context.say('warning', `${node}: ${text.slice(WARNING_MARK.length)}`);
  return untar(gunzipSync(Buffer.from(line.slice(MARK.length), 'base64')));
}

/** Collects the local files for a requesting node, encoded as one line. */
export async function gatherForPeer(
  context: ReportContext,
  options: GatherOptions,
  warn: (text: string) => void,
): Promise<string> {
  const files = await gather(context, options, (text) => warn(`${WARNING_MARK}${text}`));
  return `${MARK}${gzipSync(await tar(files, context.now().getTime())).toString('base64')}\n`;
}

const isText = (path: string): boolean => !/\.(gz|bz2|xz|zst)$/.test(path);

async function hideSecrets(context: ReportContext, files: Files, { hidden }: ReportOptions): Promise<void> {
  if (hidden?.length === 0) return;
  const cibs = [...files].filter(([path]) => path.endsWith('/cib.xml')).map(([, content]) => content.toString('utf8'));
  const mask = reportMask(hidden ?? DEFAULT_RULES, cibs, context.env);
  if (!hidden) {
    if (!mask.needed) return;
    context.say('warning', 'Some PE/CIB/log files contain possibly sensitive data');
    context.say('warning', 'Using "-s" option can replace sensitive data');
    return;
  }
  const hideInCib = (text: string) => mask.hideInCib(text, context.now().getTime());
  // Older inputs and traces can have secrets even if the CIB has none now.
  for (const [path, content] of files) {
    if (isText(path)) {
      const text = content.toString('utf8');
      const hide = /^\s*<cib\b/.test(text) ? hideInCib : mask.hide;
      const masked = isTrace(path) ? mask.hideInTrace(text) : await hide(text);
      if (masked !== text) files.set(path, Buffer.from(masked));
    } else if (path.endsWith('.bz2')) {
      try {
        files.set(path, await maskedInput(path, content, hideInCib));
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        files.delete(path);
        context.say('warning', `Omitting ${path}, which cannot be checked for secrets: ${error.message}`);
      }
    }
  }
}

/**
 * Masks a compressed scheduler input.
 * @throws CibError `EIO` if it is unreadable, and so must be omitted
 */
async function maskedInput(path: string, content: Buffer, hide: (text: string) => Promise<string>) {
  const { compress, decompress } = await import('../../os/fs/compression.js');
  const text = Buffer.from(decompress('bzip2', content, path)).toString('utf8');
  const masked = await hide(text);
  return masked === text ? content : Buffer.from(compress('bzip2', Buffer.from(masked), path));
}

function describe(
  context: ReportContext,
  files: Files,
  nodes: readonly string[],
  { call, patterns, only }: ReportOptions,
): void {
  const description = `What happened, and what should have happened instead?

Date: ${context.now().toString()}
By: crm report ${call}
Subject: [short problem description]
Severity: [choose one] enhancement minor normal major critical blocking
--------------------------------------------------------

Detailed description:

`;
  files.set('description.txt', Buffer.from(description));
  if (only) return;
  files.set('analysis.txt', Buffer.from(analyse(files, nodes, patterns)));
  const resources = resourcesIn(files, nodes);
  files.set('events.txt', Buffer.from(eventsIn(files, nodes, resources, context.now())));
}

function resourcesIn(files: Files, nodes: readonly string[]): string[] {
  const cib = nodes.flatMap((node) => files.get(`${node}/cib.xml`) ?? [])[0];
  if (!cib) return [];
  const elements = parseXml(cib.toString('utf8')).child('configuration')?.child('resources')?.walk() ?? [];
  return [...elements].flatMap(({ name, id }) => (name === 'primitive' && id !== undefined ? [id] : []));
}

type Compress = (bytes: Buffer, path: string) => Buffer;

async function compressor(runner: Runner, { directory, compressor: program }: ReportOptions): Promise<Compress> {
  if (directory || program === 'gzip') return (bytes) => gzipSync(bytes);
  if (!(program in EXTENSIONS))
    throw new CibError(
      'EINVAL',
      `invalid compression program ${program}: expected one of ${Object.keys(EXTENSIONS).join(', ')}`,
    );
  if ((await runner.run(undefined, [program, '--version'])).status === 127) {
    throw new CibError('ENOENT', `${program} is not installed`);
  }
  const { spawnSync } = await import('node:child_process');
  return (bytes, path) => {
    const { status, stdout, stderr } = spawnSync(program, ['-c'], { input: bytes, maxBuffer: 2 ** 31 });
    if (status !== 0) throw new CibError('EIO', `${path}: ${program} failed: ${stderr?.toString().trim() ?? ''}`);
    return stdout;
  };
}

/** The directory in an archive has the name of the archive. */
async function write(
  files: Files,
  path: string,
  { destination, directory, overwrite }: ReportOptions,
  now: number,
  pack: Compress,
) {
  const name = basename(destination);
  try {
    if (!directory) {
      const inside = new Map([...files].map(([file, content]) => [`${name}/${file}`, content]));
      writeDurably(path, pack(await tar(inside, now), path), 0o600);
      return;
    }
    if (overwrite && statSync(path, { throwIfNoEntry: false })) rmSync(path, { recursive: true });
    mkdirSync(path, { mode: 0o700 });
    writeInto(path, files);
  } catch (error) {
    throw fromSystemError(error, `${path}: ${(error as Error).message}`);
  }
}

function writeInto(directory: string, files: Files): void {
  for (const [file, content] of files) {
    mkdirSync(dirname(join(directory, file)), { recursive: true });
    writeFileSync(join(directory, file), content);
  }
}
