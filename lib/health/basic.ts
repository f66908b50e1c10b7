/** The basic checks: services, disk space, corosync.conf and the validity of the CIB. They need no running cluster. */

import { createHash } from 'node:crypto';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { checkNames, FAILED_VALIDATION, verifyCib, withHint } from '../editing/checks.js';
import { Configuration } from '../editing/workspace.js';
import type { SetupContext } from '../hosts/context.js';
import { configurationFile } from '../hosts/corosync/file.js';
import { onEach } from '../hosts/fanout.js';
import type { Host } from '../hosts/runner.js';
import { tryParseJson } from '../os/json.js';
import { reasonOn } from '../os/processes/host-error.js';
import { servicesBy } from '../os/processes/services.js';
import { installPrefix } from '../os/processes/subdaemon.js';
import { hasNeverRun } from '../player/player.js';
import { commitWarning } from '../setup/memory.js';
import { redirectionWarning } from '../setup/migration/redirect.js';
import { fits } from '../shape/check.js';
import { flag, object } from '../shape/shape.js';
import type { HealthFinding, Severity } from './codes.js';
import { checkBoot } from './collect/boot.js';
import { askPcsd } from './collect/remote.js';
import type { BasicFacts, NodeFacts } from './facts.js';

const FULL_PERCENT = 90;
const PCSD_TIMEOUT_SECONDS = 10;
const SERVICES = ['corosync', 'pacemaker'] as const;
const SERVICE_STATE = object({ running: flag(), enabled: flag() });
const CHECKED_HOST = object({ services: object({ corosync: SERVICE_STATE, pacemaker: SERVICE_STATE }) });

const isBesidePacemaker = (): boolean => (installPrefix() ?? '/usr') !== '/usr';

/** @param facts nodes that have reported are contacted again only to fix something */
export async function basicChecks(
  context: SetupContext,
  nodes: readonly string[],
  facts: readonly NodeFacts[],
  fix: boolean,
): Promise<HealthFinding[]> {
  const results = await onEach(nodes, async (node) => {
    const reported = facts.find((each) => each.node === node)?.basic;
    const needsFix = fix && reported?.checks.some(({ check }) => check === 'enabled');
    if (reported && !needsFix) return reported;
    return node === context.host ? basicFacts(context, undefined, node, fix) : peerFacts(context, node, fix);
  });
  const checks = results.flatMap((result): readonly HealthFinding[] => {
    if (result.ok) return result.value.checks;
    const { node, error } = result;
    return [{ node, check: 'reachable', state: 'error', text: reasonOn(node, error) }];
  });
  const digests = new Map(
    results.flatMap((result) => (result.ok ? [[result.node, result.value.digest] as const] : [])),
  );
  return [...checks, ...compareDigests(digests, configurationFile(context.env))];
}

/** ssh comes first, because pcsd knows nothing of disks and memory unless the cluster runs there. */
async function peerFacts(context: SetupContext, node: string, fix: boolean): Promise<BasicFacts> {
  try {
    return await basicFacts(context, node, node, fix);
  } catch (sshError) {
    if (!(sshError instanceof CibError)) throw sshError;
    const facts = await factsFromPcsd(context, node).catch((error) => {
      if (!(error instanceof CibError)) throw error;
      throw new CibError(error.code, `${reasonOn(node, sshError)}; pcsd: ${reasonOn(node, error)}`);
    });
    // Only ssh can make the fix.
    if (!facts || (fix && facts.checks.some(({ check }) => check === 'enabled'))) throw sshError;
    return facts;
  }
}

/** Undefined if `pcs host auth` has not authenticated the node. Upstream's pcsd answers these requests too. */
async function factsFromPcsd(context: SetupContext, node: string): Promise<BasicFacts | undefined> {
  const ask = (action: string) => askPcsd(context, node, action, {}, PCSD_TIMEOUT_SECONDS);
  const answer = await ask('check_host');
  if (answer === undefined) return undefined;
  const host = tryParseJson(answer);
  if (!fits(host, CHECKED_HOST)) throw new CibError('EPROTO', 'invalid answer to check_host');
  const { services } = host;
  const checks = SERVICES.map((name) => serviceFinding(node, name, services[name].running ? 'active' : 'inactive'));
  if (!services.pacemaker.enabled) checks.push(bootFinding(node, false));
  // pcsd refuses the request if the file is missing.
  return { checks, digest: digestOf(await ask('get_corosync_conf').catch(ignoreCibError)) };
}

