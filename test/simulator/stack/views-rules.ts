/** The oracle of `views.ts`. It knows the agents' doings and the configuration's XML, and nothing of the scheduler. */
import assert from 'node:assert/strict';
import type { Element } from '../../../cib/xml/element.js';
import type { Reality } from '../agents.js';
import { NODES } from './plan-changes.js';
import { namedBy } from './views-causes.js';
import { CLONES, PARTS, PRIMITIVES, partsOf, SERVICES } from './views-cluster.js';
import type { ServiceViews, Views } from './views-read.js';
import type { Summary } from './views-summaries.js';

/** The truth, for the views of one node. */
export interface Truth {
  readonly reality: Reality;
  /** The node's CIB. */
  readonly cib: Element;
  /** The nodes of its partition. */
  readonly members: readonly string[];
  /** The nodes outside it that have not been fenced. */
  readonly lost: readonly string[];
  /** The primitives that have failed, and that the cluster must not recover, with their nodes. */
  readonly blocked: ReadonlyMap<string, string>;
}

const hasQuorum = ({ members }: Truth): boolean => 2 * members.length > NODES.length;

function same(actual: unknown, expected: unknown, what: string): void {
  const [said, meant] = [actual, expected].map((each) => JSON.stringify(Array.isArray(each) ? each.toSorted() : each));
  assert(said === meant, `${what}: ${said}, not ${meant}`);
}

/** Whether neither it nor a parent is disabled or lacks its ticket. */
function isReleased(cib: Element, id: string): boolean {
  const named = (name: string): Element | undefined => [...cib.walk()].find((each) => each.name === name);
  const withoutTicket = named('ticket_state')?.get('granted') === 'true' ? undefined : named('rsc_ticket')?.get('rsc');
  const resources = [...(cib.child('configuration')?.child('resources')?.walk() ?? [])];
  for (let each = resources.find((element) => element.id === id); each; each = each.parent ?? undefined) {
    if (withoutTicket && each.id === withoutTicket) return false;
    const pairs = each.elements('meta_attributes').flatMap((set) => set.elements());
    if (pairs.some((pair) => pair.get('name') === 'target-role' && pair.get('value') === 'Stopped')) return false;
  }
  return true;
}

/** A member of a group also needs those before it. */
function isWanted(cib: Element, id: string): boolean {
  const members = Object.values(PARTS).find((parts) => parts.includes(id)) ?? [];
  return members.slice(0, members.indexOf(id) + 1).every((each) => isReleased(cib, each));
}

const placesOf = (reality: Reality, parts: readonly string[]): string[] =>
  NODES.filter((node) => parts.some((id) => reality.of(node).has(id)));

const primariesOf = (reality: Reality, parts: readonly string[]): string[] =>
  NODES.filter((node) => parts.some((id) => reality.of(node).get(id) === 'promoted'));

/** The primitives that should run, and run nowhere. */
const missingOf = ({ reality, cib }: Truth, parts: readonly string[]): string[] =>
  parts.filter((id) => reality.places(id).length === 0 && isWanted(cib, id));

export const lacksPrimary = (reality: Reality, parts: readonly string[]): boolean =>
  parts.includes('db') && reality.places('db').length > 0 && primariesOf(reality, parts).length === 0;

/** The states that a node with quorum may show, unless the service was on a lost node. */
function statesOf(truth: Truth, service: string): string[] {
  const { reality, blocked, members } = truth;
  const parts = partsOf(service);
  const isLacking = missingOf(truth, parts).length > 0 || lacksPrimary(reality, parts);
  if (parts.some((id) => blocked.has(id))) return ['failed'];
  if (placesOf(reality, parts).length === 0) return [isLacking ? 'down' : 'stopped'];
  if (isLacking) return ['degraded'];
  const hasGap = CLONES.includes(service) && parts.some((id) => reality.places(id).length < members.length);
  return hasGap ? ['running', 'degraded'] : ['running'];
}

function checkState(truth: Truth, { id, row }: ServiceViews): void {
  const { reality, members, lost } = truth;
  const parts = partsOf(id);
  const places = placesOf(reality, parts);
  const here = (nodes: readonly string[]): string[] => nodes.filter((node) => members.includes(node));
  const isAbsent = row.state === 'down' || row.state === 'stopped';
  assert(!isAbsent || places.length === 0, `wrong state: ${id} is called ${row.state}, but runs on ${places}`);
  if (row.state !== 'failed') same(here(row.nodes), here(places), `wrong nodes of ${id}`);
  same(here(row.promoted), here(primariesOf(reality, parts)), `wrong primary of ${id}`);
  const wasOnLost = row.nodes.some((node) => lost.includes(node));
  const unseen = hasQuorum(truth) ? [] : ['unknown'];
  const states = wasOnLost ? ['unreachable', 'failed'] : [...statesOf(truth, id), ...unseen];
  assert(states.includes(row.state), `wrong state: ${id} is called ${row.state}, not ${states.join(' or ')}`);
}

/** A hold of the rows, for each cause that is a setting or a failure of the service itself. */
function holdsBehind({ id, why }: ServiceViews, cib: Element): string[] {
  const isOwn = (resource: string): boolean => resource === id || partsOf(id).includes(resource);
  return namedBy(why).flatMap(({ kind, resource, subject }) => {
    if (kind === 'failure' && isOwn(resource)) return `threshold:${subject}`;
    if (kind === 'disabled' && isOwn(resource)) return 'stop';
    const constraint = [...cib.walk()].find((each) => each.id === subject);
    if (kind === 'ticket') return constraint?.get('rsc') === id ? 'ticket' : [];
    return kind === 'location' && constraint?.get('rsc') === id ? 'ban' : [];
  });
}

