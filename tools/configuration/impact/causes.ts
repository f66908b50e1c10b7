/** Why a change of the configuration leads to each action. The scheduler's own reasons name only the last link. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { targetRole } from '../../../cib/cluster/target-role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { accountsOf } from '../../../daemon/scheduler/explain/account.js';
import { constraintOf } from '../../../daemon/scheduler/explain/edit.js';
import type { NodeAccount, Part } from '../../../daemon/scheduler/explain/explanation.js';
import { obstaclesOf } from '../../../daemon/scheduler/explain/obstacles.js';
import { type Subject, subjectNamed } from '../../../daemon/scheduler/explain/subject.js';
import type { Effect } from './impact.js';

export type Moment = 'before' | 'after';

export interface Evidence {
  /** The primitives of each configuration, by id. */
  readonly primitives: Readonly<Record<Moment, ReadonlyMap<string | undefined, Element>>>;
  readonly cluster: Cluster;
  /** The scheduler's decision with the sources of its scores. Each costs a scheduler run. */
  traced(moment: Moment): Promise<Cluster>;
  /** The new id of each renamed resource. */
  renames(): Promise<ReadonlyMap<string, string>>;
}

/** @returns undefined if nothing can be added to the scheduler's reason */
export async function causeOf(effect: Effect, evidence: Evidence): Promise<string | undefined> {
  const resource = evidence.cluster.resourcesById.get(effect.subject);
  if (!resource) return undefined;
  const cause = (await editOf(effect, resource, evidence)) ?? settingOf(effect, resource) ?? dependencyOf(effect);
  if (cause !== undefined || (effect.reason !== undefined && effect.reason !== 'node availability')) return cause;
  const [before, after] = [await evidence.traced('before'), await evidence.traced('after')].map((cluster) =>
    subjectNamed(cluster, effect.subject),
  );
  if (!after) return undefined;
  return placementOf(effect, before, after) ?? counterpartOf(effect, resource) ?? liftedObstacle(before, after);
}

/** The resource itself was created, deleted, renamed or redefined. */
async function editOf(effect: Effect, { xml }: Resource, evidence: Evidence): Promise<string | undefined> {
  const id = withoutInstance(xml.id ?? '');
  const [was, is] = [evidence.primitives.before.get(id), evidence.primitives.after.get(id)];
  if (was && is) return effect.reason === 'resource definition change' ? redefinition(was, is) : undefined;
  if (!was && !is) return undefined;
  const renames = await evidence.renames();
  if (was) return renames.has(id) ? `renamed to ${renames.get(id)}` : 'deleted';
  const former = [...renames].find(([, to]) => to === id)?.[0];
  return former === undefined ? 'created' : `renamed from ${former}`;
}

/** Names only: values may be secret. */
function redefinition(was: Element, is: Element): string | undefined {
  if (['class', 'provider', 'type', 'template'].some((name) => was.get(name) !== is.get(name))) return 'agent changed';
  const pairsOf = (primitive: Element): Element[] =>
    primitive.elements('instance_attributes').flatMap((set) => set.elements('nvpair'));
  const valuesOf = (primitive: Element, name: string | undefined): string =>
    pairsOf(primitive)
      .filter((pair) => pair.get('name') === name)
      .map((pair) => pair.get('value') ?? serialize(pair))
      .join('\0');
  const names = new Set([was, is].flatMap(pairsOf).map((pair) => pair.get('name')));
  const changed = [...names].filter((name) => name !== undefined && valuesOf(was, name) !== valuesOf(is, name));
  return changed.length > 0
    ? `${changed.length === 1 ? 'parameter' : 'parameters'} ${changed.join(', ')} changed`
    : undefined;
}

/** A setting that takes the resource down whatever its scores. */
function settingOf({ what, from }: Effect, resource: Resource): string | undefined {
  if (!['Stop', 'Demote', 'Move', 'Migrate'].includes(what)) return undefined;
  if (resource.cluster.options.stopAll) return 'stop-all-resources is set';
  const limit = targetRole(resource);
  if (limit === Role.stopped) return 'target-role is Stopped';
  if (limit === Role.unpromoted && what === 'Demote') return 'target-role is Unpromoted';
  if (resource.cluster.nodes.find(({ name }) => name === from)?.standby) return `${from} in standby`;
  return resource.removed ? 'fewer instances are configured' : undefined;
}

