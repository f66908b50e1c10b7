import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError, fromSystemError, ignoreCibError } from '../../../cib/result/error.js';
import { clusterNodes } from '../../hosts/members.js';
import type { ReportContext } from '../context.js';
import { collectInputs, collectReport } from '../report/report.js';
import type { FetchInputs, ReportOptions } from '../report/request.js';
import { Explorer } from './explorer.js';
import { LIVE } from './report.js';

/** Reports of the live cluster. Only the collecting process reuses one, because logs grow without a change of the CIB. */

export interface LiveReportOptions {
  /** Milliseconds since 1970; defaults to the user's preference. */
  readonly from?: number | undefined;
  /** Defaults to all nodes. */
  readonly nodes?: readonly string[] | undefined;
  /**
   * Collect only the CIB and the logs, or only the part of them that the analysis of incidents needs. A scheduler input
   * is then fetched when it is read. By default, the report has the CIB, the logs and all inputs.
   */
  readonly only?: 'logs' | 'evidence';
  /** The default report options. */
  defaults(): Promise<ReportOptions>;
}

/**
 * Collects and opens a report of all reachable nodes.
 * @param cache the cache directory
 * @throws CibError if collection fails on every node
 */
export async function openLive(context: ReportContext, cache: string, request: LiveReportOptions): Promise<Explorer> {
  const directory = join(cache, LIVE);
  const { collected, ...live } = await collect(context, directory, request);
  const explorer = Explorer.open(directory, LIVE);
  explorer.live = live;
  const fetchInputs: FetchInputs = (node, span) =>
    collectInputs(context, { ...collected, ...span }, node).catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      context.say('warning', `cannot read the scheduler inputs of ${node}: ${error.message}`);
    });
  if (request.only) explorer.fetchInputs = fetchInputs;
  else await Promise.all(explorer.report.nodes.map((node) => fetchInputs(node, collected)));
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

/** Identifies the cluster and its CIB version. A change of either outdates a report. */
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

async function collect(
  context: ReportContext,
  directory: string,
  { from, nodes, defaults, only = 'logs' }: LiveReportOptions,
): Promise<NonNullable<Explorer['live']> & { readonly collected: ReportOptions }> {
  const of = await cacheKeyOf(context);
  context.say('info', 'Retrieving information from cluster nodes, please wait...');
  try {
    mkdirSync(dirname(directory), { recursive: true, mode: 0o700 });
  } catch (error) {
    throw fromSystemError(error, `${(error as Error).message} (set path.cache to use another directory)`);
  }
  const options = await defaults();
  const made = context.now().getTime();
  const known = nodes ?? (options.nodes.length > 0 ? options.nodes : await clusterNodes(context).catch(ignoreCibError));
  const request: ReportOptions = {
    ...options,
    only,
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
  return { from: request.from, made, of, collected: request };
}
