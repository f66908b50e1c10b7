/** An earlier build may use a fence device that this one ignores, because it does not have exactly one target. */
import { unpack } from '../../../cib/cluster/unpack.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { agentCatalog } from '../../agents/catalog.js';
import { untargetedDevices, untargetedLine } from '../../fencing/untargeted.js';
import type { Setup } from '../../hosts/setup.js';
import { canFence, fencingPlan } from '../../protection/fencing-plan.js';
import { fencerOn, fencingTargets, membersOf } from '../../protection/protection.js';

function hasUnfenceableNode(cib: Element, now: number): boolean {
  const cluster = unpack(cib, { now });
  const sbd = new Map();
  const fencers = new Map(membersOf(cluster).map(({ name }) => [name, fencerOn(cluster, name, sbd)]));
  const isFenceable = (name: string): boolean => canFence(fencingPlan({ fencers, sbd, rehearsals: new Map() }, name));
  return cluster.options.fencingEnabled && !fencingTargets(cluster).every(({ name }) => isFenceable(name));
}

/** Refuses a device with several targets. One without any only gets a warning, if no node depends on it. */
export async function checkFenceTargets({ context, warn }: Setup, cib: Element): Promise<void> {
  const problems = await untargetedDevices(cib, agentCatalog(context.env));
  if (problems.length === 0) return;
  const lines = problems.map(untargetedLine);
  if (problems.some(({ targets }) => targets.length > 1) || hasUnfenceableNode(cib, context.now().getTime()))
    throw new CibError('EINVAL', `Cannot upgrade: ${lines.join('\n')}`);
  for (const line of lines) warn(line);
}
