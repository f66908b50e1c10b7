/**
 * The node attributes that stand-ins maintain: promotion scores, and the attributes of the agents ocf:pacemaker:ping
 * and ocf:pacemaker:attribute.
 */

import { parseScore } from '../../../cib/number/score.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { ignoreCode } from '../../../cib/result/error.js';
import { tryInterval } from '../../../cib/time/interval.js';
import type { Attributes } from '../../clients/attributes/attributes.js';
import { connectAttributes } from '../../clients/attributes/live.js';
import type { AgentReference } from '../../clients/executor/executor.js';
import { withClient } from '../../clients/with-client.js';
import { systemClock } from '../../os/time/clock.js';
import type { StandInRun } from './resource.js';

const DEFAULT_SCORES = { started: 5, promoted: 10 };
const DEFAULT_DAMPENING = '5s';

interface Change {
  readonly name: string;
  readonly value: string | undefined;
  /** A current score of at least this much is kept. */
  readonly unlessAtLeast?: number;
  /** In milliseconds. It keeps a quick restart from interrupting the resources that need the attribute. */
  readonly dampening?: number;
}

/**
 * The attribute that an agent maintains, if any.
 * @param given the resource's `name` parameter
 */
export function maintainedAttribute(
  { provider, type }: Omit<AgentReference, 'standard'>,
  resource: string,
  given: string | undefined,
): string | undefined {
  if (provider !== 'pacemaker') return undefined;
  if (type === 'attribute') return given || `opa-${resource}`;
  return type === 'ping' || type === 'pingd' ? given || 'pingd' : undefined;
}

function agentAttribute({ store, node, agent, resource, action, parameters }: StandInRun): Change | undefined {
  const isUp = action === 'start' || action === 'migrate_from';
  const name = maintainedAttribute(agent, resource, parameters['name']);
  if (name === undefined || !(isUp || action === 'stop' || action === 'migrate_to')) return undefined;
  if (agent.type === 'attribute') {
    const value = isUp ? parameters['active_value'] || '1' : parameters['inactive_value'] || '0';
    return { name, value };
  }
  const score = (parameters['host_list']?.match(/\S+/g)?.length ?? 1) * (Number(parameters['multiplier']) || 1);
  const value = isUp ? (store.conditions.attributes[node]?.[name] ?? String(score)) : undefined;
  return { name, value, dampening: dampeningOf(parameters['dampen']) };
}

const dampeningOf = (given: string | undefined): number => tryInterval(given || DEFAULT_DAMPENING) ?? 0;

function promotionScore({ store, resource, action, parameters }: StandInRun): Change | undefined {
  if (!isTrue(parameters['CRM_meta_promotable']) && !parameters['CRM_meta_promoted_max']) return undefined;
  const name = `master-${resource}`;
  const { [name]: scores = DEFAULT_SCORES } = store.cluster.scores;
  if (scores === null) return undefined;
  if (action === 'start') return { name, value: String(scores.started), unlessAtLeast: 1 };
  return action === 'promote' ? { name, value: String(scores.promoted), unlessAtLeast: scores.promoted } : undefined;
}

async function currentScore(client: Attributes, name: string, node: string): Promise<number> {
  const found = await client.query(name, node).catch(ignoreCode('ENXIO'));
  return parseScore(found?.[0]?.value ?? '0') ?? 0;
}

/** Updates the node attributes after a successful action. */
export async function publishAttributes(run: StandInRun): Promise<void> {
  const updates = [agentAttribute(run), promotionScore(run)].filter((change) => change !== undefined);
  if (updates.length === 0) return;
  const { store, parameters } = run;
  const host = parameters['CRM_meta_container_attribute_target'] === 'host' ? store.hostOf(run.node) : undefined;
  const node = host ?? run.node;
  await withClient(connectAttributes({ METRONOME_DIR: store.nodeDirectory(run.node) }, 'stand-in'), async (client) => {
    for (const { name, value, unlessAtLeast, dampening } of updates) {
      if (unlessAtLeast !== undefined && (await currentScore(client, name, node)) >= unlessAtLeast) continue;
      const changes = dampening === undefined ? 'value' : 'both';
      await client.update([{ name, value, node, remote: !store.members.includes(node), dampening, changes }], 'local');
      store.record({ kind: 'attribute', node, name, value, dampening }, systemClock.now());
    }
  });
}
