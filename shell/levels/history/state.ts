import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { isBounded, type TimeRange } from '../../../lib/history/range.js';
import type { ReportOptions } from '../../../lib/history/report/request.js';
import { Explorer } from '../../../lib/history/timeline/explorer.js';
import type { LiveReportOptions } from '../../../lib/history/timeline/live.js';
import { LIVE } from '../../../lib/history/timeline/report.js';
import { loadSession, requireSession } from '../../../lib/history/timeline/sessions.js';
import { readArguments, takeOptions } from '../../grammar/take-options.js';
import { plainWords } from '../../grammar/words.js';
import type { Session } from '../../session.js';
import { REPORT_GRAMMAR, reportOptions } from '../root/report_options.js';
import { historyCache, reportContext } from './context.js';

const explorers = new WeakMap<Session, Explorer>();

/**
 * The selected source, which defaults to the -H option and then to the live cluster.
 * @throws CibError if it cannot be opened
 */
export async function explorerOf(session: Session): Promise<Explorer> {
  const chosen = explorers.get(session);
  if (chosen) return chosen;
  return selectSource(session, session.options.history ?? LIVE);
}

/**
 * Selects the live cluster, a report or a saved session.
 * @throws CibError if it does not exist
 */
export async function selectSource(session: Session, source: string): Promise<Explorer> {
  const explorer = source === LIVE ? await openLive(session) : await openSource(session, source);
  setExplorer(session, explorer);
  return explorer;
}

const openSource = (session: Session, source: string): Promise<Explorer> | Explorer =>
  existsSync(source) ? Explorer.open(source) : openSavedSession(session, source);

/** @param subdirectory of the cache */
async function openLive(
  session: Session,
  request: Partial<LiveReportOptions> = {},
  subdirectory = '',
): Promise<Explorer> {
  const [live, context, cache] = await Promise.all([
    import('../../../lib/history/timeline/live.js'),
    reportContext(session),
    historyCache(session),
  ]);
  const defaults = () => defaultReportOptions(session);
  return live.openLive(context, join(cache, subdirectory), {
    nodes: nodes.get(session),
    defaults,
    ...request,
  });
}

/** The report options from the user's preferences. */
export async function defaultReportOptions(session: Session): Promise<ReportOptions> {
  const words = (await session.preferences()).get('core.report_tool_options').split(/\s+/).filter(Boolean);
  const command = { name: 'report', grammar: REPORT_GRAMMAR };
  const given = takeOptions(session, command, plainWords(['report', ...words]), '');
  return reportOptions(session, readArguments(session, command, given));
}

/** In the cache, apart from the report that later lines use. */
const EARLIER_REPORT = '.earlier';
const EVIDENCE_REPORT = '.evidence';
const MAX_REPORT_AGE_MS = 60_000;
const nodes = new WeakMap<Session, readonly string[]>();

/** Selects the nodes whose logs are collected. */
export async function setNodes(session: Session, names: readonly string[]): Promise<void> {
  nodes.set(session, names);
  if (explorers.get(session)?.live) await refreshLive(session, { force: true });
}

interface Refresh extends Partial<LiveReportOptions> {
  /** Collect however new the report is. */
  readonly force?: boolean;
}

/** Collects a live report again if it is a minute old or begins too late. The filters are preserved. */
export async function refreshLive(session: Session, { force, ...request }: Refresh = {}): Promise<Explorer> {
  if (!hasSource(session)) {
    const first = await openLive(session, request);
    setExplorer(session, first);
    return first;
  }
  const old = await explorerOf(session);
  if (!old.live) return old;
  const stale = session.now().getTime() - old.live.made >= MAX_REPORT_AGE_MS;
  const startsTooLate = request.from !== undefined && request.from < old.live.from;
  if (!stale && !startsTooLate && !force) return old;
  const from = Math.min(request.from ?? old.live.from, old.live.from);
  const explorer = await openLive(session, { ...request, from });
  explorer.session = old.session;
  explorer.detail = old.detail;
  explorer.excluded = old.excluded;
  explorer.from = old.from;
  explorer.to = old.to;
  setExplorer(session, explorer);
  return explorer;
}

