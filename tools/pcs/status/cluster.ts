import { clusterOptions } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { pendingTrial } from '../../../lib/clients/cib/trial.js';
import { FAILED_VALIDATION, heuristicsWarnings } from '../../../lib/editing/checks.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { pcsdStatus } from '../cluster/operate.js';
import { optionOf } from '../corosync/facts.js';
import { hasConfiguration, readCorosync } from '../corosync/file.js';
import { indented } from '../output/text.js';
import { localServices } from '../system/services.js';
import { runTool } from '../system/tool.js';
import { warningsOf } from './warnings.js';

/** `pcs status`: the whole cluster. */
export async function fullStatus(context: PcsContext): Promise<PcsResult> {
  const isLive = context.isAboutCluster && !context.has('corosync_conf');
  if (!isLive && context.isAboutCluster)
    throw new Refused("When '--corosync_conf' is specified, '-f' must be specified as well");
  if (!isLive && !context.has('corosync_conf')) {
    throw new Refused("When '-f' is specified, '--corosync_conf' must be specified as well");
  }
  // Query the service manager and the cluster concurrently.
  const [services, { text, errorOutput }] = await Promise.all([isLive ? daemonLines(context) : [], runCrmMon(context)]);
  const cib = (await (await context.cib()).call({ operation: 'query' })).output as Element;
  const root = !isLive || hasConfiguration(context) ? readCorosync(context) : undefined;
  const name = root ? optionOf(root, 'totem', 'cluster_name') : clusterOptions(cib).usual('cluster-name');
  const trial = await pendingTrial(await context.cib());
  const warnings = [
    ...errorOutput,
    ...(await heuristicsWarnings(cib, context.world.now().getTime())),
    ...warningsOf(cib, context.world.now(), trial),
    ...(await verification(context)),
  ];
  const tickets = context.has('full') ? ['', 'Tickets:', ...indented(await ticketLines(context))] : [];
  const pcsd = isLive && context.has('full') && root ? await pcsdStatus(context) : [];
  const daemons = isLive ? ['', 'Daemon Status:', ...indented(services)] : [];
  return {
    text: () => [
      `Cluster name: ${name ?? ''}`,
      ...(warnings.length > 0 ? ['', 'WARNINGS:', ...warnings, ''] : []),
      text,
      ...tickets,
      ...pcsd,
      ...daemons,
    ],
  };
}

async function runCrmMon(context: PcsContext): Promise<{ text: string; errorOutput: string[] }> {
  const { status, output, errorOutput } = await runTool(context, 'crm_mon', [
    '--one-shot',
    ...(context.has('hide-inactive') ? [] : ['--inactive']),
    ...(context.has('full') ? ['--show-detail', '--show-node-attributes', '--failcounts', '--fence-history=3'] : []),
  ]);
  if (status !== 0) {
    throw new Refused(
      `error running crm_mon, is pacemaker running?\n${indented(`${errorOutput}\n${output}`.trim().split('\n')).join('\n')}`,
    );
  }
  // Read as text, because `PCS_SETTINGS_crm_mon_exec` can name Pacemaker's own program.
  const lines = errorOutput.split('\n').filter((line) => line.trim() !== '');
  return {
    text: output.trim(),
    errorOutput: context.has('full') ? lines : lines.filter((line) => !line.startsWith('DEBUG: ')),
  };
}

/** crm_verify's errors, if the configuration is invalid. */
export async function verification(context: PcsContext): Promise<string[]> {
  const { output } = await runTool(context, 'crm_verify', ['--live-check', '--output-as=xml']);
  const status = parseXml(output).child('status');
  if (status?.get('code') !== '78') return [];
  const errors = (status.child('errors')?.elements('error') ?? []).map(({ text }) => text);
  // crm_verify blames the schema for any error, but a live CIB always conforms to it
  const isLive = context.value('f') === undefined;
  // Matched as text, because `PCS_SETTINGS_crm_verify_exec` can name Pacemaker's own program.
  return errors.filter((text) => !(isLive && text.endsWith(FAILED_VALIDATION)));
}

async function ticketLines(context: PcsContext): Promise<readonly string[]> {
  const { status, output, errorOutput } = await runTool(context, 'crm_ticket', ['--details']);
  if (status === 0) return output.trim() === '' ? [] : output.trim().split('\n');
  const reason = errorOutput.trim();
  return ['WARNING: Unable to get information about tickets', ...(reason === '' ? [] : indented(reason.split('\n')))];
}

/** The local services to list. 'if used' ones appear only when active or enabled. */
const SERVICES: Readonly<Record<string, 'always' | 'if used'>> = {
  corosync: 'always',
  pacemaker: 'always',
  pacemaker_remote: 'if used',
  pcsd: 'always',
  sbd: 'if used',
};

async function daemonLines(context: PcsContext): Promise<string[]> {
  const services = localServices(context);
  const lines = Object.entries(SERVICES).map(async ([name, shown]) => {
    const { active, enabled } = await services.state(undefined, name).catch(() => ({ active: 'unknown', enabled: '' }));
    const isActive = active === 'active';
    const isEnabled = enabled === 'enabled';
    if (shown !== 'always' && !isActive && !isEnabled) return [];
    return [`${name}: ${isActive ? 'active' : 'inactive'}/${isEnabled ? 'enabled' : 'disabled'}`];
  });
  return (await Promise.all(lines)).flat();
}

/** `pcs status cluster`: the summary and each node's pcsd status. */
export async function summary(context: PcsContext): Promise<PcsResult> {
  const { status, output } = await runTool(context, 'crm_mon', ['-1', '-r']);
  if (status !== 0) throw new Refused('cluster is not currently running on this node');
  // Read as text, because `PCS_SETTINGS_crm_mon_exec` can name Pacemaker's own program.
  const lines = output.split('\n');
  // The summary ends at the second empty line; the first follows its title.
  const empty = lines.flatMap((line, at) => (line === '' ? [at] : []));
  const shown = lines.slice(0, empty[1]).filter((line) => line !== '');
  const pcsd = context.isAboutCluster && hasConfiguration(context) ? await pcsdStatus(context) : [];
  return { text: () => ['Cluster Status:', ...shown.map((line) => ` ${line}`), ...pcsd] };
}

/** `pcs status xml` */
export async function statusXml(context: PcsContext): Promise<PcsResult> {
  const { status, output } = await runTool(context, 'crm_mon', ['--one-shot', '--inactive', '--output-as', 'xml']);
  if (status !== 0) throw new Refused(output.trim());
  return { text: () => [output.trim()] };
}
