/** Finds in the journal the change that took a resource down: the newest one whose undo would let it run. */

import { Exit } from '../../cib/cluster/history/operation.js';
import { exitText } from '../../cib/cluster/history/text.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { withAncestors, within } from '../../cib/cluster/model/relations.js';
import { maskedValue } from '../../cib/options/secrets.js';
import { ignoreCibError } from '../../cib/result/error.js';
import type { JournalEntry } from '../clients/cib/client.js';
import { type Journal, type PastChange, pastChanges, revisionOf, undoEdits } from '../editing/journal.js';
import { type ConfiguredObject, nameToMask, type ObjectChange, valuesOf } from '../editing/objects.js';
import { mergeConfigurations, replacing } from '../editing/workspace.js';
import type { ActionRecord } from '../os/logging/event-search.js';
import type { Explanation, Failure, LastChange, Remedy } from '../services/explain/explanation.js';
import { type Subject, subjectNamed } from '../services/explain/subject.js';
import { effectOfRepair } from './remedy.js';

/** Each costs a merge and a prediction. */
const MAX_UNDOS = 6;
/** An outage that begins within this time of a change follows it. */
export const FOLLOWS_MS = 120_000;
/** The CIB has whole seconds, and another node's clock. */
const CLOCK_SLACK_MS = 2000;

export interface Inquiry {
  readonly cluster: Cluster;
  readonly explanation: Explanation;
  readonly journal: Journal;
  /** When the outage began, in milliseconds since 1970. */
  readonly onset: number | undefined;
  /** The present and earlier failures of the operation that keeps the resource down. */
  readonly logged: readonly ActionRecord[];
  readonly secret: RegExp | undefined;
}

const changesOf = ({ cib, entries }: Journal, ...ids: readonly string[]): Iterable<PastChange> =>
  pastChanges({ cib: cib.clone(), entries }, ...ids);

/** The ids of the resource's service and of its dependencies, and of the constraints and nodes that keep it down. */
function suspectIds(subject: Subject, { chain, nodes }: Explanation): Set<string> {
  const { cluster } = subject.resource;
  const related = [subject, ...chain.flatMap(({ other }) => subjectNamed(cluster, other) ?? [])];
  return new Set([
    ...related.flatMap(({ resource }) =>
      [...withAncestors(resource), ...within(resource)].flatMap(({ xml }) => xml.id ?? []),
    ),
    ...nodes.flatMap(({ contributions }) => contributions.flatMap(({ id }) => id ?? [])),
    ...cluster.nodes.flatMap(({ id, standby, maintenance }) => (standby || maintenance ? id : [])),
  ]);
}

const startOf = ({ time, took }: ActionRecord): number => Date.parse(time) - took;

const mentions = ({ patch }: JournalEntry, id: string): boolean =>
  patch.includes(`'${id}'`) || patch.includes(`"${id}"`);

/** Whether the parameters that its undo would restore have failed too, as after an attempt to repair the resource. */
function hasFailedBefore({ journal, logged }: Inquiry, { resource, nodes }: Failure, entry: JournalEntry): boolean {
  const previous = journal.entries
    .slice(0, journal.entries.indexOf(entry))
    .findLast((each) => mentions(each, resource) && each.patch.includes('instance_attributes'));
  const earlier = logged.filter((event) => {
    const time = startOf(event) + CLOCK_SLACK_MS;
    return time >= (previous?.time ?? 0) && time < entry.time;
  });
  // Otherwise it may have run on another node.
  return (
    earlier.some(({ result }) => result === exitText(Exit.notConfigured)) ||
    nodes.every((node) => earlier.some(({ target }) => target === node))
  );
}

