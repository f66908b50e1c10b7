import { note } from '../../../../cib/cluster/log.js';
import { type Action, OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { topResource } from '../../../../cib/cluster/model/relations.js';
import type { Clone, Notification, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import { kindOf } from '../../kinds/kind.js';
import { orderActions } from '../../orderings/order.js';
import { resourceAction } from '../create.js';
import { latestAction } from '../find.js';
import { type InstanceChanges, instanceChanges, isChangeTask, notifyMetaOf } from './instance-changes.js';
import { mergedMeta, notificationAfterFencing } from './pseudo-actions.js';

type NotifyMeta = ReadonlyMap<string, string>;

/** A notification with the data that agents receive. */
interface NotificationDetails extends Notification {
  readonly notifyMeta: NotifyMeta;
  readonly changes: InstanceChanges | undefined;
}

/** Creates a clone's notifications. The actions of its instances must be final. */
export function createNotifications(clone: Clone): void {
  for (let i = clone.actions.length - 1; i >= 0; i--) {
    kindOf(clone).flagsOf(clone.actions[i] as Action, undefined);
  }
  if (clone.notifications.size === 0) return;
  // Calculated once, because adding notifications does not change the instances' actions.
  const activity = instanceChanges(clone);
  const notifyMeta = notifyMetaOf(clone, activity);
  setNotifyMeta(clone, notifyMeta);
  for (const task of ['start', 'stop', 'promote', 'demote'] as const) {
    const notification = clone.notifications.get(task);
    if (!notification) continue;
    const isScheduled = task === 'stop' ? notifyMeta.get('notify_stop_resource') !== ' ' : activity[task].length > 0;
    if (isScheduled) {
      const { pre, preDone, post, postDone } = notification;
      for (const marker of [pre, preDone, post, postDone]) if (marker) marker.optional = false;
    }
    notify(clone, { ...notification, notifyMeta, changes: activity });
  }
}

/** Notifies the other instances of a stop that fencing implies. */
export function notifyAfterFencing(stop: Action, resource: Resource, fencing: Action): void {
  const text = `Ordering notifications for implied ${stop.key} after fencing`;
  note(resource.cluster, 'info', 'pe__order_notifs_after_fencing', text);
  const notification = notificationAfterFencing(resource, fencing);
  if (!notification) return;
  const notifyMeta = new Map([
    ['notify_stop_resource', resource.id],
    ['notify_stop_uname', stop.node?.name ?? ''],
  ]);
  setNotifyMeta(topResource(resource), notifyMeta);
  notify(topResource(resource), { ...notification, notifyMeta, changes: undefined });
}

/** Attaches the notification data to each required start, stop, promotion and demotion. */
function setNotifyMeta({ children, actions }: Resource, notifyMeta: NotifyMeta): void {
  for (const child of children) setNotifyMeta(child, notifyMeta);
  if (children.length > 0) return;
  for (const action of actions)
    if (!action.optional && action.node && isChangeTask(action.task)) action.notifyMeta = notifyMeta;
}

function notify(resource: Resource, message: NotificationDetails): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) notify(child, message);
    return;
  }
  const { task, changes: activity } = message;
  if (task !== 'stop' && !activity?.[task as keyof InstanceChanges]?.length) return;
  if (task === 'stop' || task === 'demote') notifyDown(resource, message);
  else notifyUp(resource, message);
}

function notifyDown(resource: Resource, message: NotificationDetails): void {
  if (resource.role === Role.stopped) return;
  const stop = latestAction(resource, 'stop');
  for (const node of resource.activeNodes) {
    // An instance on a fenced node cannot be notified.
    if (stop?.pseudo && (node.unclean || node.remoteReset)) continue;
    notifyInstance(resource, node, message.pre, message.preDone, message.notifyMeta);
    if (message.task === 'demote' || !stop || stop.optional) notifyPost(resource, node, message);
  }
}

function notifyUp(resource: Resource, message: NotificationDetails): void {
  const { nextRole, assigned, id, cluster } = resource;
  if (nextRole === Role.stopped) return;
  const start = latestAction(resource, 'start');
  const connection = start?.node?.remote;
  // The instance will not start if its remote connection cannot.
  if (connection && latestAction(connection, 'start')?.runnable === false) return;
  if (!assigned) {
    const text = `Next role '${roleName(nextRole)}' but ${id} is not allocated`;
    note(cluster, 'error', 'create_notify_actions', text);
    return;
  }
  if (message.task !== 'start' || !start || start.optional) {
    notifyInstance(resource, assigned, message.pre, message.preDone, message.notifyMeta);
  }
  notifyPost(resource, assigned, message);
}

function notifyPost(resource: Resource, node: Node, { post, postDone, notifyMeta }: NotificationDetails): void {
  const notifyAction = notifyInstance(resource, node, post, postDone, notifyMeta);
  if (notifyAction) notifyAction.priority = INFINITY_SCORE;
  if (!postDone) return;
  for (let i = resource.actions.length - 1; i >= 0; i--) {
    const action = resource.actions[i] as Action;
    if ((action.meta.get('interval') ?? '0') === '0' || action.task === 'cancel') continue;
    orderActions(postDone, action, OrderingFlag.ordered);
  }
}

/** Creates an instance's notify action, ordered between two pseudo-actions. */
function notifyInstance(
  resource: Resource,
  node: Node,
  marker: Action | undefined,
  done: Action | undefined,
  notifyMeta: NotifyMeta,
): Action | undefined {
  if (!marker || !done || !node.online || !marker.runnable) return undefined;
  const name = `${marker.meta.get('notify_type')}_notify_${marker.meta.get('notify_operation')}`;
  const action = resourceAction(resource, marker.task, node, marker.optional, { name });
  action.meta = mergedMeta(marker.meta, action.meta);
  action.notifyMeta = notifyMeta;
  orderActions(marker, action, OrderingFlag.ordered);
  orderActions(action, done, OrderingFlag.ordered);
  return action;
}
