import { withoutInstance } from '../../../cib/cluster/find.js';
import { toSeconds } from '../../../cib/cluster/interval.js';
import { bundleOf, cloneOf, isCollective, isGroup, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { HELD_SCORE, isHoldingBan } from '../../../cib/merge/holds.js';
import { banIds } from '../../../cib/references/relocation.js';
import { CibError } from '../../../cib/result/error.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import { type HoldMethod, type RestartRequest, restartResources } from '../../../lib/editing/holds.js';
import { constraintFor, endOf, locationsIn, type Preference } from '../../../lib/editing/operations.js';
import { busyAmong, type Phase, phaseTimeout, WaitTimeout } from '../../../lib/waiting/waiting.js';
import type { ResourceJob } from '../job.js';
import { Fault } from '../report.js';
import { isRunningOn } from '../why/why.js';

/**
 * `crm_resource --restart`.
 * @throws CibError `ETIME` if a resource does not stop or start again
 */
export async function restart(job: ResourceJob): Promise<undefined> {
  const { client, cluster, context, report, request } = job;
  // Without a node, the hold would stop all instances.
  if (!job.node && namesInstance(job))
    throw new Fault('INVALID_PARAM', `Cannot operate on clone resource instance '${request.resource}'`);
  const part = findRunningInstance(job);
  if (client.backend !== 'live') {
    report.error('A restart needs a running cluster, not a CIB file or shadow copy');
    throw new CibError('ETIME');
  }
  const target = targetOf(job, part);
  // As in Pacemaker, restarting a clone or bundle on one node prints no progress.
  if (target.on) report.setQuiet();
  const deadline = context.now().getTime() + toSeconds(request.timeoutMs) * 1000;
  let awaited: { phase: Phase; ids: readonly string[] } | undefined;
  const announce = (phase: Phase, ids: readonly string[]): number => {
    awaited = { phase, ids };
    const names = listedNames(cluster.resources, ids);
    report.note(`Waiting for ${names.length} resources to ${phase === 'stop' ? 'stop' : 'start again'}:`);
    for (const name of names) report.note(` * ${name}`);
    report.flush(context);
    return request.timeoutMs ? Math.max(1, deadline - context.now().getTime()) : phaseTimeout(cluster, ids, phase);
  };
  const fail = (phase: Phase, ids: readonly string[]): never => {
    const names = listedNames(cluster.resources, ids);
    const step = phase === 'stop' ? 'shutdown' : 'restart';
    report.error(`Could not complete ${step} of ${part.id}, ${names.length} resources remaining`);
    for (const name of names) report.note(` * ${name}`);
    throw new CibError('ETIME');
  };
  const result = await restartResources(client, context, {
    ...target,
    announce,
    placesAnew: !request.keepsPlaces,
  }).catch((error: unknown) => {
    if (awaited && error instanceof WaitTimeout) return fail(awaited.phase, busyAmong(error.cluster, awaited.ids));
    if (error instanceof CibError) {
      const { description, number } = error.rc;
      report.error(awaited ? error.message : `Could not set target-role for ${part.id}: ${description} (${number})`);
    }
    throw error;
  });
  for (const text of result.warnings) report.error(`warning: ${text}`);
  for (const { text } of result.problems) report.error(text);
  if (result.problems.length > 0)
    fail(
      result.phase,
      result.problems.map(({ id }) => id),
    );
}

/** An instance of a cloned group or of its member, or a part of one of a bundle's replicas. */
function namesInstance({ resource, request }: ResourceJob): boolean {
  if (cloneOf(resource)) return request.resource?.includes(':') === true;
  const bundle = bundleOf(resource);
  return bundle !== undefined && bundle !== resource && bundle.replicas.length > 1;
}

function targetOf({ node, request, context }: ResourceJob, part: Resource): RestartRequest {
  const collective = isCollective(part) ? part : cloneOf(part);
  if (!node || !collective) return { ids: [part.xml.id ?? part.id] };
  const { promoted, lifetime } = request;
  const method = byBan({ resource: collective.id, node: node.name, until: endOf(lifetime, context.now()), promoted });
  return { ids: [collective.id], on: { node: node.name, method, promoted } };
}

/** Stops the instances of a clone or bundle on one node, by a ban that `crm resource clear` also removes. */
function byBan(ban: Preference): HoldMethod {
  const ids = banIds(ban.resource, ban.node);
  const banIn = (cib: Element): Element | undefined => locationsIn(cib).find(({ id }) => id === ids.constraint);
  const withBan = (cib: Element, constraint: Element | undefined): Element => {
    const copy = cib.clone();
    const old = banIn(copy);
    const section = copy.child('configuration')?.child('constraints');
    if (constraint) section?.insert(constraint.clone(), old ? positionOf(old) : section.children.length);
    old?.remove();
    return copy;
  };
  /** An existing constraint with the same id, such as a promoted-role ban, to restore afterwards. */
  let replaced: Element | undefined;
  return {
    add(cib) {
      replaced = isHoldingBan(banIn(cib)) ? undefined : banIn(cib);
      return withBan(cib, constraintFor(cib, ban, ids, HELD_SCORE));
    },
    isInForce: (cib) => banIn(cib) !== undefined,
    remove: (cib) => (isHoldingBan(banIn(cib)) ? withBan(cib, replaced) : cib),
    remedy: () => `crm resource clear ${ban.resource}`,
  };
}

/** Pacemaker lists the members of a group, but a clone or bundle as a whole. */
const listedNames = (resources: readonly Resource[], ids: readonly string[]): string[] =>
  resources.flatMap((resource) => {
    const members = isGroup(resource) ? listedNames(resource.children, ids) : [];
    if (members.length > 0) return members;
    return [...within(resource)].some(({ xml }) => ids.includes(xml.id ?? '')) ? [resource.id] : [];
  });

/**
 * The resource or instance to restart.
 * @throws CibError after reporting why it cannot be restarted
 */
function findRunningInstance({ resource, node, report }: ResourceJob): Resource {
  const host = node?.name;
  const clone = cloneOf(resource);
  let part: Resource | undefined = bundleOf(resource) ?? resource;
  if (clone && !isRunningOn(part, host)) {
    // Another instance may be running on that node.
    const name = clone.unique ? part.id : withoutInstance(part.id);
    part = node && lookupOn(clone, name, host);
  }
  if (!part || !isRunningOn(part, host)) {
    const id = resource.historyId ?? resource.id;
    report.error(`${id} is not running ${host === undefined ? 'anywhere' : `on ${host}`} and so cannot be restarted`);
    throw new CibError('ENXIO');
  }
  if (!part.managed) {
    report.error('Unmanaged resources cannot be restarted.');
    throw new CibError('EAGAIN');
  }
  return part;
}

function lookupOn(resource: Resource, name: string, host: string | undefined): Resource | undefined {
  for (const child of resource.children) {
    if ((child.id === name || withoutInstance(child.id) === name) && isRunningOn(child, host)) return child;
    const inside = lookupOn(child, name, host);
    if (inside) return inside;
  }
  return undefined;
}
