/** Settings of watchdog fencing that would shut nodes down, or leave them without fencing. */

import { booleanValue } from '../../../cib/options/boolean.js';
import { exemptedNodes, selfFencingNodes, WATCHER_REMEDY, watchdogOption } from '../../../cib/options/self-fencing.js';
import { fencingWatchdogSeconds, judgeWatchdogTimeout, selfFencingTime } from '../../../cib/options/watchdog.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { clusterOptions } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../clients/cib/client.js';
import type { Environment } from '../../os/environment.js';
import type { Edits } from '../workspace/merge.js';
import { type CheckFinding, finding } from './finding.js';

const OPTION = 'fencing-watchdog-timeout (stonith-watchdog-timeout)';

/** The state of sbd in a running cluster. */
export interface RunningSbd {
  /** The DC, if sbd does not run there. */
  readonly missingOn?: string | undefined;
  /** `SBD_WATCHDOG_TIMEOUT` on this node, in seconds, if sbd runs. */
  readonly seconds?: number | undefined;
}

/** @param now milliseconds since 1970 */
export function watchdogProblems(cib: Element, now: number, { missingOn, seconds }: RunningSbd = {}): string[] {
  const nodes = selfFencingNodes(cib, now);
  const value = watchdogOption(cib, now);
  const problems = exemptedNodes(cib, now).map(
    (node) => `${OPTION} cannot apply to ${node}, because sbd does not watch it: ${WATCHER_REMEDY}`,
  );
  if (missingOn !== undefined && nodes.includes(missingOn))
    problems.push(`${OPTION} would shut down ${missingOn}, because sbd does not run there: set up diskless SBD first`);
  const timeout = nodes.length > 0 ? fencingWatchdogSeconds(value, seconds) : undefined;
  if (seconds && timeout && judgeWatchdogTimeout(timeout, seconds) === 'too-short')
    problems.push(
      `${OPTION} of ${value} would shut the nodes down, because SBD_WATCHDOG_TIMEOUT is ${seconds}: set ${selfFencingTime(seconds)}s or more`,
    );
  return problems;
}

/** The problems that edits add. */
export async function watchdogFindings(
  { base, cib }: Edits,
  client: CibClient,
  env: Environment,
  now: number,
): Promise<CheckFinding[]> {
  if (selfFencingNodes(cib, now).length === 0) return [];
  const sbd = liveSource(client) ? { missingOn: dcWithoutSbd(base, now), seconds: await localTimeout(env) } : {};
  const known = watchdogProblems(base, now, sbd);
  return watchdogProblems(cib, now, sbd)
    .filter((text) => !known.includes(text))
    .map((text) => ({ ...finding('watchdog-unsafe', text), serious: true }));
}

/** The DC writes `have-watchdog` about its own host. */
function dcWithoutSbd(cib: Element, now: number): string | undefined {
  const id = cib.get('dc-uuid');
  if (id === undefined || booleanValue(clusterOptions(cib).at('have-watchdog', { now })) !== false) return undefined;
  return cib.child('configuration')?.child('nodes')?.child('node', id)?.get('uname');
}

async function localTimeout(env: Environment): Promise<number | undefined> {
  const { connectLauncher } = await import('../../clients/launcher/launcher.js');
  // A remote node has no launcher.
  const launcher = await connectLauncher(env, 'crm').catch(ignoreCibError);
  const status = await launcher
    ?.status()
    .catch(ignoreCibError)
    .finally(() => launcher.close());
  return status?.sbdWatchdogSeconds;
}