function serviceFinding(node: string, service: string, active: string): HealthFinding {
  return { node, check: service, state: active === 'active' ? 'ok' : 'error', text: `${service} is ${active}` };
}

function bootFinding(node: string, isFixed: boolean): HealthFinding {
  const text = `pacemaker is ${isFixed ? 'now' : 'not'} enabled at boot`;
  return { node, check: 'enabled', state: isFixed ? 'ok' : 'warning', text };
}

/** Whether the basic checks have found all cluster services active on a node. */
export const runsServices = (findings: readonly HealthFinding[], node: string | undefined): boolean =>
  SERVICES.every((name) => findings.some((each) => each.node === node && each.check === name && each.state === 'ok'));

const digestOf = (content: Buffer | string | undefined): string | undefined =>
  content && createHash('sha1').update(content).digest('hex');

export async function basicFacts(context: SetupContext, host: Host, node: string, fix: boolean): Promise<BasicFacts> {
  const runner = await context.runner();
  const services = servicesBy(runner);
  const checks: HealthFinding[] = [];
  for (const service of SERVICES) {
    const { active, enabled } = await services.state(host, service);
    checks.push(serviceFinding(node, service, active));
    // An enabled pacemaker unit also starts Corosync.
    if (service === 'corosync' || enabled === 'enabled' || active === 'unknown') continue;
    if ((await services.state(host, 'pacemaker.timer')).enabled === 'enabled') continue;
    if (fix) await services.enable(host, service);
    checks.push(bootFinding(node, fix));
  }
  checks.push(...(await checkBoot(runner, host, node)));
  const { stdout } = await runner.run(host, ['df', '-P', '/', '/var']);
  const full = stdout.split('\n').flatMap((line) => {
    const [, used, mountPoint] = /\s(\d+)%\s+(\/\S*)$/.exec(line) ?? [];
    return used !== undefined && Number(used) >= FULL_PERCENT ? [`${mountPoint} is ${used} % full`] : [];
  });
  checks.push({
    node,
    check: 'disk',
    state: full.length > 0 ? 'warning' : 'ok',
    text: full.length > 0 ? [...new Set(full)].join(', ') : 'enough free disk space on / and /var',
  });
  const shortage = await commitWarning(runner, host);
  if (shortage) checks.push({ node, check: 'memory', state: 'warning', text: shortage });
  const overwritten = isBesidePacemaker() && (await redirectionWarning(runner, host, '/usr/sbin'));
  if (overwritten) checks.push({ node, check: 'commands', state: 'warning', text: overwritten });
  return {
    checks,
    digest: digestOf(await runner.read(host, configurationFile(context.env))),
  };
}

function compareDigests(digests: ReadonlyMap<string, string | undefined>, path: string): HealthFinding[] {
  if (digests.size < 2) return [];
  const same = new Set(digests.values()).size === 1;
  const text = same ? `${path} is the same on all nodes` : `${path} differs between nodes: see \`corosync diff\``;
  return [{ check: 'corosync.conf', state: same ? 'ok' : 'error', text }];
}

/** The findings of `crm_verify`. Only errors make a configuration unusable; a deprecation is a warning. */
export async function verifyConfiguration(context: SetupContext): Promise<HealthFinding[]> {
  const found = new Map<string, Severity>();
  const notices: string[] = [];
  const ignore = (): void => {};
  try {
    const { output } = await (await context.cib()).call({ operation: 'query' });
    if (!output) throw new CibError('EACCES');
    const verdict = await verifyCib(output, context.now().getTime(), {
      fault({ level, text }) {
        // Without a status, every node looks lost.
        if (!hasNeverRun(output) || !text.includes(' is unclean'))
          found.set(text, level === 'error' ? 'error' : 'warning');
      },
      notice: (text) => notices.push(text),
      invalid: ignore,
      remark: ignore,
      log: ignore,
    });
    // The low-level tools store a mistyped name, which the scheduler ignores.
    const typos = new Configuration(output).objects.flatMap(checkNames).filter(({ level }) => level === 'error');
    for (const typo of typos) found.set(withHint(typo), 'warning');
    if (verdict !== 'valid') for (const text of notices) found.set(text, 'warning');
    else if (typos.length === 0) found.set('the configuration is valid', 'ok');
    // This summary follows any error, so it adds nothing to a specific one.
    if ([...found.values()].filter((state) => state === 'error').length > 1) found.delete(FAILED_VALIDATION);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    found.set(`cannot read the CIB: ${error.message}`, 'error');
  }
  return [...found].map(([text, state]) => ({ check: 'configuration', state, text }));
}
