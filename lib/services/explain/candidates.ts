/** The changes that might alter a resource's placement. */
import { confinesClone } from '../../../cib/cluster/confined-clone.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { whereActive } from '../../../cib/cluster/kinds/status.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import {
  cloneOf,
  outermost,
  primitivesIn,
  topResource,
  withAncestors,
  within,
  withinAll,
} from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { missingTickets } from '../../../cib/cluster/placement/services.js';
import { isDisabled, targetRole } from '../../../cib/cluster/target-role.js';
import { isSecretBan } from '../../../cib/document/outdated-secrets.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { isRelocation } from '../../../cib/references/relocation.js';
import { constraintsIn, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { ALLOW_UNHEALTHY, exposedAgents } from '../../scheduler/health-agents.js';
import { chainOf } from './chain.js';
import {
  clearFailures,
  clearHealthAttribute,
  clearNodeAttribute,
  clearRelocations,
  constraintOf,
  type Edit,
  enableTicket,
  moveTo,
  removeConstraint,
  reverseColocation,
  setMeta,
  setOption,
  startNodes,
  together,
} from './edit.js';
import type { NodeAccount, Part } from './explanation.js';
import { stopBlockersOf } from './obstacles.js';
import { attributeEdits } from './rule.js';
import { scoresOf } from './scores.js';
import { isUp, type Subject, subjectNamed } from './subject.js';

/** Limits the nodes whose attributes are edited, so that a large cluster has attempts left for other edits. */
const MAX_EDITED_NODES = 4;

/** The findings from which candidate remedies are derived. */
export interface Findings {
  readonly subject: Subject;
  /** The node that was asked about. */
  readonly node: string | undefined;
  readonly runs: boolean;
  readonly accounts: readonly NodeAccount[];
}

/** Changes that undo a temporary state: a stop, failures, a move, standby or maintenance. The nearest come first. */
export function* undoingEdits(cluster: Cluster, findings: Findings): IterableIterator<Edit> {
  const holders = stopBlockersOf(findings.subject);
  if (holders.length > 0) {
    yield* manageEdits(holders.flatMap((holder) => [...withAncestors(holder)]));
    for (const { xml, failed } of holders) if (failed && xml.id) yield clearFailures(xml.id, undefined);
    return;
  }
  if (findings.runs) {
    yield* relocationEdits(cluster, findings);
    return;
  }
  const offline = cluster.nodes.filter(({ kind, online }) => kind === 'cluster' && !online);
  if (!cluster.quorate) yield startNodes(offline, true);
  if (cluster.options.stopAll) yield setOption('stop-all-resources', 'false');
  if (cluster.options.maintenanceMode) yield setOption('maintenance-mode', 'false');
  yield* ownStateEdits(findings);
  yield* dependencyEdits(cluster, findings.subject);
  yield* relocationEdits(cluster, findings);
  yield* nodeStateEdits(cluster, findings);
  // An unclean node has to be fenced first, and a pending one is starting already.
  for (const node of cluster.quorate ? offline : [])
    if (!node.unclean && !node.pending && node.name === (findings.node ?? node.name)) yield startNodes([node], false);
}

/** Changes of a configuration that is probably intended, the smallest and nearest first. */
export function* configurationEdits(cluster: Cluster, findings: Findings): IterableIterator<Edit> {
  if (stopBlockersOf(findings.subject).length > 0) return;
  if (findings.runs) {
    yield* constraintRemovals(cluster.cib, findings, (score) => score > 0);
    yield* constraintRemovals(cluster.cib, findings, (score) => score < 0);
    yield* stickinessEdits(findings);
    return;
  }
  yield* ruleAttributeEdits(cluster, findings);
  if (findings.node !== undefined) yield* movePrimaries(findings.subject, findings.node);
  yield* constraintRemovals(cluster.cib, findings, (score) => score < 0);
  yield* constraintRemovals(cluster.cib, findings, (score) => score > 0);
  yield* dependencyUnbans(cluster, findings);
  yield* orderingRemovals(cluster.cib, findings.subject);
  yield* ticketEdits(findings.subject);
  yield* stickinessEdits(findings);
  yield* limitEdits(cluster, findings);
  if (findings.node === undefined) return;
  const move = moveOf(topResource(findings.subject.resource), findings.node);
  if (!move) return;
  yield move;
  // A move cannot override a ban, and removing the ban may not suffice, so try both.
  const there = { ...findings, accounts: findings.accounts.filter(({ node }) => node === findings.node) };
  for (const edit of constraintRemovals(cluster.cib, there, (score) => score < 0)) yield together([edit, move]);
}

/** `crm resource move` moves the primary of a promotable clone, and refuses other resources with several instances. */
function moveOf(resource: Resource, node: string): Edit | undefined {
  const { promotable } = resource;
  return promotable || whereActive(resource).all < 2 ? moveTo(idOf(resource), node, promotable) : undefined;
}

const idOf = ({ xml, id }: Resource): string => xml.id ?? id;

const startEdit = (resource: Resource): Edit => setMeta(idOf(resource), 'target-role', 'Started', 'start');

const has = ({ contributions }: NodeAccount, ...sources: Part['source'][]): boolean =>
  contributions.some(({ source }) => sources.includes(source));

/** Edits that make the resources managed again. */
function* manageEdits(resources: Iterable<Resource>): IterableIterator<Edit> {
  for (const each of resources) {
    if (each.maintenance) yield setMeta(idOf(each), 'maintenance', 'false', 'end-maintenance');
    else if (!each.managed) yield setMeta(idOf(each), 'is-managed', 'true', 'manage');
  }
}

function* ownStateEdits({ subject, node, accounts }: Findings): IterableIterator<Edit> {
  const { resource, primitives } = subject;
  const involved = new Set([...withAncestors(resource), ...primitives.flatMap((each) => [...withAncestors(each)])]);
  // Outermost first: members inherit the role, and starting one would leave the others stopped.
  for (const each of new Set([...[...withAncestors(resource)].reverse(), ...involved]))
    if (targetRole(each) === Role.stopped) yield startEdit(each);
  yield* manageEdits(involved);
  const banned = accounts.filter((account) => has(account, 'failure'));
  // A resource that failed on several nodes gets one clean-up for all.
  if (node === undefined && banned.length > 1)
    for (const { resource: id } of banned) yield clearFailures(withoutInstance(id), undefined);
  for (const account of accounts.filter((each) => has(each, 'failure', 'dependent')))
    for (const id of [account.resource, ...account.contributions.flatMap(({ other }) => other ?? [])])
      yield clearFailures(withoutInstance(id), node ?? account.node);
  const failed = primitives.filter(({ blocked, failed }) => blocked || failed);
  for (const each of [...failed, ...primitives]) yield clearFailures(idOf(each), undefined);
}

/** Clears the moves and bans of the subject, and of the resources that its placement depends on. */
function* relocationEdits(cluster: Cluster, { subject, accounts }: Findings): IterableIterator<Edit> {
  const moved = new Set(
    sectionEntries(cluster.cib, 'constraints').flatMap((each) => (isRelocation(each) && each.get('rsc')) || []),
  );
  if (moved.size === 0) return;
  const others = accounts.flatMap(({ contributions }) => contributions.flatMap(({ other }) => other ?? []));
  const related = [
    subject.resource,
    ...dependenciesOf(cluster, subject),
    ...[...new Set(others)].flatMap((id) => subjectNamed(cluster, id)?.resource ?? []),
  ];
  for (const { xml } of related.flatMap((each) => [...withAncestors(each), ...within(topResource(each))]))
    if (xml.id !== undefined && moved.delete(xml.id)) yield clearRelocations(xml.id);
}

/** Removals of the constraints whose scores match the predicate. */
function* constraintRemovals(
  cib: Element,
  { accounts }: Findings,
  matches: (score: number) => boolean,
): IterableIterator<Edit> {
  for (const sources of [['location'], ['colocation', 'dependent', 'discovery']]) {
    for (const { contributions } of accounts) {
      for (const { source, id, score } of contributions) {
        if (!sources.includes(source) || id === undefined || !matches(score)) continue;
        const constraint = constraintOf(cib, id);
        if (constraint && !isSecretBan(constraint)) yield removeConstraint(constraint);
      }
    }
  }
}

/**
 * Edits of node attributes that lift a rule's ban. The rule is a safety check, so satisfying it is better than removing
 * it.
 */
function* ruleAttributeEdits(cluster: Cluster, { accounts, node: requested }: Findings): IterableIterator<Edit> {
  const usable = accounts.filter(({ node, unavailable }) => unavailable.length === 0 && node === (requested ?? node));
  for (const { node, contributions } of usable.slice(0, MAX_EDITED_NODES)) {
    for (const { source, id, score } of contributions)
      if (source === 'location' && id && score < 0) yield* attributeEdits(cluster, id, node);
  }
}

/** Moves of the resources, or promoted roles, that the subject must run with. A clone should not follow such a move. */
function* movePrimaries({ primitives }: Subject, node: string): IterableIterator<Edit> {
  const reached = new Set(primitives.flatMap((each) => [...withAncestors(each)]));
  for (const { thisWithColocations } of reached) {
    for (const colocation of thisWithColocations) {
      const { id, primary, score } = colocation;
      if (score < INFINITY_SCORE) continue;
      const move = id.startsWith('#') ? undefined : moveOf(outermost(primary), node);
      if (confinesClone(colocation)) yield reverseColocation(colocation);
      else if (move) yield move;
      for (const each of withAncestors(primary)) reached.add(each);
    }
  }
}

function* nodeStateEdits(cluster: Cluster, { node: requested }: Findings): IterableIterator<Edit> {
  for (const { name, standby, maintenance, online, running, attributes } of cluster.nodes) {
    if (requested !== undefined && name !== requested) continue;
    if (standby)
      yield clearNodeAttribute(name, 'standby', `take ${name} out of standby`, { kind: 'end-standby', node: name });
    // That would get a node fenced which has left resources running.
    if (maintenance && (online || running.length === 0)) {
      yield clearNodeAttribute(name, 'maintenance', `take ${name} out of maintenance`, {
        kind: 'end-node-maintenance',
        node: name,
      });
    }
    for (const attribute of attributes.keys()) {
      if (attribute.startsWith('#health')) yield* healthEdits(cluster.cib, name, attribute);
    }
  }
}

/** An agent must run on the unhealthy node to reset its attribute. */
function* healthEdits(cib: Element, node: string, name: string): IterableIterator<Edit> {
  const needed: Edit[] = [];
  for (const { resource, attribute } of exposedAgents(cib)) {
    const edit = setMeta(resource.top.id, ALLOW_UNHEALTHY, 'true');
    if (attribute === name) needed.push(edit);
    yield edit;
  }
  yield together([...needed, clearHealthAttribute(cib, node, name)]);
}

function* orderingRemovals(cib: Element, { resource, primitives }: Subject): IterableIterator<Edit> {
  const ids = new Set([resource, ...primitives].flatMap((each) => [...withAncestors(each)].map(({ xml }) => xml.id)));
  for (const { element, dependent, sets } of constraintsIn(cib, 'order')) {
    const names = [dependent.id, ...sets.flatMap(({ members }) => members)];
    if (names.some((name) => ids.has(name))) yield removeConstraint(element);
  }
}

function* ticketEdits({ primitives }: Subject): IterableIterator<Edit> {
  for (const primitive of primitives)
    for (const { ticket } of [...withAncestors(primitive)].flatMap(missingTickets)) yield enableTicket(ticket);
}

function* stickinessEdits({ subject: { resource, primitives } }: Findings): IterableIterator<Edit> {
  if (primitives.some(({ stickiness }) => stickiness !== 0)) yield setMeta(idOf(resource), 'resource-stickiness', '0');
}

/** The resources that it is colocated with or ordered after, the direct dependencies first. */
function dependenciesOf(cluster: Cluster, subject: Subject): Set<Resource> {
  const direct = subject.primitives
    .flatMap((primitive) => [...withAncestors(primitive)])
    .flatMap((each) => [
      ...each.thisWithColocations.map(({ primary }) => primary),
      ...cluster.orderings.flatMap(({ firstResource, thenResource }) => (thenResource === each && firstResource) || []),
    ]);
  return new Set([...direct, ...chainOf(subject).flatMap(({ other }) => subjectNamed(cluster, other)?.resource ?? [])]);
}

/** Edits that enable or clean up dependencies. */
function* dependencyEdits(cluster: Cluster, subject: Subject): IterableIterator<Edit> {
  const dependencies = [...dependenciesOf(cluster, subject)];
  const disabled = withinAll(dependencies).filter(isDisabled);
  // The target-role may be inherited, or set on a single member.
  yield* [...disabled.map(outermost), ...disabled].map(startEdit);
  const failed = new Set(cluster.failedOperations.map((each) => withoutInstance(each.get('rsc-id') ?? '')));
  for (const part of primitivesIn(dependencies)) {
    const id = withoutInstance(part.id);
    if (failed.has(id)) yield clearFailures(id, undefined);
  }
}

/** Changes of the configuration that let a dependency run, or be promoted. */
function* dependencyUnbans(cluster: Cluster, findings: Findings): IterableIterator<Edit> {
  for (const { id } of dependenciesOf(cluster, findings.subject)) {
    const subject = subjectNamed(cluster, id);
    if (!subject) continue;
    const forPromotion = (account: NodeAccount): NodeAccount => ({
      ...account,
      contributions: account.promotion?.contributions ?? [],
    });
    const accounts = isUp(subject) ? scoresOf(subject).map(forPromotion) : scoresOf(subject);
    const theirs = { ...findings, subject, accounts };
    yield* ruleAttributeEdits(cluster, theirs);
    yield* constraintRemovals(cluster.cib, theirs, (score) => score < 0);
    if (!isUp(subject)) yield* ticketEdits(subject);
  }
}

function* limitEdits(cluster: Cluster, { subject, accounts }: Findings): IterableIterator<Edit> {
  if (!cluster.options.symmetric) yield setOption('symmetric-cluster', 'true');
  if (accounts.some((account) => has(account, 'utilization'))) yield setOption('placement-strategy', 'default');
  const clone = cloneOf(subject.resource);
  if (clone) yield setMeta(idOf(clone), 'clone-max', String(clone.cloneMax + 1));
}
