/** What the journal adds to an explanation: the commit that triggered an outage, and the authors of its obstacles. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { maskedValue } from '../../cib/options/secrets.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import { blame, type Journal, type PastChange, pastChanges, revisionOf, undoEdits } from '../editing/journal.js';
import { type ConfiguredObject, nameToMask, type ObjectChange, valuesOf } from '../editing/objects.js';
import { mergeConfigurations, replacing } from '../editing/workspace.js';
import type { Explanation, LastChange, Remedy, SettingAuthor } from '../services/explain/explanation.js';
import { type Subject, subjectNamed } from '../services/explain/subject.js';
import { isLimitedByDefault } from '../services/obstacles/switches.js';
import { effectOfRepair } from './remedy.js';

const changesOf = ({ cib, entries }: Journal, ...ids: readonly string[]): Iterable<PastChange> =>
  pastChanges({ cib: cib.clone(), entries }, ...ids);

export async function withChanges(
  cluster: Cluster,
  explanation: Explanation,
  journal: Journal,
  secret: RegExp | undefined,
): Promise<Explanation> {
  const subject = subjectNamed(cluster, explanation.resource) as Subject;
  const commit = triggeringCommit(journal, explanation);
  const [last] =
    commit || explanation.failures.length === 0 ? [commit] : changesOf(journal, subject.resource.xml.id ?? subject.id);
  const isUndoWanted = commit && isUndoBetter(subject, explanation, commit) && !commit.objects?.some(isProtection);
  const undo = isUndoWanted && (await undoOf(subject, journal, commit).catch(ignoreCibError));
  const authors = authorsOf(explanation.settings ?? [], journal);
  return {
    ...explanation,
    ...(last && { change: lastChangeOf(last, last === commit, secret) }),
    ...(authors.length > 0 && { authors }),
    ...(undo && { remedy: undo }),
  };
}

function triggeringCommit(journal: Journal, { trigger }: Explanation): PastChange | undefined {
  if (trigger?.revision === undefined) return undefined;
  for (const past of changesOf(journal)) if (revisionOf(past.entry.to).startsWith(`${trigger.revision}.`)) return past;
  return undefined;
}

/** The last change of any part of each constraint or setting. */
function authorsOf(ids: readonly string[], { cib: current, entries }: Journal): SettingAuthor[] {
  if (ids.length === 0) return [];
  const cib = current.clone();
  const elements = [...cib.walk()].filter(({ id = '' }) => ids.includes(id));
  const owners = elements.flatMap((element) => [...element.walk()].flatMap(({ id }) => (id ? element.id : [])));
  const blamed = blame(elements, { cib, entries });
  return ids.flatMap((id) => {
    const authors = blamed.flatMap(({ by }, at) => (owners[at] === id && by) || []);
    const last = authors.sort((a, b) => a.time.localeCompare(b.time)).at(-1);
    return last ? { id, ...last } : [];
  });
}

/**
 * A start or the end of a standby says more than an undo. But after a cleanup alone, a resource that the commit has
 * broken would fail again, and a default has stopped the other resources too.
 */
function isUndoBetter({ primitives }: Subject, { remedy, failures }: Explanation, { objects }: PastChange): boolean {
  if (!objects) return false;
  const hasBroken = failures.some(
    ({ isCause, resource, operation }) =>
      isCause && operation !== 'stop' && objects.some((each) => each.id === resource && hasOtherParameters(each)),
  );
  return hasBroken || primitives.some(isLimitedByDefault) || (!remedy && !failures.some(({ isCause }) => isCause));
}

const definitionOf = (element: Element | undefined): string =>
  ['instance_attributes', 'operations']
    .flatMap((name) => element?.elements(name).map((set) => serialize(set)) ?? [])
    .join();

const hasOtherParameters = ({ element, earlier }: ObjectChange): boolean =>
  definitionOf(element) !== definitionOf(earlier?.element) || element.get('type') !== earlier?.element.get('type');

/** Its undo would remove or weaken a constraint, a cluster option or a part of the fencing. */
const isProtection = ({ change, element }: ObjectChange): boolean =>
  change !== 'delete' &&
  (/^(?:rsc_(?:location|colocation|order|ticket)|cluster_property_set|fencing-)/.test(element.name) ||
    (RESOURCES_AND_TEMPLATES.has(element.name) && resourceView(element).isFenceDevice));

/** @throws CibError if `cib undo` would refuse it, as after a later change of the same value */
async function undoOf(subject: Subject, journal: Journal, { entry }: PastChange): Promise<Remedy | undefined> {
  const { cluster } = subject.resource;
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
