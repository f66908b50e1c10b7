import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { TransitionChange, Verb } from '../../../cib/cluster/model/graph.js';
import { CibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { stallOf } from '../../../daemon/scheduler/graph/stall.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';
import { causeOf, type Evidence, type Moment } from './causes.js';
import type { Effect, Predict } from './impact.js';

/** What runs goes on meanwhile. */
const HARMLESS: ReadonlySet<Verb> = new Set(['Start', 'Promote', 'Migrate', 'Reload']);

/** Ask the scheduler about both configurations: what only the new one leads to is the impact. */
export const predict: Predict = async (given, changed, now) => {
  try {
    // An edit of a resource usually explains itself. Other causes need the scores, so trace them in the first run.
    const after = await scheduleConfigured(changed, now, haveSameResources(given, changed));
    const [wanted, stall] = [effectsOf(after), stallOf(after)];
    // What would happen anyway is nobody's impact.
    const evidence = evidenceOf({ before: given, after: changed }, after, now);
    const before = !stall && areAllEdited(wanted, evidence) ? undefined : await evidence.traced('before');
    const anyway = new Set((before ? effectsOf(before) : []).map(keyOf));
    const effects: Effect[] = [];
    for (const effect of wanted.filter((each) => !anyway.has(keyOf(each)))) {
      const cause = await causeOf(effect, evidence);
      effects.push(cause === undefined ? effect : { ...effect, cause });
    }
    const interrupts = effects.some((effect) => effect.interrupts && !effect.blocked);
    const isNewStall = stall && before && !stallOf(before);
    return isNewStall ? { effects, interrupts: true, stalled: stall.text } : { effects, interrupts };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { effects: [], interrupts: false, unknown: error.message };
  }
};

/** The scheduler knows the latest series of schemas, and clusters may have an older one for years. */
export const scheduleConfigured = async (cib: Element, now: number, explain = false): Promise<Cluster> =>
  schedule((await upgradeConfigured(cib)).root, { now, explain });

function haveSameResources(...cibs: readonly [Element, Element]): boolean {
  const [before, after] = cibs.map((cib) => cib.child('configuration')?.child('resources'));
  return before !== undefined && after !== undefined && equal(before, after);
}

function evidenceOf(cibs: Readonly<Record<Moment, Element>>, cluster: Cluster, now: number): Evidence {
  const primitivesIn = (cib: Element): Map<string | undefined, Element> => {
    const within = (parent: Element | undefined): Element[] =>
      parent?.elements().flatMap((each) => (each.name === 'primitive' ? each : within(each))) ?? [];
    return new Map(within(cib.child('configuration')?.child('resources')).map((each) => [each.id, each]));
  };
  const findRenames = async (): Promise<Map<string, string>> => {
    const { changedObjects } = await import('../changes.js');
    const changes = changedObjects(cibs.before, cibs.after);
    return new Map(changes.flatMap(({ id, earlier }) => (earlier && earlier.id !== id ? [[earlier.id, id]] : [])));
  };
  const traces: Partial<Record<Moment, Promise<Cluster>>> = cluster.scoreTrace
    ? { after: Promise.resolve(cluster) }
    : {};
  let renames: Promise<Map<string, string>> | undefined;
  return {
    primitives: { before: primitivesIn(cibs.before), after: primitivesIn(cibs.after) },
    cluster,
    traced: (moment) => (traces[moment] ??= scheduleConfigured(cibs[moment], now, true)),
    renames: () => (renames ??= findRenames()),
  };
}

/** Is all of it about resources that the change itself creates or redefines? That spares a second scheduler run. */
function areAllEdited(effects: readonly Effect[], { primitives }: Evidence): boolean {
  return effects.every(({ subject }) => {
    const [was, is] = [primitives.before, primitives.after].map((each) => each.get(withoutInstance(subject)));
    return is !== undefined && (!was || !equal(was, is));
  });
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
