import t from 'tap';
import type { GraphAction } from '../../../../daemon/controller/transition/graph.js';
import { DeliveredNotifications } from '../../../../daemon/controller/transition/notifications.js';

const actionOf = (task: string, id: string, parameters: Record<string, string> = {}): GraphAction => ({
  id: 1,
  kind: 'resource',
  task,
  key: `${id}_${task}_0`,
  node: { id: '1', name: 'node1' },
  resource: { id, agent: { standard: 'ocf', type: 'Stateful' } },
  parameters,
  timeout: 0,
  interval: 0,
  noWait: false,
  expected: 0,
  downed: [],
  lockedAt: 0,
  inCib: false,
});

const PRE_PROMOTE = actionOf('notify', 'db:0', { CRM_meta_notify_promote_uname: 'node1' });

function afterDelivery(wasAborted = true, meanwhile?: GraphAction): DeliveredNotifications {
  const notifications = new DeliveredNotifications();
  notifications.ended(PRE_PROMOTE);
  if (meanwhile) notifications.began(meanwhile);
  notifications.transitionEnded(wasAborted);
  return notifications;
}

t.test('only an equal notification of the last transition counts, if that was aborted', async (t) => {
  const notifications = afterDelivery();
  t.ok(notifications.has({ ...PRE_PROMOTE, id: 2 }));
  t.notOk(notifications.has({ ...PRE_PROMOTE, node: { id: '2', name: 'node2' } }));
  t.notOk(notifications.has({ ...PRE_PROMOTE, parameters: { CRM_meta_notify_promote_uname: 'node2' } }));
  notifications.transitionEnded(true);
  t.notOk(notifications.has(PRE_PROMOTE));
  t.notOk(afterDelivery(false).has(PRE_PROMOTE));
});

const ACTIONS: readonly (readonly [string, GraphAction, boolean])[] = [
  ['a monitor', actionOf('monitor', 'db:0'), true],
  ['the start of another resource', actionOf('start', 'web'), true],
  ['the promotion of another instance', actionOf('promote', 'db:1'), false],
  [
    'the stop of a member of its group',
    actionOf('stop', 'fs:0', { CRM_meta_notify_active_resource: 'db:0 fs:0' }),
    false,
  ],
];

for (const [name, action, isKept] of ACTIONS)
  t.test(`a notification is ${isKept ? 'not ' : ''}repeated after ${name}`, async (t) => {
    t.equal(afterDelivery(true, action).has(PRE_PROMOTE), isKept, 'in the aborted transition');
    const notifications = afterDelivery();
    notifications.began(action);
    t.equal(notifications.has(PRE_PROMOTE), isKept, 'in the next');
  });