function dependencyOf({ what, reason = '' }: Effect): string | undefined {
  const [, how, other, task = ''] = /^(required|unrunnable|unmigrateable) (\S+) (\w+)$/.exec(reason) ?? [];
  if (how === undefined) return undefined;
  const verb = task.startsWith('promote') ? 'be promoted' : 'run';
  if (how === 'unrunnable' || what === 'Stop') return `depends on ${other}, which will not ${verb}`;
  return `ordered after the ${task.replace('running', 'start').replace('promoted', 'promote')} of ${other}`;
}

const PROMOTING = new Set(['Promote', 'Demote']);

/** The node or the score whose change decides. */
function placementOf({ what, from, to }: Effect, before: Subject | undefined, after: Subject): string | undefined {
  const accountOn = (subject: Subject | undefined, name: string | undefined): NodeAccount | undefined =>
    subject &&
    accountsOf(
      subject,
      subject.resource.cluster.nodes.filter((node) => node.name === name),
    )[0];
  const partsOn = (subject: Subject | undefined, name: string | undefined): readonly Part[] => {
    const account = accountOn(subject, name);
    return (PROMOTING.has(what) ? account?.promotion?.contributions : account?.contributions) ?? [];
  };
  const left = what === 'Start' || what === 'Promote' ? undefined : from;
  const entered = what === 'Stop' || what === 'Demote' ? undefined : to;
  const [lost] = accountOn(after, left)?.unavailable ?? [];
  if (lost !== undefined) return `${left} ${lost}`;
  const [regained] = accountOn(before, entered)?.unavailable ?? [];
  if (regained !== undefined) return `${entered} no longer ${regained}`;
  // How much more each part speaks for the action than it did before.
  const gains = new Map<string, { gain: number; isPresent: boolean }>();
  const count = (subject: Subject | undefined, node: string | undefined, sign: number): void => {
    for (const part of partsOn(subject, node)) {
      const { source, score } = part;
      if (source === 'role' || source === 'node') continue;
      const text = textOf(part, subject as Subject);
      const { gain = 0, isPresent = false } = gains.get(text) ?? {};
      const bounded = Math.max(-INFINITY_SCORE, Math.min(score, INFINITY_SCORE));
      gains.set(text, { gain: gain + sign * bounded, isPresent: isPresent || subject === after });
    }
  };
  count(after, entered, 1);
  count(after, left, -1);
  count(before, entered, -1);
  count(before, left, 1);
  const [best] = [...gains].filter(([, { gain }]) => gain > 0).sort(([, a], [, b]) => b.gain - a.gain);
  if (best) return best[1].isPresent ? best[0] : `${best[0]} no longer applies`;
  return left !== undefined && entered !== undefined && left !== entered ? 'balancing nodes of equal score' : undefined;
}

/** A score of a location rule is named by its constraint. */
function textOf({ source, id = '', other, text }: Part, { resource }: Subject): string {
  if (source === 'location') return `location constraint ${constraintOf(resource.cluster.cib, id)?.id ?? id}`;
  return source === 'colocation' && !id.startsWith('#') ? `colocation ${id} with ${other}` : text;
}

/** The other half of a switchover has the cause. */
function counterpartOf({ what }: Effect, { xml, cluster }: Resource): string | undefined {
  const nodes = cluster.changes.flatMap((change) => {
    if (change.kind !== 'resource' || cluster.resourcesById.get(change.resource)?.xml !== xml) return [];
    if (what === 'Demote') return change.nextRole === Role.promoted ? (change.destination ?? []) : [];
    return what === 'Promote' && change.role === Role.promoted ? (change.origin ?? []) : [];
  });
  if (nodes.length === 0) return undefined;
  return what === 'Demote' ? `promoted on ${nodes.join(', ')} instead` : `takes over from ${nodes.join(', ')}`;
}

/** What kept it from running, or the cluster from touching it, and no longer does. */
function liftedObstacle(before: Subject | undefined, after: Subject): string | undefined {
  const remaining = obstaclesOf(after);
  const lifted = before && obstaclesOf(before).find(({ text }) => !remaining.some((each) => each.text === text));
  if (lifted?.kind === 'target-role') return lifted.text.replace(/ of \S+ is /, ' is no longer ');
  return lifted ? `until now, ${lifted.text}` : remaining[0]?.text;
}
