/**
 * Up to 0.8.0, host commands stored fencing delays for two nodes. They keep working, and are removed when the cluster
 * no longer races.
 */

import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseLeniently } from '../../corosync/document.js';
import { votesIn } from '../../corosync/votes.js';
import type { Step } from '../driver.js';
import type { HostEngine } from '../hosts.js';
import { editCib } from './cib.js';

const PREFIX = 'two-node-race-';

/** A generated nvpair's id ends with its value. If the operator edits the value, it no longer counts as generated. */
const suffixOf = (name = '', value = ''): string => `-${name}-${value}`.replace(/[^\w.-]/g, '_');
const isGenerated = (pair: Element): boolean =>
  Boolean(pair.id?.startsWith(PREFIX) && pair.id.endsWith(suffixOf(pair.get('name'), pair.get('value'))));

export function removeStoredDelays(cib: Element): void {
  for (const pair of [...cib.walk()].filter(isGenerated)) {
    const set = pair.parent as Element;
    (set.id?.startsWith(PREFIX) && set.elements().length === 1 ? set : pair).remove();
  }
}

/**
 * Follows the steps that change the votes. It needs no undo, because the fencer decides a race without these delays.
 * @param configuration corosync.conf after those steps
 */
export function storedDelaySteps(engine: HostEngine, configuration: string): Step[] {
  const { nodes, twoNode, tieBreaker } = votesIn(parseLeniently(configuration));
  if (nodes.length === 2 && twoNode && !tieBreaker) return [];
  const run = async (): Promise<void> => {
    try {
      if (await editCib(engine, removeStoredDelays)) engine.note('Removed the two-node fencing delays');
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      if (error.code !== 'ENOTCONN') engine.warn(`Could not remove the two-node fencing delays: ${error.message}`);
    }
  };
  return [{ name: 'fencing', effect: 'none', run }];
}
