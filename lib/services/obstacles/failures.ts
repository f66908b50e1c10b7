/** What the failures of a resource's operations leave behind. */

import { failures } from '../../../cib/cluster/failcounts.js';
import { findResource, withoutInstance } from '../../../cib/cluster/find.js';
import { usersOf } from '../../../cib/cluster/history/in-use.js';
import { isProbeEntry, mayBeActive } from '../../../cib/cluster/history/operation.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isPrimitive, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { operationsOn } from '../../../cib/cluster/placement/instances.js';
import { faultText, remedyText, secretFaults } from '../../../cib/cluster/secret-faults.js';
import { scoreText } from '../../../cib/number/score.js';
import { thresholdNodes } from '../bans.js';
import { blockingFailureText, policyOf } from '../explain/failure.js';
import { byHand, clearFailures, idOf, stopByHand } from './edits.js';
import { type Row, row } from './row.js';

const isDoubleRun = ({ blocked, activeNodes, multipleActive }: Resource): boolean =>
  blocked && activeNodes.length > 1 && multipleActive === 'block';

const namesOf = (nodes: readonly Node[]): string =>
  nodes
    .map(({ name }) => name)
    .sort()
    .join(', ');

const DOUBLE_RUN = row('resource', ({ resource }) => isPrimitive(resource) && isDoubleRun(resource), {
  kind: 'blocked',
  settings: ['multiple-active'],
  text: ({ resource }) => `${resource.id} is active on several nodes and blocked (multiple-active=block)`,
  label: () => ['blocked'],
  notice: ({ resource }) => `${idOf(resource)} is still active on ${namesOf(resource.activeNodes)} at once`,
  end: ({ resource }) =>
    stopByHand(resource, resource.activeNodes.slice(1), `all but one of ${namesOf(resource.activeNodes)}`),
});

function blockedText(primitive: Primitive): string {
  const { id, failed, activeNodes } = primitive;
  const tickets = [...withAncestors(primitive)].flatMap((each) => each.tickets);
  const frozen = tickets.find(({ ticket, lossPolicy }) => !ticket.granted && lossPolicy === 'freeze');
  if (frozen) return `${id} is frozen, as ticket ${frozen.ticket.id} was lost`;
  const users = activeNodes.flatMap((node) => usersOf(primitive, node)).map(idOf);
  if (users.length > 0)
    return `${id} is blocked: its stop has failed while ${users.join(', ')} may use it, and is repeated once that ${primitive.removed ? 'has stopped' : 'is managed again'}`;
  const failure = blockingFailureText(primitive);
  const entries = activeNodes.flatMap((node) => operationsOn(primitive, node));
  const isBlind = entries.some((entry) => mayBeActive(entry) && isProbeEntry(entry));
  return `${id} is blocked${failed ? ' after a failure' : ''}: no recovery until ${isBlind ? 'a probe works' : 'it is cleaned up'}${failure ? `. ${failure}` : ''}`;
}

/** The row of its failure or its ticket ends it. */
const BLOCKED = row('resource', ({ resource }) => isPrimitive(resource) && resource.blocked && !isDoubleRun(resource), {
  kind: 'blocked',
  text: ({ resource }) => blockedText(resource as Primitive),
  label: () => ['blocked'],
});

const SECRET = row(
  'resource',
  ({ cluster, resource }) => secretFaults(cluster).filter((each) => each.resource === resource),
  {
    kind: 'secret',
    label: ({ node }) => ['secret', node.name],
    finding: (fault) => ({
      code: 'secret-missing',
      text: `${faultText(fault)}, and cannot run it: run \`${remedyText(fault)}\``,
      name: `the missing secret of ${idOf(fault.resource)} on ${fault.node.name}`,
    }),
    end: (fault) =>
      byHand(`store the secret with ${remedyText(fault)}`, clearFailures(fault.resource, fault.node).apply),
  },
);

/** It would fail again after a cleanup. */
const isStillInUse = (resource: Resource, node: Node): boolean => usersOf(resource, node).length > 0;

function failingNodes(resource: Resource): Node[] {
  const { cluster, id } = resource;
  const entries = cluster.failedOperations.filter(
    (each) => withoutInstance(each.get('rsc-id') ?? '') === withoutInstance(id),
  );
  const hasFailed = (node: Node): boolean =>
    entries.some((each) => each.get('uname') === node.name) || failures(resource, node).failCount > 0;
  return isPrimitive(resource) ? cluster.nodes.filter((node) => hasFailed(node) && !isStillInUse(resource, node)) : [];
}

/** The scores have its words. */
const FAILURE = row('resource', ({ resource }) => [{ nodes: failingNodes(resource) }], {
  kind: 'failure',
  settings: ['start-failure-is-fatal', 'on-fail'],
  end: ({ resource, nodes }) => nodes.length > 0 && clearFailures(resource, nodes.length > 1 ? undefined : nodes[0]),
});

const THRESHOLD = row(
  'resource',
  ({ resource }) => isPrimitive(resource) && thresholdNodes([resource]).map((node) => ({ node })),
  {
    kind: 'failure',
    settings: ['migration-threshold'],
    label: ({ node }) => ['threshold', node.name],
    finding({ resource, node }) {
      const count = scoreText(failures(resource, node, { effective: true, contained: true }).failCount);
      const text = `cannot run ${idOf(resource)}: its fail count (${count}) has reached migration-threshold; correct the error before a cleanup`;
      return { code: 'fail-count', text, name: `the fail count of ${idOf(resource)} on ${node.name}` };
    },
    end: ({ resource, node }) => !isStillInUse(resource, node) && clearFailures(resource, node),
  },
);

const fatalBansOf = (resource: Resource) =>
  (resource.cluster.scoreTrace?.of(resource) ?? []).flatMap(({ source, failure, detail, node }) =>
    source === 'failure' && detail && failure?.node === node ? { failed: failure.resource, detail } : [],
  );

const FATAL = row('resource', ({ resource }) => fatalBansOf(resource), {
  kind: 'fatal',
  text: ({ failed, detail }) => `${detail} bans ${idOf(failed)} from all nodes, so it does not fail over`,
});

/** The resources whose failure has put a node in standby. */
const causesOfStandby = ({ cluster, node }: { cluster: Resource['cluster']; node: Node }) =>
  cluster.failedOperations.flatMap((entry) => {
    const failed = entry.get('uname') === node.name ? findResource(cluster, entry.get('rsc-id') ?? '') : undefined;
    return isPrimitive(failed) && policyOf(failed, node, entry).onFail === 'standby' ? { failed } : [];
  });

const FAILED_STANDBY = row('node', (place) => place.node.standbyOnFail && causesOfStandby(place), {
  kind: 'node',
  settings: ['on-fail'],
  state: ({ failed }) => `in standby after a failure of ${idOf(failed)} (on-fail=standby)`,
  notice: ({ node, failed }) => `${node.name} stays in standby after a failure of ${idOf(failed)} (on-fail=standby)`,
  end: ({ node, failed }) => clearFailures(failed, node),
});

export const FAILURES: readonly Row[] = [DOUBLE_RUN, BLOCKED, SECRET, FAILURE, THRESHOLD, FATAL, FAILED_STANDBY];
