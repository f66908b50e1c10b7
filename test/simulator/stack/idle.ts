/** What an idle DC may leave to the next transition. docs/differences.md lists the same cases. */
import { parseXml } from '../../../cib/xml/parse.js';
import { type GraphAction, readGraph } from '../../../daemon/controller/transition/graph.js';
import { meta } from '../../harness/cib.js';
import { REMOTE } from './configuration.js';
import { calculate } from './daemons.js';

/**
 * The scheduler repeats the notifications of a blocked stop in every transition, and leaves an expired fail count
 * that has no history entry to `cluster-recheck-interval`.
 */
const NO_WORK = new Set(['notify', 'clear_failcount']);

const NOT_CRITICAL = 'name="critical" value="false"';

interface IdleDc {
  readonly cib: string;
  readonly now: number;
  /** It has reached `fencing-max-attempts`. */
  readonly hasGivenUp: boolean;
  hasJoined(node: string): boolean;
}

function actionsOf(cib: string, now: number): GraphAction[] {
  const { synapses } = readGraph(parseXml(calculate({ cib, now, transition: 0 })));
  return synapses.map(({ action }) => action).filter(({ kind, task }) => kind !== 'pseudo' && !NO_WORK.has(task));
}

/** Without stickiness, the scheduler may balance the result of its own transition differently. */
function isRebalancing(cib: string, now: number): boolean {
  const sticky = cib.replace('<rsc_defaults>', `$&${meta('sticky', { 'resource-stickiness': 1 })}`);
  return !cib.includes('resource-stickiness') && actionsOf(sticky, now).length === 0;
}

/** A resource with `critical=false` influences the placement of what it depends on only while it is stopped. */
const isLossOfInfluence = (cib: string, now: number): boolean =>
  cib.includes(NOT_CRITICAL) && actionsOf(cib.replace(NOT_CRITICAL, 'name="critical" value="true"'), now).length === 0;

/** @returns the actions that the DC should have begun */
export function overlookedWork({ cib, now, hasGivenUp, hasJoined }: IdleDc): GraphAction[] {
  const isInMaintenance = /"maintenance-mode" value="true"/.test(cib);
  const isMoot = ({ task, key, router }: GraphAction): boolean =>
    // A monitor of which only a failure is left is cancelled again, and a lost connection is not recovered.
    task === 'cancel' && (!cib.includes(`id="${key}"`) || (router !== undefined && !hasJoined(router)));
  const work = actionsOf(cib, now).filter((action) => !isInMaintenance || !isMoot(action));
  if (work.length === 0 || (hasGivenUp && work.some(({ kind }) => kind === 'fencing'))) return [];
  // Probes behind a failed remote connection wait for a restart that is not in the graph.
  const isBehindConnection = work.every(({ task, node }) => task === 'monitor' && node?.name === REMOTE);
  if (isInMaintenance && isBehindConnection && cib.includes(`${REMOTE}_last_failure_0`)) return [];
  // An instance whose promotion failed is preferred again once it has restarted. Acting on that at once would loop.
  const isFailback = work.every(({ key }) => /^db_(?:monitor|demote|promote)/.test(key));
  if (isFailback && cib.includes('fail-count-db#promote_0') && work.some(({ task }) => task === 'demote')) return [];
  return isRebalancing(cib, now) || isLossOfInfluence(cib, now) ? [] : work;
}
