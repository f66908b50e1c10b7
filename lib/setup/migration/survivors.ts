/** A migration continues without a node that has failed, since the two stacks cannot share a cluster. */
import type { Element } from '../../../cib/xml/element.js';
import { nodesOf } from '../../editing/edits.js';
import { waitUntil } from '../../hosts/driver.js';
import { everywhere, isUnreachable } from '../../hosts/fanout.js';
import { viewOf } from '../../hosts/quorum.js';
import type { Setup } from '../../hosts/setup.js';
import type { Fanout } from '../../hosts/steps/stack.js';

/** In addition to the time that Corosync needs to detect the loss of a node. */
const MEMBERSHIP_TIMEOUT_MS = 20_000;

/** @returns a fanout that skips unreachable nodes once they have left Corosync, and the list of those nodes */
export function onSurvivors(setup: Setup, cib: Element): { lost: readonly string[]; fanout: Fanout } {
  const lost: string[] = [];
  const hasLeft = async (node: string): Promise<boolean> => {
    const id = Number(nodesOf(cib).find((each) => each.get('uname') === node)?.id);
    const view = await viewOf(setup, setup.context.host);
    return view?.members.every((member) => member.id !== id && member.name !== node) ?? false;
  };
  const fanout: Fanout = (nodes, task) =>
    everywhere(nodes, async (node) => {
      try {
        if (!lost.includes(node)) await task(node);
      } catch (error) {
        if (!isUnreachable(error)) throw error;
        const problem = async (): Promise<string | undefined> => ((await hasLeft(node)) ? undefined : 'still a member');
        await waitUntil(setup, problem, MEMBERSHIP_TIMEOUT_MS).catch(() => Promise.reject(error));
        lost.push(node);
      }
    });
  return { lost, fanout };
}
