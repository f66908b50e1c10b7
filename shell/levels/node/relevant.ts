/** The nodes that a verb can act on in the cluster's present state. Completion offers them first. */

import type { Node } from '../../../cib/cluster/model/node.js';
import type { Expectation } from '../../grammar/expectation.js';
import { NODE } from '../arguments.js';

const inState = (about: string, test: (node: Node) => boolean): Expectation => ({
  ...NODE,
  async find({ session }) {
    const { currentState } = await import('../../../lib/waiting/waiting.js');
    const { cluster } = await currentState(await session.cib(), session.now());
    return cluster.nodes.filter(test).map(({ name }) => ({ text: name, about, rank: 'required' }));
  },
});

export const MAINTAINED_FIRST = inState('in maintenance mode', ({ maintenance }) => maintenance);
export const UNCLEAN_FIRST = inState('unclean', ({ unclean }) => unclean);
