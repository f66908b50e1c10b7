import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

/** The stops that the start of `new` waits for while `old` is an orphan; undefined if it does not start. */
function awaitedStops(resources: string, more: Partial<Situation> = {}, safeguards = true): string[] | undefined {
  const cib = parseXml(cibOf({ resources, active: { old: 'n2' }, ...more }));
  const cluster = schedule(cib, { now: Date.UTC(2026, 0, 1), safeguards });
  t.equal(stallOf(cluster), undefined);
  const inputs = new Map(cluster.graph?.synapses.map(({ action, inputs }) => [action, inputs]));
  const awaited = new Set([...inputs.keys()].filter(({ key }) => key === 'new_start_0'));
  if (awaited.size === 0) return undefined;
  for (const action of awaited) for (const input of inputs.get(action) ?? []) awaited.add(input);
  return [...awaited].filter(({ task }) => task === 'stop').map(({ key }) => key);
}

const NEW = primitive('new');

t.same(awaitedStops(NEW), ['old_stop_0'], 'a renamed resource starts after the old one has stopped');
t.same(awaitedStops(`<group id="g">${NEW}</group>`), ['old_stop_0'], 'also in a group');
t.same(awaitedStops(NEW.replace('Dummy', 'Other')), [], 'another agent does not wait');
t.same(awaitedStops(NEW, { options: { 'stop-removed-resources': 'false' } }), [], 'nor for an orphan that stays');
t.same(awaitedStops(NEW, {}, false), [], "the tools calculate Pacemaker's graph");