function checkCauses(truth: Truth, views: ServiceViews): void {
  const { id, row, why, page } = views;
  for (const other of row.holds.flatMap((hold) => /^needs:(.*)/.exec(hold)?.[1] ?? [])) {
    const parts = SERVICES.includes(other) ? partsOf(other) : [other];
    const isEverywhere = parts.every((part) => truth.reality.places(part).length === NODES.length);
    const isUp = CLONES.includes(other) ? isEverywhere : parts.every((part) => truth.reality.places(part).length > 0);
    const isMet = isUp && !lacksPrimary(truth.reality, parts);
    assert(!isMet || !hasQuorum(truth), `wrong cause: ${id} is said to lack ${other}, which runs`);
  }
  if (row.state !== 'down') return;
  assert(namedBy(why).length > 0, `no cause: why names none for ${id}`);
  for (const hold of holdsBehind(views, truth.cib))
    assert(
      row.holds.some((each) => each.startsWith(hold)),
      `views differ on the cause: the row of ${id} lacks the hold ${hold}`,
    );
  // The page shows the holds too, and a failed fencing above all services.
  const isShownElsewhere = page.holds.some((hold) => hold.startsWith('needs:')) || truth.lost.length > 0;
  assert(page.cause !== undefined || isShownElsewhere, `no cause: the page names none for ${id}`);
  const [, failed = '', node] = /^\w+ of (\w+) failed on (\w+)/.exec(page.cause ?? '') ?? [];
  const isAgreed = node
    ? partsOf(id).includes(failed) && row.holds.some((hold) => hold.startsWith('threshold:'))
    : page.cause === undefined || page.cause.startsWith(why.causes[0] ?? '?');
  assert(isAgreed, `views differ on the cause of ${id}: the page says "${page.cause}"`);
}

/** The health check and the audit name primitives. */
function checkFaults(truth: Truth, { services, health, audit }: Views): void {
  const inHealth = (problem: string): string[] =>
    health.flatMap((text) => (text.includes(problem) ? (text.split(' ')[0] ?? '') : []));
  const inAudit = (label: string): string[] =>
    audit.flatMap((text) => new RegExp(`${label}: (.*) \\(see`).exec(text)?.[1]?.split(', ') ?? []);
  const partsIn = (...states: string[]): string[] =>
    services.flatMap(({ id, row }) => (states.includes(row.state) ? partsOf(id) : []));
  const uncertain = partsIn('unknown', 'unreachable', 'failed');
  const certain = (ids: readonly string[]): string[] => ids.filter((id) => hasQuorum(truth) && !uncertain.includes(id));
  const down = { health: inHealth('does not run'), audit: inAudit('already down') };
  const unpromoted = { health: inHealth('has no promoted instance'), audit: inAudit('no promoted instance') };
  for (const view of ['health', 'audit'] as const) {
    for (const id of down[view])
      assert(truth.reality.places(id).length === 0, `wrong state: the ${view} calls ${id} down, but it runs`);
    const hasPrimary = primariesOf(truth.reality, ['db']).length > 0;
    assert(!hasPrimary || unpromoted[view].length === 0, `wrong state: the ${view} misses the primary`);
    same(certain(down[view]), certain(missingOf(truth, PRIMITIVES)), `views differ: down in the ${view}`);
    const lacking = lacksPrimary(truth.reality, ['db']) ? ['db'] : [];
    same(certain(unpromoted[view]), certain(lacking), `views differ: unpromoted in the ${view}`);
  }
  const isLossKnown = hasQuorum(truth) && truth.lost.length > 0;
  assert(isLossKnown || inHealth('was lost with').length === 0, 'wrong state: the health calls a service lost');
  const failed = inHealth('has failed on');
  const failedServices = SERVICES.filter((id) => partsOf(id).some((part) => failed.includes(part)));
  same(failedServices.flatMap(partsOf), partsIn('failed'), 'views differ: failed in the health');
}

/** Every summary names the services that lack a member or their primary, and no others. */
export function checkSummaries(truth: Truth, summaries: Readonly<Record<string, Summary>>): void {
  const isDown = (id: string): boolean =>
    missingOf(truth, partsOf(id)).length > 0 || lacksPrimary(truth.reality, partsOf(id));
  const down = SERVICES.filter(isDown);
  for (const [name, { named, count }] of Object.entries(summaries)) {
    const isRight = count === down.length && named.every(isDown);
    assert(isRight, `wrong summary: ${name} has ${count} down (${named}), but these are: ${down}`);
  }
}

export function checkViews(truth: Truth, views: Views): void {
  for (const service of views.services) {
    const { id, row, description, why, page } = service;
    try {
      checkState(truth, service);
      for (const [name, { state }] of Object.entries({ description, why, page }))
        same(state, row.state, `views differ on the state of ${id}: ${name}`);
      for (const column of ['nodes', 'promoted', 'holds'] as const)
        same(description[column], row[column], `views differ on the ${column} of ${id}: description`);
      checkCauses(truth, service);
    } catch (error) {
      throw new Error(`${(error as Error).message}\n${JSON.stringify(service)}`);
    }
  }
  checkFaults(truth, views);
}
