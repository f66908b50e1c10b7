import { FENCING_RECORDS, readFencingRecord } from '../../../cib/document/fencings.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { nodeAttributes, sectionEntries } from '../../../cib/view/cluster.js';
import { mayBe } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { findElements, queryCib } from '../../../lib/clients/cib/find.js';
import type { Membership } from '../../../lib/clients/membership/membership.js';
import type { QuorumVotes } from '../../../lib/corosync/votes.js';
import type { Member } from '../../../lib/protection/read-votes.js';
import type { ControllerEffect } from '../effects.js';
import { expiredHolds, type LoopFacts } from './loop-limit.js';

export interface LoopFactsHost {
  readonly cib: LiveClient;
  readonly membership: Pick<Membership, 'view' | 'self'>;
  /** Asks these nodes to start, if `fencing-loop-limit` holds them. */
  callHeld?(from: number, nodes: readonly number[]): void;
  /**
   * The running votes of these nodes.
   * @throws CibError
   */
  readonly readVotes?: (nodes: readonly Member[]) => Promise<QuorumVotes | undefined>;
}

const isResting = (node: Element): boolean =>
  ['standby', 'maintenance'].some((name) => mayBe(nodeAttributes(node).get(name), isTrue));

const NO_FACTS: LoopFacts = { records: [], resting: [], votes: undefined };

async function read({ cib, membership, readVotes }: LoopFactsHost): Promise<LoopFacts> {
  const records = (await findElements(cib, FENCING_RECORDS)).map(readFencingRecord);
  if (records.length === 0) return NO_FACTS;
  const nodes = sectionEntries(await queryCib(cib), 'nodes', 'node');
  const resting = nodes.filter(isResting).map(({ id }) => Number(id));
  const members = membership.view.members.map(({ id, name }) => ({ id: String(id), name }));
  return { records, resting, votes: await readVotes?.(members).catch(ignoreCibError) };
}

/** What cannot be read holds no node. */
export const readLoopFacts = async (host: LoopFactsHost): Promise<LoopFacts> =>
  (await read(host).catch(ignoreCibError)) ?? NO_FACTS;

export async function wakeHeld(host: LoopFactsHost, effect: ControllerEffect & { kind: 'wake-held' }): Promise<void> {
  const elements = await findElements(host.cib, FENCING_RECORDS).catch(ignoreCibError);
  const facts: LoopFacts = { ...NO_FACTS, records: elements?.map(readFencingRecord) ?? [] };
  const nodes = expiredHolds(facts, effect.nodes, effect.limit, effect.time);
  if (nodes.length > 0) host.callHeld?.(host.membership.self.id, nodes);
}
