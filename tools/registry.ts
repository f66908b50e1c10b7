import type { Command } from '../lib/command/command.js';

type Load = () => Promise<Command>;

// biome-ignore lint/suspicious/noExplicitAny: a registry holds commands of every value and option type
const load = (module: Promise<any>, name: string): Promise<Command> => module.then((loaded) => loaded[name] as Command);

/** Every tool by name; each loads only its own modules. */
export const TOOLS: Readonly<Record<string, Load>> = {
  attrd_updater: () => load(import('./attrd_updater.js'), 'attrdUpdater'),
  cibadmin: () => load(import('./cibadmin/main.js'), 'cibadmin'),
  cibsecret: () => load(import('./cibsecret/main.js'), 'cibsecret'),
  'corosync-cfgtool': () => load(import('./corosync-cfgtool.js'), 'corosyncCfgtool'),
  'corosync-cmapctl': () => load(import('./corosync-cmapctl.js'), 'corosyncCmapctl'),
  'corosync-cpgtool': () => load(import('./corosync-cpgtool.js'), 'corosyncCpgtool'),
  'corosync-keygen': () => load(import('./corosync-keygen.js'), 'corosyncKeygen'),
  'corosync-quorumtool': () => load(import('./corosync-quorumtool.js'), 'corosyncQuorumtool'),
  crm_attribute: () => load(import('./crm_attribute.js'), 'crmAttribute'),
  crm_diff: () => load(import('./crm_diff.js'), 'crmDiff'),
  crm_error: () => load(import('./crm_error.js'), 'crmError'),
  crm_exporter: () => load(import('./crm_exporter/main.js'), 'crmExporter'),
  crm_failcount: () => load(import('./crm_failcount.js'), 'crmFailcount'),
  crm_master: () => load(import('./crm_master.js'), 'crmMaster'),
  crm_mon: () => load(import('./crm_mon/main.js'), 'crmMon'),
  crm_node: () => load(import('./crm_node.js'), 'crmNode'),
  crm_resource: () => load(import('./crm_resource/main.js'), 'crmResource'),
  crm_rule: () => load(import('./crm_rule.js'), 'crmRule'),
  crm_shadow: () => load(import('./crm_shadow/main.js'), 'crmShadow'),
  crm_simulate: () => load(import('./crm_simulate/main.js'), 'crmSimulate'),
  crm_standby: () => load(import('./crm_standby.js'), 'crmStandby'),
  crm_ticket: () => load(import('./crm_ticket/main.js'), 'crmTicket'),
  crm_verify: () => load(import('./crm_verify.js'), 'crmVerify'),
  crmadmin: () => load(import('./crmadmin.js'), 'crmadmin'),
  'cts-exec-helper': () => load(import('./cts-exec-helper.js'), 'ctsExecHelper'),
  dlm_stonith: () => load(import('./dlm_stonith.js'), 'dlmStonith'),
  fence_lab: () => load(import('./fence_lab.js'), 'fenceLab'),
  fence_legacy: () => load(import('./fence_legacy.js'), 'fenceLegacy'),
  fence_watchdog: () => load(import('./fence_watchdog.js'), 'fenceWatchdog'),
  ipvsadm: () => load(import('./ipvsadm/main.js'), 'ipvsadm'),
  iso8601: () => load(import('./iso8601.js'), 'iso8601'),
  ldirectord: () => load(import('./ldirectord.js'), 'ldirectord'),
  pacemakerd: () => load(import('./pacemakerd.js'), 'pacemakerd'),
  stonith_admin: () => load(import('./stonith_admin/main.js'), 'stonithAdmin'),
};
