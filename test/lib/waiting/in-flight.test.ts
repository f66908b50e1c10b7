import t from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { resourcesInFlight } from '../../../lib/waiting/pending.js';
import { primitive } from '../../harness/cib.js';
import { onlineCib } from '../../harness/stepped-cluster.js';

const PENDING = 193;

const entry = (id: string, task: string, interval: number, exit: number, time: number): string =>
  `<lrm_rsc_op id="${id}" operation_key="a_${task}_${interval}" operation="${task}" interval="${interval}"
    rc-code="${exit}" op-status="${exit === PENDING ? -1 : 0}" call-id="${exit === PENDING ? -1 : time}"
    transition-key="1:${time}:0:dc" last-rc-change="${time}"/>`;
const last = (task: string, time: number, exit = 0): string => entry('a_last_0', task, 0, exit, time);
const failure = (time: number): string => entry('a_last_failure_0', 'monitor', 10, 7, time);
const MONITOR = entry('a_monitor_10', 'monitor', 10, PENDING, 5);

function inFlight(entries: string, { id = 'a', isOnline = true } = {}): string[] {
  const history = `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">${entries}</lrm_resource>`;
  const status = `<node_state id="n1" uname="n1" in_ccm="${isOnline}" crmd="${isOnline ? 'online' : 'offline'}"
    join="member" expected="member"><lrm id="n1"><lrm_resources>${history}</lrm_resources></lrm></node_state>`;
  return resourcesInFlight(unpack(parseXml(onlineCib({ resources: primitive('a'), status })), { now: 10_000 }));
}

for (const [name, entries, count] of [
  ['after its start', last('start', 5), 1],
  ['despite an earlier failure', last('start', 5) + failure(2), 1],
  ['not if it has failed itself', last('start', 5) + failure(5), 0],
  ['not after a stop', last('stop', 5), 0],
  ['not after a later demotion', last('demote', 6), 0],
] as const)
  t.equal(inFlight(entries + MONITOR).length, count, `a pending monitor is awaited: ${name}`);

t.same(inFlight(failure(2)), [], 'a failure is not awaited');
for (const task of ['monitor', 'start', 'stop']) {
  t.same(inFlight(last(task, 5, PENDING) + failure(2)), ['a'], `a single ${task} is awaited after a failure`);
  t.same(inFlight(last(task, 5, PENDING), { id: 'gone' }), ['gone'], `the ${task} of an orphan is awaited`);
  t.same(inFlight(last(task, 5, PENDING), { isOnline: false }), [], `no ${task} is awaited on an offline node`);
}
