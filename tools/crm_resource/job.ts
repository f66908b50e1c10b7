import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { CibError } from '../../cib/result/error.js';
import { remarkText } from '../../cib/upgrade/report.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Context } from '../../lib/command/context.js';
import type { State } from '../../lib/editing/locations/plan.js';
import type { Rememberers } from './history/cleaner.js';
import { Fault, type Report } from './report.js';
import type { Request } from './request.js';

/** A command at work. */
export interface Job {
  readonly request: Request;
  readonly context: Context;
  readonly report: Report;
  /** The node of the request. */
  readonly node: Node | undefined;
}

/** One that works on the CIB. */
export interface CibJob extends Job {
  readonly client: CibClient;
}

/** One that looks at the state of the cluster. */
export interface ClusterJob extends CibJob {
  readonly cluster: Cluster;
  /** The CIB as it is, whereas that of the cluster is brought to the latest schema. */
  readonly cib: Element;
  /** The resource of the request, for commands that look for it. */
  readonly resource: Resource | undefined;
  /** The cluster's daemons, for commands that need them; in a file there are none. */
  readonly daemons?: Rememberers | undefined;
}

/** One on a resource. */
export interface ResourceJob extends ClusterJob {
  readonly resource: Resource;
}

/** What reading the CIB takes. */
export type CibReader = Pick<CibJob, 'client' | 'context' | 'report'>;

/**
 * The CIB, brought to a schema that the scheduler works with.
 * @throws CibError, after saying so, if there is none or it cannot be brought there
 */
export async function readInput({ client, context, report }: CibReader): Promise<{ cib: Element; root: Element }> {
  let cib: Element;
  try {
    cib = (await client.call({ operation: 'query' })).output as Element;
  } catch (error) {
    if (error instanceof CibError) report.error(`Could not obtain the current CIB: ${error.rc.description}`);
    throw error;
  }
  const { upgradeConfigured } = await import('../../cib/upgrade/configured.js');
  try {
    const { root } = await upgradeConfigured(cib, {
      onStep: (step) => context.warn(remarkText(step)),
    });
    return { cib, root };
  } catch (error) {
    if (error instanceof CibError) report.error(`Could not upgrade the current CIB XML: ${error.rc.description}`);
    throw error;
  }
}

/** What the CIB says; what is found wrong with it goes to the log. */
export async function readState(reading: CibReader): Promise<State> {
  const { context } = reading;
  const { cib, root } = await readInput(reading);
  const { unpack } = await import('../../cib/cluster/unpack.js');
  const cluster = unpack(root, { now: context.now().getTime(), noCounts: true });
  for (const { level, source, text } of cluster.log) context.log(level, source, text);
  return { cluster, cib };
}

/** The daemons that cleaning up and failing resources is asked of. @throws Fault if they do not run */
export async function connectDaemons(client: CibClient, context: Context): Promise<Rememberers> {
  try {
    return { client, controller: await context.controller(), attributes: await context.attributes() };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new Fault('DISCONNECT', 'Error connecting to the controller: Transport endpoint is not connected');
  }
}