/** As `explorerOf`, but refreshes a live report if it is a minute old or the CIB has changed. */
export async function currentExplorer(session: Session): Promise<Explorer> {
  const explorer = await explorerOf(session);
  if (!explorer.live) return explorer;
  const { isCurrent } = await import('../../../lib/history/timeline/live.js');
  return refreshLive(session, { force: !(await isCurrent(explorer, await reportContext(session))) });
}

/**
 * The source as one line sees it. Its range replaces the limit, and leaves no trace in later lines.
 * @param unbounded opens the source for a line without a range
 */
export async function explorerIn(session: Session, range: TimeRange, unbounded = explorerOf): Promise<Explorer> {
  if (!isBounded(range)) return unbounded(session);
  const selected = hasSource(session) ? await explorerOf(session) : undefined;
  if (selected && !selected.live) return selected.within(range);
  const usualFrom = (await defaultReportOptions(session)).from;
  const from = await startOf(session, range);
  if (from < (selected?.live?.from ?? usualFrom)) {
    const earlier = (await openLive(session, { from }, EARLIER_REPORT)).within(range);
    earlier.detail = selected?.detail ?? 0;
    earlier.excluded = selected?.excluded ?? [];
    return earlier;
  }
  await currentExplorer(session);
  return (await refreshLive(session, { from })).within(range);
}

/**
 * The source for the analysis of incidents. Of the live cluster, that is a report of its own, which lacks the text logs
 * and scheduler inputs.
 * @param earliest the latest time at which that report may begin
 */
export async function evidenceIn(
  session: Session,
  range: TimeRange,
  earliest = Number.POSITIVE_INFINITY,
): Promise<Explorer> {
  const selected = explorers.get(session) ?? (sourceOf(session) === LIVE ? undefined : await explorerOf(session));
  if (selected && !selected.live) return isBounded(range) ? selected.within(range) : selected;
  // What happened before the range can explain what happened in it.
  const from = Math.min(earliest, await startOf(session, range), selected?.live?.from ?? (await startOf(session, {})));
  const explorer = await openLive(session, { from, only: 'evidence' }, EVIDENCE_REPORT);
  session.mask.addConfiguration('history', () => explorer.report.configuration);
  if (isBounded(range)) return explorer.within(range);
  explorer.from = selected?.from;
  explorer.to = selected?.to;
  return explorer;
}

/** Where a live report for a range begins. Without `--since`, it has its usual length. */
async function startOf(session: Session, { since, until }: TimeRange): Promise<number> {
  const now = session.now().getTime();
  return since ?? Math.min(until ?? now, now) - (now - (await defaultReportOptions(session)).from);
}

async function openSavedSession(session: Session, name: string): Promise<Explorer> {
  try {
    requireSession(await historyCache(session), name);
  } catch (error) {
    if (error instanceof CibError) throw new CibError('ENOENT', `source ${name} doesn't exist`);
    throw error;
  }
  return restoreSession(session, name);
}

export const restoreSession = async (session: Session, name: string): Promise<Explorer> =>
  loadSession(await historyCache(session), name, (from) => openLive(session, { from }));

/** Whether a source has been selected. */
export const hasSource = (session: Session): boolean => explorers.has(session) || session.options.history !== undefined;
export function setExplorer(session: Session, explorer: Explorer): void {
  explorers.set(session, explorer);
  session.mask.addConfiguration('history', () => explorer.report.configuration);
}

/** Returns to the default source if this saved session is the current one. */
export function closeSavedSession(session: Session, name: string): void {
  if (explorers.get(session)?.session === name) explorers.delete(session);
}

export const sourceOf = (session: Session): string =>
  explorers.get(session)?.report.source ?? session.options.history ?? 'live';
