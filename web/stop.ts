/** Stops the cluster on a node. `pcs cluster stop` does it, with its protection of the quorum. */
import { CibError } from '../cib/result/error.js';
import type { LiveClient } from '../lib/clients/cib/client.js';
import { type Impact, impactWarnings, sectionsOf } from '../lib/editing/impact.js';
import { nodeNamedIn, setTransient } from '../lib/editing/operations.js';
import { changeBy, Transaction } from '../lib/editing/transaction.js';
import { shellLine } from '../lib/os/processes/shell-line.js';
import { SUPERUSER } from '../lib/pcsd/access.js';
import type { ProgramResult } from '../lib/pcsd/host.js';
import { USE_FORCE } from '../lib/pcsd/report-text.js';
import { stateIn } from '../lib/waiting/waiting.js';
import { isName, type PlanView } from './change/request.js';
import { digestOf, operationSettings } from './change/review.js';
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

/** The prediction of a shutdown covers only its first transition, so it cannot name the other nodes. */
const TIMING_WARNING = 'depending on timing, a service may start on another node than the one shown';

type RunPcs = (options: readonly string[]) => Promise<ProgramResult>;

const errorOf = ({ output }: ProgramResult): CibError => new CibError('EIO', output.trim().replace(/^Error: /, ''));

/** The search for causes covers only edits of the configuration. Here, every action follows from the stop. */
function withCauses(impact: Impact, node: string): Impact {
  const cause = `${node} is shutting down`;
  const effects = impact.effects.map((each) => (each.what === 'Shutdown' ? each : { causes: [cause], cause, ...each }));
  return { ...impact, effects };
}

/** @throws CibError unless it is a cluster node, and the user may stop it */
async function planOfStop(client: LiveClient, node: string, pcs: RunPcs, context: RouteContext): Promise<PlanView> {
  // No ACL covers the cluster's services, and a stop can affect every resource.
  await refuseRestricted(client, context, 'Users whom ACLs restrict cannot stop the cluster on a node.');
  const { now } = context.clock;
  let survivors = 0;
  const change = await changeBy(client, async (cib) => {
    const { cluster } = await stateIn(cib, client, new Date(now()));
    const { id, name, kind } = nodeNamedIn(cluster, node);
    survivors = cluster.nodes.filter((each) => each.online && !each.standby && each.name !== name).length;
    if (kind !== 'cluster') throw new CibError('EINVAL', `${name} is a ${kind} node: stop its resource instead`);
    // The attribute only shows the scheduler what the node will request.
    const request = new Map([['shutdown', String(Math.floor(now() / 1000))]]);
    return setTransient(cib, { id, name, remote: false }, request, undefined, []);
  });
  const base = {
    commands: [shellLine(['pcs', 'cluster', 'stop', node])],
    remarks: [],
    changes: [],
    isOperation: true,
  };
  const tried = await pcs(['--dry-run']);
  if (tried.status !== 0) {
    if (!tried.output.includes(USE_FORCE)) throw errorOf(tried);
    // The scheduler would assume that the quorum is kept.
    const errors = [errorOf(tried).message.replace(`, ${USE_FORCE}`, '.')];
    return {
      ...base,
      errors,
      needsForce: true,
      effects: [],
      sections: [],
      interrupts: true,
      digest: digestOf([node, errors]),
    };
  }
  const { impact = { effects: [], interrupts: false, unknown: 'the scheduler cannot simulate this stop' } } =
    await new Transaction(client, change, operationSettings({ user: context.as, now })).plan();
  const digest = digestOf([node, impact.effects]);
  const mayDiffer = survivors > 1 && impact.effects.some(({ what }) => what === 'Move' || what === 'Restart');
  const warnings = [...impactWarnings(impact), ...(mayDiffer ? [TIMING_WARNING] : [])];
  return {
    ...base,
    ...impact,
    sections: sectionsOf(withCauses(impact, node)),
    warnings,
    digest,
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