/** The change that took the resource down, with its undo; otherwise only the last change of the resource. */
export async function changeBehind(inquiry: Inquiry): Promise<{ change?: LastChange; undo?: Remedy }> {
  const { cluster, explanation, journal, onset, logged, secret } = inquiry;
  const subject = subjectNamed(cluster, explanation.resource) as Subject;
  const ids = [...suspectIds(subject, explanation)];
  const failure = explanation.failures.find(({ isCause }) => isCause);
  const sameErrors = logged.filter(({ reason, result }) => (reason ?? result) === failure?.error);
  const onsets = [...(onset === undefined ? [] : [onset]), ...sameErrors.map(startOf)];
  const isFollowed = ({ time }: JournalEntry): boolean =>
    onsets.some((each) => each >= time - CLOCK_SLACK_MS && each <= time + FOLLOWS_MS);
  // Any new parameter clears a resource's failures, so the prediction cannot tell whether the old one was at fault.
  const isSuspect = (entry: JournalEntry): boolean =>
    failure
      ? isFollowed(entry) && !hasFailedBefore(inquiry, failure, entry)
      : isFollowed(entry) || ids.some((id) => mentions(entry, id));
  const isAbsent = explanation.missing.length > 0 || !explanation.runs;
  const suspects = isAbsent ? journal.entries.filter(isSuspect) : [];
  for (const entry of suspects.slice(-MAX_UNDOS).reverse()) {
    const undo = await undoOf(inquiry, subject, entry).catch(ignoreCibError);
    if (!undo) continue;
    for (const past of changesOf(journal))
      if (past.entry === entry) return { change: lastChangeOf(past, true, secret), undo };
  }
  const [last] = changesOf(journal, subject.resource.xml.id ?? subject.id);
  return last ? { change: lastChangeOf(last, false, secret) } : {};
}

/** @throws CibError if `cib undo` would refuse it, as after a later change of the same value */
async function undoOf(
  { cluster, journal }: Inquiry,
  subject: Subject,
  entry: JournalEntry,
): Promise<Remedy | undefined> {
  const revision = revisionOf(entry.to);
  const merged = await mergeConfigurations(undoEdits(journal, revision), { cib: journal.cib });
  const effect = effectOfRepair(cluster, subject, replacing(cluster.cib, merged.cib.clone()).cib);
  const command = `crm cib undo ${revision}`;
  return effect && { change: `undo change ${revision}`, command, commands: [command], ...effect };
}

function lastChangeOf({ entry, objects = [] }: PastChange, isCause: boolean, secret: RegExp | undefined): LastChange {
  const { to, time, user, sudoUser, command = entry.client, comment } = entry;
  return {
    revision: revisionOf(to),
    time: new Date(time).toISOString(),
    user: sudoUser ?? user,
    command,
    ...(comment !== undefined && { comment }),
    edits: objects.flatMap((object) => editsOf(object, secret)),
    isCause,
  };
}

function editsOf(object: ObjectChange, secret: RegExp | undefined): string[] {
  const { change, earlier, kind, element } = object;
  const name = `${kind.name} ${element.get('uname') ?? object.id}`;
  if (change !== 'update' || !earlier) return [`${change === 'create' ? 'created' : 'deleted'} ${name}`];
  const [before, after] = [earlier, object].map((each) => valuesByName(each, secret)) as [Values, Values];
  const edits = [...new Set([...after.keys(), ...before.keys()])].flatMap((key) => {
    const old = before.get(key);
    const now = after.get(key);
    const label = (now ?? old)?.name;
    if (old?.value === now?.value) return [];
    return now ? `${name}: ${label}=${now.shown}${old ? ` (was ${old.shown})` : ''}` : `${name}: ${label} removed`;
  });
  return edits.length > 0 ? edits : [`changed ${name}`];
}

type Values = ReadonlyMap<string, Record<'name' | 'value' | 'shown', string>>;

const valuesByName = (object: ConfiguredObject, secret: RegExp | undefined): Values =>
  new Map(
    valuesOf(object).map(({ scope, name, value }) => [
      `${scope.prefix}${name}`,
      { name, value, shown: maskedValue(nameToMask({ object, scope, name }), value, secret) },
    ]),
  );
