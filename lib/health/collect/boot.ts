/** Finds out whether a node would start Corosync at boot, but not the cluster. */
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Host, Runner } from '../../hosts/runner.js';
import { servicesBy } from '../../os/processes/services.js';
import { crm, onNode } from '../../protection/fixes.js';
import type { HealthFinding } from '../codes.js';

/** Each of these units starts Corosync. systemd starts a unit's dependencies before it tests its conditions. */
const STARTING_COROSYNC = ['pacemaker', 'corosync', 'corosync-qdevice'];
const CONSEQUENCE = 'Corosync without the cluster, which blocks resource starts on all nodes';
const CONDITION = /^\s*((ExecCondition|Condition|Assert)\w*)\s*=(.*)$/;

export async function checkBoot(runner: Runner, host: Host, node: string): Promise<HealthFinding[]> {
  const starter = await firstEnabled(runner, host);
  if (starter === undefined) return [];
  const warning = { node, check: 'boot', state: 'warning' } as const;
  if (starter !== 'pacemaker') {
    const text = `${starter} is enabled at boot, but pacemaker is not, so a reboot would start ${CONSEQUENCE}`;
    const { enabled } = await servicesBy(runner).state(host, 'pacemaker');
    return [{ ...warning, text, fix: crm('cluster', enabled.startsWith('masked') ? 'disable' : 'enable', node) }];
  }
  const conditions = await conditionsOf(runner, host, 'pacemaker');
  const shared = conditions.length > 0 ? await conditionsOf(runner, host, 'corosync') : [];
  const missing = conditions.filter((each) => !shared.includes(each));
  if (missing.length === 0) return [];
  const text = `only pacemaker.service has ${missing.join(' and ')}, so a reboot can start ${CONSEQUENCE}: add the same to corosync.service`;
  return [{ ...warning, text, inspect: onNode(node, 'systemctl', 'cat', 'pacemaker', 'corosync') }];
}

async function firstEnabled(runner: Runner, host: Host): Promise<string | undefined> {
  const services = servicesBy(runner);
  for (const unit of STARTING_COROSYNC) if ((await services.state(host, unit)).enabled === 'enabled') return unit;
  return undefined;
}

/** Reads the unit's files, because `systemctl show` cannot print conditions. Empty without systemd. */
async function conditionsOf(runner: Runner, host: Host, unit: string): Promise<string[]> {
  const result = await runner.run(host, ['systemctl', 'cat', `${unit}.service`]).catch(ignoreCibError);
  const text = (result?.stdout ?? '').replace(/^[ \t]*[#;].*\n/gm, '').replaceAll('\\\n', ' ');
  let conditions: string[] = [];
  for (const line of text.split('\n')) {
    const [, name, family, value = ''] = CONDITION.exec(line) ?? [];
    if (family === undefined) continue;
    // An empty value resets the whole family.
    if (value.trim() === '') conditions = conditions.filter((each) => !each.startsWith(family));
    else conditions.push(`${name}=${value.trim().replace(/\s+/g, ' ')}`);
  }
  return conditions;
}
