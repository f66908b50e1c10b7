/** The reasons of the scheduler's summary, in the user's words. */

const FIXED: Readonly<Record<string, string>> = {
  'resource definition change': 'its definition has changed',
  'being multiply active': 'it is active on several nodes',
  'restarted prerequisite': 'a resource that it depends on has restarted',
  'no quorum': 'the partition has no quorum',
  'quorum freeze': 'the partition has no quorum',
};

/** By an action's task, or that of the pseudo-action that ends it. */
const VERBS: readonly (readonly [tasks: RegExp, verb: string])[] = [
  [/^stop/, 'stop'],
  [/^promote/, 'be promoted'],
  [/^demote/, 'be demoted'],
  [/^monitor/, 'be probed'],
];

/** @returns undefined if the reason is in plain words already */
export function plainReason(reason = ''): string | undefined {
  const colocated = /^colocation with (\S+)$/.exec(reason)?.[1];
  if (colocated) return `it must run with ${colocated}`;
  const [, flag, other, task = ''] = /^(required|unrunnable|unmigrateable)(?: (\S+))? (\S+)$/.exec(reason) ?? [];
  if (flag === undefined) return Object.hasOwn(FIXED, reason) ? FIXED[reason] : undefined;
  if (other === undefined) {
    const subject = task === 'stonith' ? 'a fencing' : 'an order of a resource set';
    return flag === 'required' ? `it follows ${subject}` : `it waits for ${subject}`;
  }
  if (flag === 'required') return `it depends on ${other}`;
  const verb = flag === 'unmigrateable' ? 'migrate' : (VERBS.find(([tasks]) => tasks.test(task))?.[1] ?? 'start');
  return `it depends on ${other}, which cannot ${verb}`;
}
