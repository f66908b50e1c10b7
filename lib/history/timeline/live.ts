import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError, fromSystemError, ignoreCibError } from '../../../cib/result/error.js';
import { clusterNodes } from '../../hosts/members.js';
import { logFile } from '../../os/fs/directories.js';
import type { ReportContext } from '../context.js';
import { eventsDenial } from '../report/logs.js';
import { collectReport } from '../report/report.js';
import type { ReportOptions } from '../report/request.js';
import { Explorer } from './explorer.js';
import { LIVE } from './report.js';

/** Reports of the live cluster, cached because collection is slow. */

const HOUR = 3_600_000;
const CACHE_LIFETIME_MS = 6 * HOUR;

export interface LiveReportOptions {
  /** Milliseconds since 1970; defaults to the user's preference. */
  readonly from?: number | undefined;
  /** Defaults to all nodes. */
  readonly nodes?: readonly string[] | undefined;
  /** Bypass the cache. */
  readonly force: boolean;
  /** The default report options. */
  defaults(): Promise<ReportOptions>;
}

/**
 * Opens a report of all reachable nodes, collecting it if necessary.
 * @param cache the cache directory
 * @throws CibError if collection fails on every node
 */
export async function openLive(context: ReportContext, cache: string, request: LiveReportOptions): Promise<Explorer> {
  const directory = join(cache, LIVE);
  const cacheKey = await cacheKeyOf(context);
  const cached = request.force ? undefined : cachedReport(directory, context.now().getTime(), cacheKey);
  const usable = cached && !(request.from !== undefined && request.from < cached.from) && request.nodes === undefined;
  // A collection gives this warning itself.
  const denial = usable && eventsDenial(dirname(logFile(context.env)));
  if (denial) context.say('warning', denial);
  const live = usable ? cached : await collect(context, directory, request, cacheKey);
  const explorer = Explorer.open(directory, LIVE);
  explorer.live = live;
  return explorer;
}

/** Whether the report still matches the selected cluster and its CIB version. */
export const isCurrent = async ({ live }: Explorer, context: ReportContext): Promise<boolean> =>
  live?.of === (await cacheKeyOf(context));

/** The environment variables that select the cluster. */
const CLUSTER_VARIABLES = [
  'METRONOME_LAB',
  'METRONOME_DIR',
  'METRONOME_NODE',
  'CIB_file',
  'CIB_shadow',
  'PCMK_cib_socket',
];

/** Identifies the cluster and its CIB version. A change of either invalidates the cache. */
async function cacheKeyOf(context: ReportContext): Promise<string> {
  const place = CLUSTER_VARIABLES.flatMap((name) => (context.env[name] ? [`${name}=${context.env[name]}`] : []));
  let version = '';
  try {
    const reply = await (await context.cib()).call({ operation: 'query', section: 'crm_config' });
    version = Object.values(reply.version).join('.');
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
  }
  return [...place, version].join(' ');
}

const stampFile = (directory: string): string => `${directory}.json`;

function cachedReport(directory: string, now: number, cacheKey: string): Explorer['live'] {
  try {
    const { from, made, of, nodes } = JSON.parse(readFileSync(stampFile(directory), 'utf8'));
    const isValid =
      of === cacheKey && statSync(directory).isDirectory() && made <= now && now - made < CACHE_LIFETIME_MS;
    // A report of selected nodes would hide the events of the others.
    return isValid && nodes === undefined ? { from, made, of } : undefined;
  } catch {
    return undefined;
  }
}

async function collect(
  context: ReportContext,
  directory: string,
  { from, nodes, defaults }: LiveReportOptions,
  cacheKey: string,
): Promise<NonNullable<Explorer['live']>> {
  context.say('info', 'Retrieving information from cluster nodes, please wait...');
  try {
    mkdirSync(dirname(directory), { recursive: true, mode: 0o700 });
  } catch (error) {
    throw fromSystemError(error, `${(error as Error).message} (set path.cache to use another directory)`);
  }
  const options = await defaults();
  const made = context.now().getTime();
  const known = nodes ?? (options.nodes.length > 0 ? options.nodes : await clusterNodes(context).catch(ignoreCibError));
  const request = {
    ...options,
    ...(from === undefined ? {} : { from }),
    // The local logs are useful even if the cluster's nodes are unknown.
    nodes: known ?? [context.host],
    destination: directory,
    directory: true,
    overwrite: true,
    quick: true,
    // The cache is private to this user, so nothing is masked.
    hidden: [],
  };
  try {
    await collectReport(context, request);
  } catch (error) {
    if (!(error instanceof CibError) || request.nodes.includes(context.host) || nodes) throw error;
    // No node is reachable, so fall back to the local logs.
    await collectReport(context, { ...request, nodes: [context.host] });
  }
  writeFileSync(stampFile(directory), JSON.stringify({ from: request.from, made, of: cacheKey, nodes }));
  return { from: request.from, made, of: cacheKey };
}
