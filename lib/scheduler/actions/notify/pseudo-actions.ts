import { type Action, OrderingFlag } from '../../../../cib/cluster/model/action.js';
import type { Pairs } from '../../../../cib/cluster/model/configuration-cache.js';
import type { Clone, Notification, Resource } from '../../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../../cib/number/score.js';
import { orderActions } from '../../orderings/order.js';
import { resourceAction } from '../create.js';

/** Creates the notification pseudo-actions around a clone's action. Undefined if `notify` is off. */
export function notificationAround(clone: Clone, task: string, begin: Action, end: Action): Notification | undefined {
  if (!clone.notify) return undefined;
  const known = clone.notifications.get(task);
  if (known) return known;
  const pre = preNotification(clone, task, begin);
  const post = postNotification(clone, task, end);
  orderActions(pre.preDone, post.post, OrderingFlag.ordered);
  const notification = { task, ...pre, ...post };
  clone.notifications.set(task, notification);
  return notification;
}

/** Creates the post-notification pseudo-actions of a stop implied by fencing. Undefined if `notify` is off. */
export function notificationAfterFencing(resource: Resource, fencing: Action): Notification | undefined {
  if (!resource.notify) return undefined;
  return { task: 'stop', pre: undefined, preDone: undefined, ...postNotification(resource, 'stop', fencing) };
}

/** The notifications of one role change complete before those of the next begin. */
export function orderNotifications({ notifications }: Clone): void {
  const { start, stop, promote, demote } = Object.fromEntries(notifications);
  orderActions(stop?.postDone, promote?.pre, OrderingFlag.ordered);
  orderActions(start?.postDone, promote?.pre, OrderingFlag.ordered);
  orderActions(demote?.postDone, promote?.pre, OrderingFlag.ordered);
  orderActions(demote?.postDone, start?.pre, OrderingFlag.ordered);
  orderActions(demote?.postDone, stop?.pre, OrderingFlag.ordered);
}

function preNotification(
  resource: Resource,
  task: string,
  begin: Action,
): Pick<Required<Notification>, 'pre' | 'preDone'> {
  const pre = notifyPseudoAction(resource, begin, 'notify', 'pre', task);
  pre.runnable = true;
  const preDone = notifyPseudoAction(resource, begin, 'notified', 'confirmed-pre', task);
  preDone.runnable = true;
  orderActions(pre, preDone, OrderingFlag.ordered);
  orderActions(preDone, begin, OrderingFlag.ordered);
  return { pre, preDone };
}

function postNotification(
  resource: Resource,
  task: string,
  end: Action,
): Pick<Required<Notification>, 'post' | 'postDone'> {
  const post = notifyPseudoAction(resource, end, 'notify', 'post', task);
  const postDone = notifyPseudoAction(resource, end, 'notified', 'confirmed-post', task);
  for (const each of [post, postDone]) {
    each.priority = INFINITY_SCORE;
    each.runnable = end.runnable;
  }
  orderActions(end, post, OrderingFlag.firstImpliesThen);
  orderActions(post, postDone, OrderingFlag.firstImpliesThen);
  return { post, postDone };
}

/** @param notified the action being notified, whose task is part of the key */
function notifyPseudoAction(
  resource: Resource,
  notified: Action,
  action: 'notify' | 'notified',
  type: string,
  task: string,
): Action {
  const created = resourceAction(resource, action, undefined, notified.optional, {
    name: `${type}_notify_${notified.task}`,
  });
  created.pseudo = true;
  created.meta = mergedMeta(created.meta, notifyPseudoMeta(type, notified.task, task));
  return created;
}

const known = new Map<string, Pairs>();

/** The meta-attributes of a notification pseudo-action. Cached, because all clones share them. */
function notifyPseudoMeta(type: string, keyOperation: string, operation: string): Pairs {
  const key = `${type} ${keyOperation} ${operation}`;
  let meta = known.get(key);
  if (!meta) {
    meta = new Map([
      ['notify_key_type', type],
      ['notify_key_operation', keyOperation],
      ['notify_type', type.replace('confirmed-', '')],
      ['notify_operation', operation],
    ]);
    known.set(key, meta);
  }
  return meta;
}

const merged = new WeakMap<Pairs, WeakMap<Pairs, Pairs>>();

/** Merges two sets of meta-attributes; `more` takes precedence. Cached for each pair. */
export function mergedMeta(meta: Pairs, more: Pairs): Pairs {
  let all = merged.get(meta);
  if (!all) {
    all = new WeakMap();
    merged.set(meta, all);
  }
  let found = all.get(more);
  if (!found) {
    found = new Map([...meta, ...more]);
    all.set(more, found);
  }
  return found;
}
