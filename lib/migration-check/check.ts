/** `crm cluster migrate --check`: evidence of how metronome would run a cluster. It changes nothing. */

import { pairsOf } from '../../cib/cluster/context.js';
import { withoutInstance } from '../../cib/cluster/find.js';
import { bundleOf, withinAll } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { dcVersionOf, hasMetronomeDc, isOlder } from '../../cib/document/release.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import type { AgentCatalog } from '../agents/catalog.js';
import type { InstalledScheduler } from '../clients/cib/capabilities.js';
import { configurationFindings, fenceTargetFindings, type MigrationFinding, unchecked } from './findings.js';
import { type Disagreement, type Replay, replay } from './replay.js';
import type { SavedInput, Source } from './sources.js';

export const VERDICTS = ['ready', 'review', 'unsupported'] as const;

export interface MigrationCheck {
  /** The Pacemaker version used for the comparison, and the version that ran the cluster. */
  readonly installed?: string;
  readonly cluster?: string;
  /** `total` includes the current CIB. `omitted` counts the saved inputs beyond the limit. */
  readonly inputs: Readonly<Record<'total' | 'agree' | 'differ' | 'skipped' | 'omitted', number>>;
  /** Newest first. */
  readonly differences: readonly ({ readonly input: string; readonly time: string } & Disagreement)[];
  readonly findings: readonly MigrationFinding[];
  readonly verdict: (typeof VERDICTS)[number];
}

export interface CheckRequest {
  readonly source: Source;
  readonly installed: { readonly version: string; readonly scheduler: InstalledScheduler } | undefined;
  readonly agents?: AgentCatalog;
  /** Replay only this many saved inputs, the newest. */
  readonly limit: number;
  readonly now: number;
  progress(done: number, total: number): void;
}

type Replayed = Replay & { readonly input: string; readonly now: number };

const CURRENT = 'current CIB';
/** Inputs that are fetched and replayed at once. */
const BATCH_SIZE = 4;

export async function checkMigration(request: CheckRequest): Promise<MigrationCheck> {
  const { source, installed, limit, progress } = request;
  // Newest first.
  const unread = source.inputs.toSorted(
    (a, b) => b.written - a.written || b.name.localeCompare(a.name, 'en', { numeric: true }),
  );
  // A report's CIB was current when its last input was saved.
  const now = (source.isReport && unread[0]?.written) || request.now;
  const current = await replayCib(CURRENT, source.cib, now, request);
  const saved: Replayed[] = [];
  while (unread.length > 0 && saved.length < limit) {
    progress(saved.length + 1, Math.min(saved.length + unread.length, limit) + 1);
    const batch = unread.splice(0, Math.min(BATCH_SIZE, limit - saved.length));
    for (const result of await Promise.all(batch.map((each) => replaySaved(each, request))))
      if (result) saved.push(result);
  }
  const results = [current, ...saved];
  const differences = results.flatMap(({ input, now, ...result }) => {
    if (result.kind !== 'differs') return [];
    const { kind: _, ...disagreement } = result;
    return { input, time: new Date(now).toISOString(), ...disagreement };
  });
  const agree = results.filter(({ kind }) => kind === 'agrees').length;
  const total = results.length;
  const differ = differences.length;
  const cluster = dcVersionOf(source.cib);
  const findings = [
    ...configurationFindings(source.cib),
    ...(await fenceTargetFindings(source.cib, request.agents)),
    ...interruptions(current),
    ...(current.kind === 'rejected' ? [] : await changedSettings(source.cib, now)),
    ...source.findings,
    ...replayFindings(results),
  ];
  if (saved.length + unread.length === 0) findings.push(unchecked('no saved scheduler inputs were found'));
  if (installed && cluster && installed.version !== cluster)
    findings.push(unchecked(`the cluster ran Pacemaker ${cluster}, but the comparison is with ${installed.version}`));
  const isClean = findings.length === 0 && differ === 0;
  return {
    ...(installed && { installed: installed.version }),
    ...(cluster && { cluster }),
    inputs: { total, agree, differ, skipped: total - agree - differ, omitted: unread.length },
    differences,
    findings,
    verdict: findings.some(({ level }) => level === 'error') ? 'unsupported' : isClean ? 'ready' : 'review',
  };
}

