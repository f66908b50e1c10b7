/** Settings with which sbd takes a kernel crash dump instead of rebooting. */

import { type Settings, settingOf } from '../../../daemon/clients/sbd/sysconfig.js';
import { isActive, servicesBy } from '../../../daemon/host/processes/services.js';
import { nodesWhere } from '../../hosts/fanout.js';
import type { Runner } from '../../hosts/runner.js';

const OPTION = /-C\s*(\d+)(\s+-Z)?/;

const timeoutActions = (settings: Settings): string[] => settingOf(settings, 'SBD_TIMEOUT_ACTION')?.split(',') ?? [];

/** The watchdog timeout during a dump, in seconds; 0 if none is set. */
export const crashdumpSeconds = (settings: Settings): number =>
  Number(OPTION.exec(settingOf(settings, 'SBD_OPTS') ?? '')?.[1] ?? 0);

export const hasCrashdump = (settings: Settings): boolean =>
  timeoutActions(settings).includes('crashdump') || crashdumpSeconds(settings) > 0;

/** @param seconds undefined to turn crash dumps off */
export function crashdumpSettings(
  settings: Settings,
  seconds: number | undefined,
  isDiskless: boolean,
): Record<string, string> {
  const others = (settingOf(settings, 'SBD_OPTS') ?? '').replace(OPTION, '').split(/\s+/).filter(Boolean);
  const actions = timeoutActions(settings);
  if (seconds === undefined)
    return { SBD_OPTS: others.join(' '), SBD_TIMEOUT_ACTION: actions.join().replace('crashdump', 'reboot') };
  return {
    SBD_OPTS: [...others, '-C', seconds, ...(isDiskless ? ['-Z'] : [])].join(' '),
    SBD_TIMEOUT_ACTION: `${actions.includes('noflush') ? 'noflush' : 'flush'},crashdump`,
  };
}

export function nodesWithoutKdump(runner: Runner, nodes: readonly string[]): Promise<string[]> {
  const services = servicesBy(runner);
  return nodesWhere(
    nodes,
    async (node) => !(await isActive(services, node, 'kdump')) && !(await isActive(services, node, 'kdump-tools')),
  );
}

/** Not every distribution's fence_sbd has the parameter `crashdump`. */
export const nodesWithoutDumpFencing = (runner: Runner, nodes: readonly string[]): Promise<string[]> =>
  nodesWhere(
    nodes,
    async (node) => !(await runner.run(node, ['fence_sbd', '-o', 'metadata'])).stdout.includes('name="crashdump"'),
  );
