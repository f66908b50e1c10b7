/** `crm_resource --move`, `--ban` and `--clear`. As in Pacemaker, each request is a change of its own. */
import type { Request } from '../../../cib/operations/request.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import {
  banLines,
  InvalidLifetime,
  lifetimeLines,
  locationsIn,
  NodeRequired,
  planBan,
  planClear,
  planMove,
  type RelocationPlan,
  removedConstraints,
} from '../../../lib/editing/operations.js';
import type { ClusterJob, ResourceJob } from '../job.js';
import { Fault } from '../report.js';

async function sendAll(client: CibClient, requests: readonly Request[]): Promise<void> {
  for (const request of requests) await client.call(request);
}

export const banCommand = (job: ResourceJob): Promise<undefined> => constrain(job, planBan);

export function moveCommand(job: ResourceJob): Promise<undefined> {
  const { request, resource, report, node } = job;
  if (node && request.promoted && !resource.promotable) {
    report.note(`Ignoring --promoted option: ${request.resource} is not promotable`);
  }
  return constrain(job, planMove);
}

async function constrain(job: ResourceJob, planner: typeof planMove): Promise<undefined> {
  const { request, report, client, node } = job;
  const { requests, preference, ban, activeCount = 0 } = planOrThrow(job, planner);
  for (const line of [...lifetimeLines(preference), ...banLines(ban)]) report.note(line);
  if (activeCount > 1) {
    const id = request.resource;
    const state = request.promoted ? 'promoted' : 'active';
    report.note(
      `Resource '${id}' is currently ${state} in ${activeCount} locations. One may now move to ${node?.name}`,
    );
    report.note(`To prevent '${id}' from being ${state} at a specific location, specify a node`);
  }
  await sendAll(client, requests);
}

function planOrThrow(job: ResourceJob, planner: typeof planMove): RelocationPlan {
  const { request, resource, node, context, report } = job;
  const id = request.resource ?? '';
  try {
    return planner(job, { ...request, id, resource, node }, context.now());
  } catch (error) {
    if (!(error instanceof InvalidLifetime || error instanceof NodeRequired)) throw error;
    const text = [error.message, ...error.details].join('\n');
    if (error instanceof NodeRequired) {
      const hint = `To prevent '${id}' from being promoted at a specific location, specify a node and the --promoted option.`;
      throw new Fault('USAGE', error.promotedCount === undefined ? text : text + hint);
    }
    report.error(text);
    throw new Fault('USAGE');
  }
}

export async function clearCommand(job: ClusterJob): Promise<undefined> {
  const { request, client, cib, node, report, context } = job;
  await sendAll(client, planClear(job, { ...request, id: request.resource, node }, context.now()).requests);
  if (request.quiet) return;
  const { output } = await client.call({ operation: 'query' });
  for (const id of removedConstraints(locationsIn(cib), output as Element)) report.note(`Removing constraint: ${id}`);
}
