import { isFailureEntry } from '../../cib/cluster/history/operation.js';
import { compareAge } from '../../cib/cluster/history/order.js';
import { parameters } from '../../cib/cluster/meta.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { OperationDigest } from '../../cib/cluster/model/digest.js';
import { historiesIn } from '../../cib/cluster/model/history.js';
import { isPrimitive } from '../../cib/cluster/model/relations.js';
import { calculateDigests } from '../../cib/cluster/operations/digest.js';
import { int } from '../../cib/number/int.js';
import { hashOrder } from '../../cib/order/hash.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { element } from '../../lib/status/xml/make.js';
import type { ResourceJob } from './job.js';
import { lines } from './report.js';

/** Show the digests with which the scheduler detects parameter changes. */
export function showDigests({ resource, node, cluster, request, report }: ResourceJob): undefined {
  if (!isPrimitive(resource) || !node) throw new CibError('ENOTSUP');
  const { overrides = new Map<string, string>() } = request;
  const operation = bestOperation(cluster, node.name, resource.id);
  const task = operation?.get('operation') ?? 'start';
  const recorded = operation?.has('operation') ? Math.max(0, int(operation.get('interval'), 0)) : 0;
  const digest = calculateDigests(resource, node, { task, intervalMs: recorded, operation, secure: true, overrides });
  // An overridden interval is also the displayed one.
  const overridden = int(overrides.get('CRM_meta_interval'), undefined);
  const interval = overridden !== undefined && overridden >= 0 ? overridden : recorded;
  const order = [...hashOrder(overrides.keys()), ...hashOrder(parameters(resource, node).keys())];
  const kinds = [
    { type: 'all', text: 'all', hash: digest.all, values: digest.parameters },
    { type: 'nonprivate', text: 'non-private', hash: digest.secure, values: digest.secureParameters },
    { type: 'nonreloadable', text: 'non-reloadable', hash: digest.restart, values: digest.restartParameters },
  ].filter(({ hash }) => hash !== undefined);
  report.show({
    text: () => lines(kinds.map(({ hash, text }) => `${hash} (${text} parameters)`)),
    xml: () => [
      element(
        'digests',
        { resource: resource.id, node: node.name, task, interval: `${interval}ms` },
        kinds.map(({ type, hash, values }) => element('digest', { type, hash }, [parametersXml(values, order)])),
      ),
    ],
  });
}

/** The attributes are in Pacemaker's order. */
function parametersXml(values: OperationDigest['parameters'] = new Map(), order: readonly string[]): Element {
  const names = new Set([...order, ...values.keys()].filter((name) => !name.startsWith('CRM_meta_')));
  for (const name of values.keys()) names.add(name);
  return element('parameters', Object.fromEntries([...names].map((name) => [name, values.get(name)])));
}

const EFFECTIVE = /^(?:monitor|start|promote|migrate_from)$/i;

interface Candidate {
  readonly entry: Element;
  /** The operation determined the parameters that the resource now runs with. */
  readonly effective: boolean;
  readonly interval: number;
  readonly failure: boolean;
  readonly digest: boolean;
}

/** The history entry that best represents the resource's current parameters. */
function bestOperation(cluster: Cluster, node: string, resource: string): Element | undefined {
  let best: Candidate | undefined;
  for (const entry of historyOf(cluster, node, resource)) {
    const candidate = candidateOf(entry);
    if (!best || isBetter(candidate, best, cluster)) best = candidate;
  }
  return best?.entry;
}

function historyOf(cluster: Cluster, node: string, resource: string): Element[] {
  const histories = [...(cluster.cib.child('status')?.elements('node_state') ?? [])]
    .filter((state) => state.get('uname') === node)
    .flatMap(historiesIn)
    .filter(({ id }) => id === resource);
  const [only, ...others] = histories;
  return only && others.length === 0 ? [...only.elements('lrm_rsc_op')] : [];
}

function candidateOf(entry: Element): Candidate {
  const interval = Math.max(0, int(entry.get('interval'), 0));
  return {
    entry,
    interval,
    effective: interval === 0 && EFFECTIVE.test(entry.get('operation') ?? ''),
    failure: isFailureEntry(entry),
    digest: entry.has('op-restart-digest'),
  };
}

function isBetter(candidate: Candidate, best: Candidate, cluster: Cluster): boolean {
  if (best.effective) {
    if (!candidate.effective) return false;
  } else if (best.interval !== 0 && !candidate.effective && candidate.interval === 0) return false;
  if (!best.failure && candidate.failure) return false;
  if (best.digest && !candidate.digest) return false;
  return compareAge(best.entry, candidate.entry, cluster) <= 0;
}
