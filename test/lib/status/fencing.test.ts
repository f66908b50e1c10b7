import t from 'tap';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import { failedFencing, otherFencing, reduceHistory } from '../../../lib/status/fencing.js';
import { pageText } from '../../../lib/status/html/page.js';
import { statusHtml } from '../../../lib/status/html/status.js';
import type { Section, View } from '../../../lib/status/view.js';
import { cluster } from '../../cib/cluster/small.js';

const at = (minute: number) => Date.UTC(2026, 0, 1, 12, minute, 3, 250);
const action = (id: string, state: FencingAction['state'], more: Partial<FencingAction> = {}): FencingAction => ({
  id,
  state,
  target: 'node2',
  action: 'reboot',
  origin: 'node1',
  client: 'pacemaker-controld.7',
  ...more,
});
/** Newest first. */
const HISTORY = [
  action('a', 'pending', { target: 'node3' }),
  action('b', 'success', { delegate: 'node1', completedAt: at(9) }),
  action('c', 'failed', { delegate: 'node3', completedAt: at(8), reason: 'no answer' }),
  action('d', 'success', { delegate: 'node3', completedAt: at(7) }),
  action('e', 'failed', { delegate: 'node3', completedAt: at(6) }),
];

const view = (sections: string, detailed = false): View => ({
  sections: new Set(sections.split(' ') as Section[]),
  show: { failedDetail: detailed },
  onlyNodes: ['*'],
  onlyResources: ['*'],
  now: at(10),
  fencing: reduceHistory(HISTORY),
});

t.test('the reduced history keeps the last action of each kind', async (t) => {
  t.same(
    reduceHistory(HISTORY).map(({ id }) => id),
    ['a', 'b', 'c'],
  );
});

t.test('fencing as crm_mon shows it', async (t) => {
  const time = (text: string) => text.replace(/\d{4}-\d\d-\d\d \d\d(:\d\d:\d\d\.\d+)(Z| [+-]\d\d:\d\d)/g, '…$1');
  const shown = (lists: readonly ReturnType<typeof failedFencing>[]) =>
    lists.flatMap((list) => (list ? [list.title, ...list.lines.map(time)] : []));
  const some = view('fencing-failed fencing-pending');
  t.same(shown([failedFencing(some), otherFencing(some)]), [
    'Failed Fencing Actions',
    'reboot of node2 by node3 for pacemaker-controld.7@node1 last failed (no answer) at …:08:03.250000 (a later attempt from node1 succeeded)',
    'Pending Fencing Actions',
    'reboot of node3 for pacemaker-controld.7@node1 last pending',
  ]);
  const all = view('fencing-failed fencing-pending fencing-succeeded', true);
  t.same(shown([otherFencing(all)]), [
    'Fencing History',
    'reboot of node3 pending: client=pacemaker-controld.7, origin=node1',
    "reboot of node2 successful: delegate=node1, client=pacemaker-controld.7, origin=node1, completed='…:09:03.250000'",
  ]);
  t.same(shown([failedFencing(view('nodes')), otherFencing(view('nodes'))]), []);
});

t.test('the HTML status shows fencing', async (t) => {
  const page = (sections: string): string => pageText(statusHtml(cluster({}), view(sections)), { cgi: false });
  t.match(page('fencing-failed'), /<h2>Failed Fencing Actions.*reboot of node2 by node3/s);
  t.match(page('fencing-pending'), /<h2>Pending Fencing Actions.*reboot of node3/s);
  t.match(page('fencing-succeeded'), /<h2>Fencing History.*reboot of node2 by node1/s);
  t.notMatch(page('nodes'), /reboot/);
});
