import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { clusterNodes } from '../../hosts/members.js';
import type { ReportContext } from '../context.js';
import { collectReport } from '../report/report.js';
import type { ReportOptions } from '../report/request.js';
import { Explorer } from './explorer.js';
import { LIVE } from './report.js';

/** A report of the cluster as it is, kept for a while: to make one takes its time. */

const HOUR = 3_600_000;
/** So long it is taken as it is, unless something else is asked for. */
const RECENT = 6 * HOUR;

export interface LiveReportOptions {
  /** Milliseconds since 1970; from where the user's options say if absent. */
  readonly from?: number | undefined;
  /** All of the cluster if absent. */
  readonly nodes?: readonly string[] | undefined;
  /** However new the last one is. */
  readonly anew: boolean;
  /** What reports are like, if nothing else is said. */
  usual(): Promise<ReportOptions>;
}

/**
 * Look at the cluster itself: its logs, transitions and configuration, of all nodes that can be reached.
 * @param cache where what was collected is kept for a while
 * @throws CibError if there is nothing to be told of
 */
export async function openLive(context: ReportContext, cache: string, request: LiveReportOptions): Promise<Explorer> {
  const directory = join(cache, LIVE);
  const subject = await subjectOf(context);
  const kept = request.anew ? undefined : keptSince(directory, context.now().getTime(), subject);
  const usable = kept && !(request.from !== undefined && request.from < kept.from) && request.nodes === undefined;
  const live = usable ? kept : await make(context, directory, request, subject);
  const explorer = Explorer.open(directory, LIVE);
  explorer.live = live;
  return explorer;
}

/** Whether nothing has happened in the cluster since, and the same one is looked at. */
export const isCurrent = async ({ live }: Explorer, context: ReportContext): Promise<boolean> =>
  live?.of === (await subjectOf(context));

/** What decides which cluster is looked at. */
const LEADS_TO = ['METRONOME_LAB', 'METRONOME_DIR', 'METRONOME_NODE', 'CIB_file', 'CIB_shadow', 'PCMK_cib_socket'];

/** The cluster that is looked at, and its state: what was collected of another, or before something happened, will not do. */
async function subjectOf(context: ReportContext): Promise<string> {
  const place = LEADS_TO.flatMap((name) => (context.env[name] ? [`${name}=${context.env[name]}`] : []));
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

function keptSince(directory: string, now: number, subject: string): Explorer['live'] {
  try {
    const { from, made, of } = JSON.parse(readFileSync(stampFile(directory), 'utf8'));
    const there = of === subject && statSync(directory).isDirectory() && made <= now && now - made < RECENT;
    return there ? { from, made, of } : undefined;
  } catch {
    return undefined;
  }
}

async function make(
  context: ReportContext,
  directory: string,
  { from, nodes, usual }: LiveReportOptions,
  subject: string,
): Promise<NonNullable<Explorer['live']>> {
  context.say('info', 'Retrieving information from cluster nodes, please wait...');
  try {
    mkdirSync(dirname(directory), { recursive: true, mode: 0o700 });
  } catch (error) {
    throw fromSystemError(error, `${(error as Error).message} (set path.cache to use another directory)`);
  }
  const asked = await usual();
  const made = context.now().getTime();
  const request = {
    ...asked,
    ...(from === undefined ? {} : { from }),
    nodes: nodes ?? (asked.nodes.length > 0 ? asked.nodes : await nodesOr(context, [context.host])),
    destination: directory,
    directory: true,
    overwrite: true,
    quick: true,
    // It stays here, for this user alone.
    hidden: [],
  };
  try {
    await collectReport(context, request);
  } catch (error) {
    if (!(error instanceof CibError) || request.nodes.includes(context.host) || nodes) throw error;
    // None of them can be reached: what this node has is better than nothing.
    await collectReport(context, { ...request, nodes: [context.host] });
  }
  writeFileSync(stampFile(directory), JSON.stringify({ from: request.from, made, of: subject }));
  return { from: request.from, made, of: subject };
}

/** This node has logs to look at even if nobody says what cluster it is of. */
async function nodesOr(context: ReportContext, otherwise: string[]): Promise<string[]> {
  try {
    return await clusterNodes(context);
  } catch (error) {
    if (error instanceof CibError) return otherwise;
    throw error;
  }
}
