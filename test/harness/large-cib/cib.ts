/** Generates the CIB of a large, idle cluster, optionally just after an event. */
import { createHash } from 'node:crypto';
import { Element } from '../../../cib/xml/element.js';
import { Random } from '../../simulator/random.js';
import { KINDS } from './kinds.js';
import { Layout, pairs, type Service, type Values } from './layout.js';

export const NOW_SECONDS = 1_700_000_000;
const FEATURE_SET = '3.16.1';
const VICTIM = 'node1';

export interface Shape {
  readonly nodes: number;
  readonly instances: number;
  readonly kind: keyof typeof KINDS;
  /** The first two affect node1, the others every hundredth resource. */
  readonly event?: 'failed-node' | 'standby' | 'failures' | 'config-change';
  /** Every node has a result for every resource. Otherwise probes are off, as is common in large clusters. */
  readonly isProbed?: boolean;
}

export function largeCib(shape: Shape): Element {
  const { event, isProbed = false } = shape;
  const layout = new Layout(
    Array.from({ length: shape.nodes }, (_, at) => `node${at + 1}`),
    new Random(1),
  );
  KINDS[shape.kind](layout, shape.instances);
  const sample = layout.services.filter((_, at) => at % 100 === 0);
  const dc = layout.after(VICTIM);
  layout.service('fence', [dc]);
  for (const { xml } of event === 'config-change' ? sample : [])
    xml.child('instance_attributes')?.child('nvpair')?.set('value', 'new');
  const options = {
    'enable-startup-probes': String(isProbed),
    'placement-strategy': shape.kind === 'utilization' ? 'balanced' : 'default',
  };
  const nodes = layout.nodes.map(
    (uname) =>
      new Element('node', { id: idOf(uname), uname }, [
        pairs('instance_attributes', `${uname}-attributes`, {
          standby: String(event === 'standby' && uname === VICTIM),
        }),
        pairs('utilization', `${uname}-utilization`, layout.capacity),
      ]),
  );
  const defaults = pairs('meta_attributes', 'defaults', { 'resource-stickiness': 1000, 'migration-threshold': 3 });
  const versions = {
    crm_feature_set: FEATURE_SET,
    'validate-with': 'pacemaker-3.9',
    admin_epoch: '1',
    epoch: '100',
    num_updates: '0',
  };
  return new Element(
    'cib',
    { ...versions, 'have-quorum': '1', 'dc-uuid': idOf(dc), 'execution-date': String(NOW_SECONDS) },
    [
      new Element('configuration', {}, [
        new Element('crm_config', {}, [pairs('cluster_property_set', 'cib-bootstrap-options', options)]),
        new Element('nodes', {}, nodes),
        layout.resources,
        layout.constraints,
        new Element('rsc_defaults', {}, [defaults]),
      ]),
      new Element(
        'status',
        {},
        layout.nodes.map((node) => nodeState(node, layout.services, shape, event === 'failures' ? sample : [])),
      ),
    ],
  );
}

const idOf = (node: string): string => node.slice('node'.length);

function nodeState(
  node: string,
  services: readonly Service[],
  { event, isProbed }: Shape,
  failed: readonly Service[],
): Element {
  const id = idOf(node);
  const attributes: Values = { pingd: 1000 };
  const histories = services.flatMap((service) => {
    const place = service.nodes.indexOf(node);
    if (place < 0 && !isProbed) return [];
    const history = new Element('lrm_resource', { id: service.id, ...service.agent });
    const record = (name: string, result: Result) => history.append(entry(service, node, name, result));
    if (place < 0) {
      record('last_0', { task: 'monitor', intervalMs: 0, expected: 7 });
      return history;
    }
    const isPrimary = service.isPromotable && place === 0;
    const monitor = {
      task: 'monitor',
      intervalMs: (service.interval - Number(isPrimary)) * 1000,
      expected: isPrimary ? 8 : 0,
    };
    const code = place === 0 && failed.includes(service) ? 1 : monitor.expected;
    record('last_0', { task: isPrimary ? 'promote' : 'start', intervalMs: 0, expected: 0 });
    record(`monitor_${monitor.intervalMs}`, { ...monitor, code });
    if (code !== monitor.expected) {
      record('last_failure_0', { ...monitor, code });
      attributes[`fail-count-${service.id}#monitor_${monitor.intervalMs}`] = 1;
    }
    if (service.isPromotable) attributes[`master-${service.id}`] = isPrimary ? 10_000 : 1000;
    return history;
  });
  const isLost = event === 'failed-node' && node === VICTIM;
  const membership = isLost
    ? { in_ccm: 'false', crmd: 'offline', join: 'down' }
    : { in_ccm: 'true', crmd: 'online', join: 'member' };
  return new Element('node_state', { id, uname: node, ...membership, expected: 'member' }, [
    new Element('lrm', { id }, [new Element('lrm_resources', {}, histories)]),
    new Element('transient_attributes', { id }, [pairs('instance_attributes', `status-${id}`, attributes)]),
  ]);
}

interface Result {
  readonly task: string;
  readonly intervalMs: number;
  readonly expected: number;
  readonly code?: number;
}

function entry({ id, parameters, timeout }: Service, node: string, name: string, result: Result): Element {
  const { task, intervalMs, expected, code = expected } = result;
  const key = `1:1:${expected}:0938a084-9056-4b8c-90f5-8a3005520b8e`;
  const digested: Values = intervalMs > 0 ? { ...parameters, CRM_meta_timeout: timeout * 1000 } : parameters;
  const text = Object.keys(digested)
    .sort()
    .map((each) => ` ${each}="${digested[each]}"`);
  return new Element('lrm_rsc_op', {
    id: `${id}_${name}`,
    operation_key: `${id}_${task}_${intervalMs}`,
    operation: task,
    'crm-debug-origin': 'controld_update_resource_history',
    crm_feature_set: FEATURE_SET,
    'transition-key': key,
    'transition-magic': `0:${code};${key}`,
    'exit-reason': '',
    on_node: node,
    'call-id': intervalMs > 0 ? '11' : '10',
    'rc-code': String(code),
    'op-status': '0',
    interval: String(intervalMs),
    'last-rc-change': String(NOW_SECONDS - 3600),
    'exec-time': '20',
    'queue-time': '0',
    'op-digest': createHash('md5')
      .update(` <parameters${text.join('')}/>\n`)
      .digest('hex'),
  });
}
