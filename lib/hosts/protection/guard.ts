/** The one check of a plan: the health check's rules and the splits, in the state after each step. */

import { CibError } from '../../../cib/result/error.js';
import type { ProtectionFinding } from '../../protection/findings.js';
import { judge } from '../../protection/judge.js';
import type { HostEngine } from '../hosts.js';
import { divergenceOf, listOf } from './divergence.js';
import type { SetupChange, Tolerated } from './effects.js';
import { type ClusterSetup, protectionOf } from './setup.js';

/** `sbd-inactive` and `sbd-disabled` share a key: they are the same fault on a running and a stopped node. */
const keyOf = ({ code, node, resource }: ProtectionFinding): string =>
  `${code === 'sbd-disabled' ? 'sbd-inactive' : code} ${node} ${resource}`;

/** The findings that the effects introduce: errors in any intermediate state, and warnings in the final state. */
export async function newFindings(
  present: ClusterSetup,
  effects: readonly SetupChange[],
  now: number,
): Promise<ProtectionFinding[]> {
  const former = judge(await protectionOf(present, now));
  const known = new Set(former.map(keyOf));
  // An existing timeout finding must not hide a change to a different value that is also too short.
  const hasNewValue = ({ check, text }: ProtectionFinding): boolean =>
    check === 'timeouts' && !former.some((each) => each.text === text);
  const found = new Map<string, ProtectionFinding>();
  let setup = present;
  for (const [at, effect] of effects.entries()) {
    setup = effect(setup);
    for (const each of judge(await protectionOf(setup, now))) {
      const isNew = !known.has(keyOf(each));
      if (at === effects.length - 1 ? isNew || hasNewValue(each) : isNew && each.state === 'error')
        found.set(keyOf(each), each);
    }
  }
  return [...found.values()];
}

/** One line for each text, with the nodes that it concerns. */
export function findingLines(findings: readonly ProtectionFinding[]): string[] {
  return [...new Map(findings.map((each) => [each.text, each])).values()].map(({ text, code }) => {
    const nodes = findings.flatMap((each) => (each.text === text ? (each.node ?? []) : []));
    return `${nodes.length > 0 ? `${nodes.join(', ')}: ` : ''}${text} [${code}]`;
  });
}

const MORE_NODES = "To grow to three nodes, join the second with 'crm cluster join --more-nodes'";

/**
 * @param tolerated errors that are only warnings for this operation
 * @throws CibError `EBUSY` for a new error, unless the operation is forced
 */
export async function guardProtection(
  { context, isForced, warn }: Pick<HostEngine, 'context' | 'isForced' | 'warn'>,
  present: ClusterSetup,
  effects: readonly SetupChange[],
  tolerated: readonly Tolerated[] = [],
): Promise<void> {
  const now = context.now().getTime();
  const findings = await newFindings(present, effects, now);
  const errors = findings.filter(({ state, code }) => state === 'error' && !tolerated.includes(code));
  const { hazards, skipped } = divergenceOf(present, effects, now);
  const refused = tolerated.includes('divergence') ? [] : hazards;
  if (errors.length + refused.length > 0 && !isForced)
    throw new CibError('EBUSY', 'This change would leave the cluster unsafe:', {}, [
      ...findingLines(errors),
      ...refused.map(({ problem }) => problem),
      ...(errors.some(({ code }) => code === 'sbd-two-node') ? [MORE_NODES] : []),
      ...new Set(refused.map(({ remedy }) => remedy)),
      'Nothing was changed. To accept this, put --force before the command',
    ]);
  for (const line of [...findingLines(findings), ...hazards.map(({ problem }) => problem)]) warn(line);
  if (skipped.length > 0)
    warn(
      `corosync.conf will be outdated on ${listOf(skipped)}: before the cluster starts there, run 'pcs cluster sync' here, or 'pcs cluster destroy' on a removed node`,
    );
}
