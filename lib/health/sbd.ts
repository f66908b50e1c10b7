/** `crm cluster health sbd`: the findings that concern SBD, and whether all nodes have the same settings. */

import { CibError } from '../../cib/result/error.js';
import { devicesOf, readSettings, settingOf } from '../clients/sbd/sysconfig.js';
import type { SetupContext } from '../hosts/context.js';
import { onEach } from '../hosts/fanout.js';
import { clusterNodes } from '../hosts/members.js';
import { reasonOn } from '../os/processes/host-error.js';
import { servicesBy } from '../os/processes/services.js';
import type { HealthFinding } from './codes.js';

const SBD_CODES = /^(sbd-|watchdog-|msgwait-|fencing-(timeout|disabled|impossible)|not-checked)/;
/** The paths of devices may differ between nodes. */
const SHARED_SETTINGS = [
  'SBD_WATCHDOG_TIMEOUT',
  'SBD_PACEMAKER',
  'SBD_STARTMODE',
  'SBD_DELAY_START',
  'SBD_TIMEOUT_ACTION',
];

export const concernsSbd = ({ code }: HealthFinding): boolean => SBD_CODES.test(code ?? '');

/** @throws CibError `ENOENT` if this node has no SBD settings */
export async function checkSbdSetup(context: SetupContext, isLocal: boolean): Promise<HealthFinding[]> {
  const runner = await context.runner();
  const services = servicesBy(runner);
  const local = await readSettings(runner, undefined);
  if (!local.exists) throw new CibError('ENOENT', `SBD configuration file ${local.path} not found`);
  const results = await onEach(isLocal ? [context.host] : await clusterNodes(context), async (node) => {
    const own = await readSettings(runner, node);
    const { active, enabled } = await services.state(node, 'sbd');
    const differing = SHARED_SETTINGS.filter((name) => settingOf(own, name) !== settingOf(local, name));
    if (devicesOf(own).length !== devicesOf(local).length) differing.push('SBD_DEVICE');
    return [
      ...(active === 'active' ? [] : ['sbd is not running']),
      ...(enabled === 'enabled' ? [] : ['sbd is not enabled, so it would not start with the cluster']),
      ...differing.map((name) => `${name} differs from that of ${context.host}`),
    ];
  });
  return results.flatMap((result): HealthFinding[] => {
    const { node } = result;
    const problems = result.ok ? result.value : [reasonOn(node, result.error)];
    if (problems.length > 0) return problems.map((text) => ({ node, check: 'sbd', state: 'error', text }));
    return [{ node, check: 'sbd', state: 'ok', text: 'sbd is running and enabled, with the common settings' }];
  });
}
