/** Checks that all nodes take part, and that quorum survives the loss of any one node. */

import { unfencedProblem } from '../../../cib/cluster/fence.js';
import { heldOutText } from '../../../cib/cluster/held-nodes.js';
import { defersFencing, runsOnlyCorosync } from '../../../cib/cluster/waits/nodes.js';
import { waitsOf } from '../../../cib/cluster/waits/waits.js';
import { crm, onNode, setCorosync } from '../../protection/fixes.js';
import { membersOf } from '../../protection/protection.js';
import { finding, type HealthFinding } from '../codes.js';
import { hostsOf, type Survey } from '../survey.js';

/** Replaces the advice to start an offline node whose cluster services are known to run. */
export function offlineButRunning(node: string | undefined): HealthFinding {
  const text = 'is offline although its cluster services run: check the network between the nodes, and its log';
  return finding('node-offline', text, { node, inspect: crm('corosync', 'status', 'ring') });
}

/** With fencing, the scheduler waits for the probes of such a node, which has no controller to run them. */
export function* checkCorosyncOnly({ cluster }: Survey): Iterable<HealthFinding> {
  for (const { name: node, pending } of membersOf(cluster).filter((each) => runsOnlyCorosync(cluster, each))) {
    const effect = pending ? ', which blocks the start of every resource that it has not probed, on all nodes' : '';
    const remedy = `run \`${crm('cluster', 'start', node)}\`, or stop its Corosync with \`${crm('cluster', 'stop', node)}\``;
    yield finding('corosync-only', `runs Corosync without the cluster${effect}: ${remedy}`, {
      node,
      inspect: onNode(node, 'systemctl', 'status', 'pacemaker'),
    });
  }
}

export function* checkQuorum({ cluster, facts, membership, configuredVotes }: Survey): Iterable<HealthFinding> {
  for (const host of hostsOf(cluster).filter(({ online }) => !online)) {
    const { name: node, kind, remote } = host;
    const fencing =
      (unfencedProblem(host) || defersFencing(cluster, host)) &&
      waitsOf(cluster).find((wait) => wait.kind === 'fencing' && wait.node === node);
    if (fencing) {
      yield finding('node-unclean', `is UNCLEAN, and must be fenced. ${fencing.detail} ${fencing.remedy}`, { node });
      continue;
    }
    const heldOut = heldOutText(cluster, host);
    if (heldOut) {
      yield finding('node-held', `${heldOut}: remove the cause first`, { node, fix: crm('cluster', 'start', node) });
      continue;
    }
    const remedy =
      kind === 'cluster'
        ? { fix: crm('cluster', 'start', node) }
        : { inspect: crm('resource', 'why', remote?.id ?? node) };
    yield finding('node-offline', 'is offline, so it cannot take over and was not checked', { node, ...remedy });
  }
  for (const [node, each] of facts) {
    if (each.membership?.qdevice?.voting !== false) continue;
    yield finding('qdevice-no-vote', 'the qdevice is configured, but gives this node no vote', {
      node,
      inspect: onNode(node, 'corosync-qdevice-tool', '-sv'),
    });
  }
  const members = membersOf(cluster);
  if (membership?.hasSingleLink && members.length > 1) {
    const text = 'Corosync has a single link: unless that is bonded, one network fault can split the cluster';
    yield finding('single-link', text, { inspect: crm('corosync', 'link', 'show') });
  }
  if (!membership?.essential.length || members.length < 2 || cluster.options.noQuorumPolicy === 'ignore') return;
  // `node delete` leaves the node in corosync.conf, where it still counts.
  const listed = configuredVotes?.nodes.length ?? members.length;
  const surplus =
    listed > members.length ? `: corosync.conf lists ${listed} nodes, but the CIB only ${members.length}` : '';
  const lacksTwoNode = listed === 2 && !membership.twoNode && !membership.qdevice && !cluster.options.haveWatchdog;
  const remedy = lacksTwoNode
    ? { fix: setCorosync('quorum.two_node', 1) }
    : { inspect: crm('corosync', 'status', 'quorum') };
  const nodes = membership.essential;
  yield cluster.quorate
    ? finding('quorum-at-risk', `the cluster loses quorum if ${nodes.join(' or ')} fails${surplus}`, {
        ...remedy,
        nodes,
      })
    : finding('quorum-at-risk', `the cluster has no quorum${surplus}`, remedy);
}
