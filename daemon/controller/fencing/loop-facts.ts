import { FENCING_RECORDS, readFencingRecord } from '../../../cib/document/fencings.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { mayBe, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import type { Tally } from '../../../lib/corosync/tally.js';
import type { LoopFacts } from './loop-limit.js';

export interface LoopFactsHost {
  readonly cib: LiveClient;
  /** The running votes. @throws CibError */
  readonly readTally?: () => Promise<Tally | undefined>;
}

/** @param owner a `node`, or its `transient_attributes`, which have the same id */
const isResting = (owner: Element): boolean =>
  ['standby', 'maintenance'].some((name) => mayBe(settingsOf(owner, 'instance_attributes').get(name), isTrue));

const NO_FACTS: LoopFacts = { records: [], resting: [], tally: undefined };

async function read({ cib, readTally }: LoopFactsHost): Promise<LoopFacts> {
  const records = (await findElements(cib, FENCING_RECORDS)).map(readFencingRecord);
  if (records.length === 0) return NO_FACTS;
  const nodes = await findElements(cib, '/cib/configuration/nodes/node | /cib/status/node_state/transient_attributes');
  const resting = nodes.filter(isResting).map(({ id }) => Number(id));
  return { records, resting, tally: await readTally?.().catch(ignoreCibError) };
}

/** What cannot be read holds no node. */
export const readLoopFacts = async (host: LoopFactsHost): Promise<LoopFacts> =>
  (await read(host).catch(ignoreCibError)) ?? NO_FACTS;
