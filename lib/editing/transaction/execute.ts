/**
 * The path of every change, in the six steps of docs/commit-reference.md. What is written is exactly what was reviewed:
 * if the configuration changes in between, the steps begin again.
 */

import type { Version } from '../../../cib/operations/request.js';
import { type Onlooker, retrying } from '../../clients/cib/retry.js';
import type { Review } from './review.js';
import type { Reading, Route, Write } from './route.js';

/**
 * @returns the version after the write, or undefined if there was nothing to write
 * @throws CibError with nothing changed
 */
export function commit(route: Route, review: Review, onlooker?: Onlooker): Promise<Version | undefined> {
  return route.during(() => retrying(route.read, (reading) => prepare(route, review, reading), onlooker));
}

async function prepare(route: Route, review: Review, reading: Reading): Promise<Write> {
  // 1. Merge the edits with the current configuration.
  const proposal = await reading.merge();
  if (proposal.isEmpty) {
    await review.admitEmpty(proposal);
    return proposal.write;
  }
  // 2. Verify the result.
  const verified = await review.verify(proposal);
  if (verified.refusal) throw verified.refusal;
  // 3. Show the plan, and 4. ask.
  const impact = await review.predict(verified);
  const isCurrent = await review.showAndAsk(verified, impact, proposal.version);
  // 5. Stop the resources that it removes.
  if (!isCurrent || !(await proposal.stop())) return prepare(route, review, await route.read());
  // 6. Write.
  return proposal.write;
}

/** A plan goes on after a refusal of step 2, to show what force would do, and only tests steps 5 and 6. */
export async function rehearse(route: Route, review: Review): Promise<void> {
  await retrying(route.read, async (reading) => {
    const proposal = await reading.merge();
    if (proposal.isEmpty) return proposal.test;
    const verified = await review.verify(proposal);
    await review.showAndAsk(verified, await review.predict(verified), proposal.version);
    return proposal.test;
  });
}
