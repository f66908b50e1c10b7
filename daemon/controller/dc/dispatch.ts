import { failureId } from '../../../cib/cluster/history/operation.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import { invariant } from '../../../lib/os/invariant.js';
import type { NodeRecord } from '../nodes/nodes.js';
import { failurePath, historyPath, remoteState } from '../operations/cib-requests.js';
import type { GraphAction } from '../transition/graph.js';
import type { DcHost } from './host.js';
import { recordMigration } from './migration-records.js';
import type { Outbox } from './outbox.js';
import { endRestart } from './restart-records.js';

/** `sent` means that the action's result arrives later. */
export type Dispatched = 'sent' | 'succeeded' | 'failed';

/** Starts the resource and cluster actions of a transition: sends each to its node, or carries it out in the CIB. */
export class Dispatcher {
  constructor(
    private readonly host: DcHost,
    private readonly outbox: Outbox,
  ) {}

  begin(action: GraphAction, key: string): Dispatched {
    const { kind, task, node, router, resource } = action;
    const { log, nodes } = this.host;
    invariant(node, 'a resource or cluster action has a node');
    if (kind === 'cluster') log('info', `Handling controller request '${action.id}' (${task} on ${node.name})`);
    const target = nodes.byName(router ?? node.name);
    const isJoined = target?.controller === 'joined';
    if (task === 'clear_failcount') {
      this.clearFailure(action, node.name);
      // Otherwise the node would write the failure again at its next sync.
      if (isJoined) this.requestExecution(target, action, key);
      return 'succeeded';
    }
    if (task === 'lrm_delete' && action.inCib) {
      this.erase(historyPath(node.name, resource?.id ?? ''));
      return 'succeeded';
    }
    if (!isJoined) {
      log('warning', `Action ${action.id} (${action.key}) failed: ${router ?? node.name} has not joined the cluster`);
      return 'failed';
    }
    this.outbox.write([...recordMigration(action), ...endRestart(action)]);
    if (task === 'migrate_to') this.dropEarlierMigration(action);
    if (task === 'do_shutdown') this.outbox.order({ kind: 'stop', node: target.id });
    else this.requestExecution(target, task === 'lrm_delete' ? { ...action, task: 'delete' } : action, key);
    return 'sent';
  }

  /** Record that remote nodes enter or leave maintenance mode, and notify the hosts of their connections. */
  setMaintenance({ maintenance = [] }: GraphAction): void {
    for (const { node, isOn } of maintenance) {
      this.outbox.write([remoteState(node, { node_in_maintenance: isOn ? '1' : '0' })]);
      this.outbox.order({ kind: 'maintenance', node, isOn });
    }
  }

  private requestExecution(target: NodeRecord, action: GraphAction, key: string): void {
    // Deep-copy the action: its strings are slices of the graph's text, which the history would otherwise keep in
    // memory.
    if (target === this.host.self) this.host.execute(JSON.parse(JSON.stringify(action)), key);
    else {
      this.host.log('notice', `Asking ${target.name} to execute ${action.key} on ${action.node?.name}`);
      this.outbox.order({ kind: 'ask', to: target.id, action, key });
    }
  }

  private clearFailure({ resource, parameters }: GraphAction, node: string): void {
    const id = resource?.id ?? '';
    const operation = parameters['CRM_meta_operation'];
    const interval = operation === undefined ? undefined : Number(parameters['CRM_meta_interval'] ?? 0);
    const predicate = operation === undefined ? '' : `[@operation=${xpathLiteral(operation)}][@interval='${interval}']`;
    this.host.emit({ kind: 'clear-failures', filter: { resource: id, node, operation, interval } });
    // The host of a remote connection does not know the entries that an earlier host wrote.
    const isRemote = !this.host.nodes.byName(node);
    this.erase(isRemote ? failurePath(node, id, predicate) : historyPath(node, id, failureId(id)) + predicate);
  }

  /** If this migration is interrupted, the scheduler would pair its `migrate_to` with an old `migrate_from` entry. */
  private dropEarlierMigration({ node, resource, parameters }: GraphAction): void {
    const id = resource?.id ?? '';
    const target = parameters['CRM_meta_migrate_target'] ?? '';
    this.host.emit({ kind: 'send', message: { kind: 'migration-obsolete', resource: id, target, source: node?.id } });
  }

  private erase(xpath: string): void {
    this.outbox.write([{ operation: 'delete', xpath, options: { multiple: true } }]);
  }
}
