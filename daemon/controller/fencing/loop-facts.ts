import { FENCING_RECORDS, readFencingRecord } from '../../../cib/document/fencings.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { nodeAttributes, sectionEntries } from '../../../cib/view/cluster.js';
import { mayBe } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { findElements, queryCib } from '../../../lib/clients/cib/find.js';
import type { Tally } from '../../../lib/corosync/tally.js';
import type { LoopFacts } from './loop-limit.js';

export interface LoopFactsHost {
  readonly cib: LiveClient;
  /** The running votes. @throws CibError */
  readonly readTally?: () => Promise<Tally | undefined>;
}

const isResting = (node: Element): boolean =>
  ['standby', 'maintenance'].some((name) => mayBe(nodeAttributes(node).get(name), isTrue));

const NO_FACTS: LoopFacts = { records: [], resting: [], tally: undefined };

async function read({ cib, readTally }: LoopFactsHost): Promise<LoopFacts> {
  const records = (await findElements(cib, FENCING_RECORDS)).map(readFencingRecord);
  if (records.length === 0) return NO_FACTS;
  const nodes = sectionEntries(await queryCib(cib), 'nodes', 'node');
  const resting = nodes.filter(isResting).map(({ id }) => Number(id));
  return { records, resting, tally: await readTally?.().catch(ignoreCibError) };
}

/** What cannot be read holds no node. */
export const readLoopFacts = async (host: LoopFactsHost): Promise<LoopFacts> =>
  (await read(host).catch(ignoreCibError)) ?? NO_FACTS;