async function replayCib(input: string, cib: Element, now: number, request: CheckRequest): Promise<Replayed> {
  const sanitized = request.source.isReport;
  return { input, now, ...(await replay(cib, { now, sanitized }, request.installed?.scheduler)) };
}

/**
 * @returns undefined if metronome saved the input before a migration back. Pacemaker never ran on it, and 2.1.5
 *   misreads its node states.
 */
async function replaySaved({ name, written, read }: SavedInput, request: CheckRequest): Promise<Replayed | undefined> {
  try {
    const cib = parseDocument(await read());
    if (hasMetronomeDc(cib) && !hasMetronomeDc(request.source.cib)) return undefined;
    return await replayCib(name, cib, 1000 * Number(cib.get('execution-date')) || written, request);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { input: name, now: written, kind: 'skipped', reason: error.message };
  }
}

/** One finding for all inputs that failed for the same reason. Only the current CIB can stop a migration. */
function replayFindings(results: readonly Replayed[]): MigrationFinding[] {
  const failures = results.filter((result) => result.kind === 'rejected' || result.kind === 'skipped');
  return [...new Set(failures.map(({ reason }) => reason))].map((reason) => {
    const alike = failures.filter((failure) => failure.reason === reason);
    const [{ input, kind }] = alike as [Replayed & (typeof alike)[number]];
    const inputs = alike.length > 1 ? `${input} and ${alike.length - 1} more` : input;
    if (kind === 'skipped') return unchecked(`not compared: ${inputs}: ${reason}`);
    const level = input === CURRENT ? 'error' : 'warning';
    return { level, code: 'scheduler', text: `metronome's scheduler rejects ${inputs}: ${reason}` };
  });
}

/** A migration ends in maintenance mode if metronome would interrupt a resource as soon as it manages the cluster. */
function interruptions(current: Replayed): MigrationFinding[] {
  if (current.kind !== 'differs' || current.bySafeguard) return [];
  const subjects = current.metronome
    .filter(({ interrupts, blocked }) => interrupts && !blocked)
    .map(({ subject }) => subject);
  const text = `metronome would interrupt ${[...new Set(subjects)].join(', ')} at once: see the difference for the ${CURRENT}`;
  return subjects.length > 0 ? [{ level: 'error', code: 'interruption', text }] : [];
}

/**
 * Settings whose meaning changed in Pacemaker 3. A replay shows them only if they affect that very transition.
 * @param cib a CIB that our scheduler accepts
 */
async function changedSettings(cib: Element, now: number): Promise<MigrationFinding[]> {
  if (!isOlder(dcVersionOf(cib) ?? '2', '3')) return [];
  const { root, log } = await upgradeConfigured(cib, { forOurDaemons: true });
  const dropped = log.flatMap((step) =>
    step.kind === 'change' && step.level === 'warning' ? `schema upgrade: ${step.text}` : [],
  );
  const resources = withinAll(unpack(root, { now }).resources);
  const texts = new Set([...dropped, ...resources.flatMap((each) => [...changesOf(each)])]);
  return [...texts].map((text) => ({ level: 'warning', code: 'behaviour', text }));
}

function* changesOf(resource: Resource): Iterable<string> {
  const { id, meta, xml, unique, children } = resource;
  if (children.length === 0 && /^-(?!0+$)/.test(meta.get('migration-threshold') ?? ''))
    yield `${withoutInstance(id)} has a negative migration-threshold, which Pacemaker 2 reads as 1, and metronome as INFINITY: set it to 1`;
  if (xml.name === 'clone' && unique && !configuresUnique(resource))
    yield `clone ${id} has clone-node-max above 1, so metronome treats it as unique, and Pacemaker 2 as anonymous: set globally-unique=false`;
  if (bundleOf(resource) && id.startsWith(`${bundleOf(resource)?.id}-ip-`) && id.includes(':'))
    yield `the address resource ${id.replaceAll(':', '.')} of a bundle is named ${id} by metronome: stop the bundle for the migration`;
}

/** Whether `globally-unique` is set explicitly. `meta` cannot show that, because unpacking adds the default. */
const configuresUnique = ({ cluster, xml }: Resource): boolean =>
  [xml, cluster.resourceDefaults].some((owner) => pairsOf(cluster, owner, 'meta_attributes').has('globally-unique'));
