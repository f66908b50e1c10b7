import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { TransitionChange, Verb } from '../../../cib/cluster/model/graph.js';
import { CibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { stallOf } from '../../../daemon/scheduler/graph/stall.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';
import type { Effect, Predict } from './impact.js';

/** What runs goes on meanwhile. */
const HARMLESS: ReadonlySet<Verb> = new Set(['Start', 'Promote', 'Migrate', 'Reload']);

/** Ask the scheduler about both configurations: what only the new one leads to is the impact. */
export const predict: Predict = async (given, changed, now) => {
  try {
    const after = await scheduleConfigured(changed, now);
    const [wanted, stall] = [effectsOf(after), stallOf(after)];
    // What would happen anyway is nobody's impact.
    const before = !stall && areAllEdited(wanted, given, changed) ? undefined : await scheduleConfigured(given, now);
    const anyway = new Set((before ? effectsOf(before) : []).map(keyOf));
    const effects = wanted.filter((effect) => !anyway.has(keyOf(effect)));
    const interrupts = effects.some((effect) => effect.interrupts && !effect.blocked);
    const isNewStall = stall && before && !stallOf(before);
    return isNewStall ? { effects, interrupts: true, stalled: stall.text } : { effects, interrupts };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { effects: [], interrupts: false, unknown: error.message };
  }
};

/** The scheduler knows the latest series of schemas, and clusters may have an older one for years. */
export const scheduleConfigured = async (cib: Element, now: number): Promise<Cluster> =>
  schedule((await upgradeConfigured(cib)).root, { now });

/** Is all of it about resources that the change itself creates or redefines? That spares a second scheduler run. */
function areAllEdited(effects: readonly Effect[], before: Element, after: Element): boolean {
  const subjects = new Set(effects.map(({ subject }) => withoutInstance(subject)));
  if (subjects.size === 0) return true;
  const primitivesIn = (cib: Element): Map<string | undefined, Element> => {
    const elements = [...(cib.child('configuration')?.child('resources')?.walk() ?? [])];
    return new Map(
      elements.filter(({ name, id }) => name === 'primitive' && subjects.has(id ?? '')).map((each) => [each.id, each]),
    );
  };
  const [old, edited] = [primitivesIn(before), primitivesIn(after)];
  const isEdited = (id: string): boolean => {
    const [was, is] = [old.get(id), edited.get(id)];
    return is !== undefined && (!was || !equal(was, is));
  };
  return [...subjects].every(isEdited);
}

const keyOf = ({ what, subject, from, to }: Effect): string => [what, subject, from, to].join('\u0000');

function effectsOf(cluster: Cluster): Effect[] {
  const stalled = new Set([...(stallOf(cluster)?.actions ?? [])].map(({ resource }) => resource?.id));
  return cluster.changes
    .map(effectOf)
    .map((effect) => (stalled.has(effect.subject) ? { ...effect, blocked: true } : effect));
}

function effectOf(change: TransitionChange): Effect {
  const reason = change.reason === undefined ? {} : { reason: change.reason };
  if (change.kind === 'node') {
    return { what: change.task, subject: change.node ?? '', ...reason, blocked: false, interrupts: true };
  }
  const { resource, origin, destination, blocked } = change;
  return {
    what: change.change,
    subject: resource,
    ...(origin === undefined ? {} : { from: origin }),
    ...(destination === undefined ? {} : { to: destination }),
    ...reason,
    blocked,
    interrupts: !HARMLESS.has(change.change),
  };
}
