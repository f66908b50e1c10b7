/** Drives `crm cluster health`: reads the CIB, collects the nodes' facts, and hands both to the checks. */

import { hostname } from 'node:os';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import { isRestricted } from '../clients/cib/restricted.js';
import { pendingTrial } from '../clients/cib/trial.js';
import { ignoredAdvice } from '../command/crm-conf.js';
import { adviceOn } from '../editing/checks.js';
import type { SetupContext } from '../hosts/context.js';
import { withUnrecordedNodes } from '../hosts/corosync/unrecorded.js';
import { clusterNodes } from '../hosts/members.js';
import { isLab, isLabCopy } from '../os/lab.js';
import { asIfStarted } from '../prediction/start.js';
import { membersOf } from '../protection/protection.js';
import { assess } from './assess.js';
import { basicChecks, runsServices, verifyConfiguration } from './basic.js';
import { offlineButRunning } from './checks/quorum.js';
import { finding, type HealthFinding } from './codes.js';
import { drill } from './collect/drill.js';
import { localFacts, timingFacts } from './collect/local.js';
import { remoteFacts } from './collect/remote.js';
import type { NodeFacts } from './facts.js';
import { hostsOf, type Survey, survey } from './survey.js';

const RESTRICTED = 'ACLs restrict this user, so the findings cover only the readable CIB';

export interface HealthRequest {
  readonly local: boolean;
  readonly cibOnly: boolean;
  readonly fix: boolean;
  readonly drill: boolean;
  progress(node: string): void;
}

export async function healthReport(context: SetupContext, given: HealthRequest): Promise<HealthFinding[]> {
  const request = context.env['CIB_file'] || context.env['CIB_shadow'] ? { ...given, cibOnly: true } : given;
  let cluster: Cluster;
  let skipReason: string | undefined;
  try {
    skipReason = await reasonToSkipFacts(context);
    cluster = await readCluster(context);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const reason = skipReason === RESTRICTED ? 'ACLs hide too much of the CIB from this user' : error.message;
    const unchecked = finding('not-checked', `cannot check failover readiness: ${reason}`);
    // A filtered CIB fails verification although the real one is valid.
    if (skipReason === RESTRICTED && request.cibOnly) return [unchecked];
    return [...(await runBasicChecks(context, request, [], [])), unchecked];
  }
  if (request.cibOnly) skipReason ??= 'only the CIB was read';
  const facts = skipReason === undefined ? await collect(context, cluster, request) : [];
  const skipped =
    skipReason === undefined ? [] : [`cannot check fence devices, agents, Corosync and SBD: ${skipReason}`];
  if (request.local) skipped.push('cannot check the other nodes: --local was given');
  const { cib, note } = await asIfStarted(context, cluster.cib);
  if (note) skipped.push(`cannot check the state of the nodes: ${note}`);
  const advice = skipReason === RESTRICTED ? [] : await adviceOn(cib, ignoredAdvice(context.env), cluster.run.now);
  const findings = assess(cib, facts, cluster.run.now, await pendingTrial(await context.cib()));
  const members = membersOf(cluster).map(({ name }) => name);
  const basic = await runBasicChecks(context, request, members, facts);
  const corrected = findings.map((each) =>
    each.code === 'node-offline' && runsServices(basic, each.node) ? offlineButRunning(each.node) : each,
  );
  return [
    ...basic,
    ...skipped.map((text) => finding('not-checked', text, { requested: skipReason !== RESTRICTED })),
    ...corrected.filter(({ node }) => !request.local || node === undefined || isThisHost(context, node)),
    ...advice.map(({ code, text, ...details }) => finding(code, text, details)),
  ];
}

/** This node's facts, for a health check that runs on another node. */
export async function ownFacts(context: SetupContext, node: string, isDrill: boolean): Promise<NodeFacts> {
  const skipReason = await reasonToSkipFacts(context);
  if (skipReason !== undefined) throw new CibError('EACCES', `Cannot collect facts: ${skipReason}`);
  const cluster = await readCluster(context);
  if (!cluster.nodes.some(({ name }) => name === node)) throw new CibError('ENXIO', `Unknown node '${node}'`);
  return collectLocally(context, cluster, node, isDrill);
}

async function collectLocally(
  context: SetupContext,
  cluster: Cluster,
  node: string,
  isDrill: boolean,
): Promise<NodeFacts> {
  const facts = await localFacts(context, cluster, node);
  if (!isDrill) return facts;
  // Without root, agents would fail on files that the cluster can read.
  if (process.getuid?.() === 0 || isLab(context.env))
    return { ...facts, drill: await drill(cluster, node, context.env) };
  return { ...facts, drill: [], gaps: [...facts.gaps, { subject: 'resources', reason: 'the drill needs root' }] };
}

/** What `crm audit` can learn about votes and durations without contacting other nodes. */
export async function localSurvey(context: SetupContext, cib: Element): Promise<Survey> {
  const now = context.now().getTime();
  const hasFacts = (await reasonToSkipFacts(context)) === undefined;
  const facts = hasFacts ? [await timingFacts(context, unpack(cib, { now }), context.host)] : [];
  return survey(cib, facts, now);
}

/** Node facts are skipped for an offline CIB, and for ACL-restricted users, to whom they could reveal too much. */
async function reasonToSkipFacts(context: SetupContext): Promise<string | undefined> {
  if ((await context.cib()).backend !== 'live') return 'the CIB is a file or a shadow copy';
  return (await isRestricted(context.env)) ? RESTRICTED : undefined;
}

async function readCluster(context: SetupContext): Promise<Cluster> {
  const client = await context.cib();
  const { output } = await client.call({ operation: 'query' });
  if (!output) throw new CibError('EACCES');
  const cib = client.backend === 'live' ? withUnrecordedNodes(output, context.env) : output;
  return unpack((await upgradeConfigured(cib)).root, { now: context.now().getTime() });
}

const isThisHost = ({ host, env }: SetupContext, node: string): boolean =>
  node === host || (!isLabCopy(env) && node === hostname());

/** One node at a time: many fence devices accept only one session. */
async function collect(context: SetupContext, cluster: Cluster, request: HealthRequest): Promise<NodeFacts[]> {
  const facts: NodeFacts[] = [];
  for (const { name, online } of hostsOf(cluster)) {
    const isLocal = isThisHost(context, name);
    if (!online || (request.local && !isLocal)) continue;
    request.progress(name);
    const { drill } = request;
    facts.push(await (isLocal ? collectLocally(context, cluster, name, drill) : remoteFacts(context, name, drill)));
  }
  return facts;
}

async function runBasicChecks(
  context: SetupContext,
  { local, cibOnly, fix }: HealthRequest,
  members: readonly string[],
  facts: readonly NodeFacts[],
): Promise<HealthFinding[]> {
  if (cibOnly) return verifyConfiguration(context);
  const nodes = local ? [context.host] : members.length > 0 ? members : await clusterNodes(context);
  return [...(await basicChecks(context, nodes, facts, fix)), ...(await verifyConfiguration(context))];
}
