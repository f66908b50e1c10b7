/** Stops the cluster on a node. `pcs cluster stop` does it, with its protection of the quorum. */
import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { impactWarnings, planOnNodes, sectionsOf } from '../lib/editing/impact.js';
import { nodeNamedIn } from '../lib/editing/operations.js';
import { shellLine } from '../lib/os/processes/shell-line.js';
import { SUPERUSER } from '../lib/pcsd/access.js';
import type { ProgramResult } from '../lib/pcsd/host.js';
import { USE_FORCE } from '../lib/pcsd/report-text.js';
import { currentState } from '../lib/waiting/waiting.js';
import { isName, type PlanView } from './change/request.js';
import { digestOf } from './change/review.js';
import { failure } from './reply.js';
import { jsonBodyOf, type Route, type RouteContext, refuseRestricted, respond, type Stop } from './route.js';
import { ownNodeOf } from './server.js';

/** Another node's pcsd checks the user's permission again. */
export const stopNode: Stop = (node, options, user, host) =>
  host.run(
    'pcs',
    [...options, '--', 'cluster', 'stop', ...(node === ownNodeOf(host) ? [] : [node])],
    user.name === SUPERUSER ? {} : { caller: user },
  );

type RunPcs = (options: readonly string[]) => Promise<ProgramResult>;

const errorOf = ({ output }: ProgramResult): CibError => new CibError('EIO', output.trim().replace(/^Error: /, ''));

/** @throws CibError unless it is a cluster node, and the user may stop it */
async function planOfStop(client: LiveClient, node: string, pcs: RunPcs, context: RouteContext): Promise<PlanView> {
  // No ACL covers the cluster's services, and a stop can affect every resource.
  await refuseRestricted(client, context, 'Users whom ACLs restrict cannot stop the cluster on a node.');
  const now = (): Date => new Date(context.clock.now());
  const { name, kind } = nodeNamedIn((await currentState(client, now())).cluster, node);
  if (kind !== 'cluster') throw new CibError('EINVAL', `${name} is a ${kind} node: stop its resource instead`);
  const tried = await pcs(['--dry-run']);
  if (tried.status !== 0 && !tried.output.includes(USE_FORCE)) throw errorOf(tried);
  const errors = tried.status === 0 ? [] : [errorOf(tried).message.replace(`, ${USE_FORCE}`, '.')];
  const { impact } = await planOnNodes(
    { env: process.env, now, cib: async () => client },
    { kind: 'stop', nodes: [name] },
  );
  return {
    commands: [shellLine(['pcs', 'cluster', 'stop', node])],
    remarks: [],
    changes: [],
    isOperation: true,
    ...impact,
    ...(errors.length > 0 && { errors, needsForce: true }),
    sections: sectionsOf(impact),
    warnings: impactWarnings(impact),
    digest: digestOf([node, errors, impact.effects]),
  };
}

/** Without the digest of the current plan, it answers with that plan and stops nothing. */
export const STOP_ROUTE: Route = {
  method: 'POST',
  async run(context) {
    const { stop, user } = context;
    if (!stop) return failure(404, 'Page not found.');
    const { node, digest, force } = (await jsonBodyOf(context.exchange)) as Readonly<Record<string, unknown>>;
    if (!isName(node)) return failure(400, 'Invalid node name.');
    const pcs: RunPcs = (options) => stop(node, options, user, context.exchange.host);
    return respond(context, 'web page', async (client) => {
      const plan = await planOfStop(client, node, pcs, context);
      if (plan.digest !== digest || (plan.needsForce && force !== true)) return { plan };
      const done = await pcs(plan.needsForce ? ['--force'] : []);
      if (done.status !== 0) throw errorOf(done);
      return {};
    });
  },
};
