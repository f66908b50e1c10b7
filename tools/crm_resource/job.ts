import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { Version } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { remarkText } from '../../cib/upgrade/report.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { requireVisibleRoot } from '../../lib/clients/cib/find.js';
import type { Context } from '../../lib/command/context.js';
import type { State } from '../../lib/editing/operations.js';
import { type Operation, type Remark, remarkOutput } from '../../lib/editing/operations.js';
import type { Report } from './report.js';
import type { Request } from './request.js';

/** The context of a command. */
export interface Job {
  readonly request: Request;
  readonly context: Context;
  readonly report: Report;
  /** The node given by --node. */
  readonly node: Node | undefined;
}

/** The context of a command that connects to the CIB. */
export interface CibJob extends Job {
  readonly client: CibClient;
}

/** The context of a command that needs the unpacked cluster state. */
export interface ClusterJob extends CibJob {
  readonly cluster: Cluster;
  /** The CIB as stored; `cluster.cib` is upgraded to the latest schema. */
  readonly cib: Element;
  readonly version: Version;
  /** The resource given by --resource, if the command looks it up. */
  readonly resource: Resource | undefined;
}

/** The context of a command that requires a resource. */
export interface ResourceJob extends ClusterJob {
  readonly resource: Resource;
}

type Read = Pick<ClusterJob, 'cib' | 'version'>;

export type CibReader = Pick<CibJob, 'client' | 'context' | 'report'>;

/**
 * Read the CIB and upgrade it to the scheduler's schema.
 * @throws CibError after reporting it
 */
export async function readInput({ client, context, report }: CibReader): Promise<Read & { root: Element }> {
  let cib: Element;
  let version: Version;
  try {
    const reply = await client.call({ operation: 'query' });
    cib = reply.output as Element;
    version = reply.version;
    if (client.backend === 'live') requireVisibleRoot(cib);
  } catch (error) {
    if (error instanceof CibError) report.error(`Could not obtain the current CIB: ${error.rc.description}`);
    throw error;
  }
  const { upgradeConfigured } = await import('../../cib/upgrade/configured.js');
  try {
    const { root } = await upgradeConfigured(cib, {
      onStep: (step) => context.warn(remarkText(step)),
    });
    return { cib, version, root };
  } catch (error) {
    if (error instanceof CibError) report.error(`Could not upgrade the current CIB XML: ${error.rc.description}`);
    throw error;
  }
}

/** Read and unpack the CIB, and log its problems. */
export async function readState(reading: CibReader): Promise<State & Read> {
  const { context } = reading;
  const { cib, version, root } = await readInput(reading);
  const { unpack } = await import('../../cib/cluster/unpack.js');
  const cluster = unpack(root, { now: context.now().getTime(), noCounts: true });
  for (const { level, source, text } of cluster.log) context.log(level, source, text);
  return { cluster, cib, version };
}

/** Commit an operation, and report its remarks. */
export async function operate(
  { client, cib, version, report, context }: ClusterJob,
  operation: Operation,
): Promise<undefined> {
  const { changeBy, commitThroughGate } = await import('../../lib/editing/transaction.js');
  const remarks: Remark[] = [];
  try {
    const change = await changeBy(client, operation, remarks, { output: cib, version });
    await commitThroughGate(client, change, () => context.now());
    report.add(remarkOutput(remarks, { quiet: report.quiet }));
  } catch (error) {
    report.add(remarkOutput(remarks, { quiet: report.quiet, hasFailed: true }));
    throw error;
  }
}
