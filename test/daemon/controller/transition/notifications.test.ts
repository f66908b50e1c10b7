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

function afterDelivery(): DeliveredNotifications {
  const notifications = new DeliveredNotifications();
  notifications.ended(PRE_PROMOTE);
  return notifications;
}

t.test('a notification counts until the instance gets a different one, or the DC is idle', async (t) => {
  const notifications = afterDelivery();
  const other = { ...PRE_PROMOTE, parameters: { CRM_meta_notify_promote_uname: 'node2' } };
  t.ok(notifications.has({ ...PRE_PROMOTE, id: 2 }));
  t.notOk(notifications.has({ ...PRE_PROMOTE, node: { id: '2', name: 'node2' } }));
  t.notOk(notifications.has(other));
  notifications.ended(other);
  t.notOk(notifications.has(PRE_PROMOTE));
  notifications.clear();
  t.notOk(notifications.has(other));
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
    const notifications = afterDelivery();
    notifications.began(action);
    t.equal(notifications.has(PRE_PROMOTE), isKept);
  });
