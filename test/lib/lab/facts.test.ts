import t from 'tap';
import type { StandInRecord } from '../../../lib/agents/stand-ins/model.js';
import { factsOf } from '../../../lib/scenarios/observed/facts.js';

const CATALOG = { resources: new Map([['db', { service: 'db', maxActive: 2, maxPromoted: 1 }]]), guests: new Map() };

const COPIED: StandInRecord[] = [
  { kind: 'copied', node: 'n1', resource: 'vm', role: 'started' },
  { kind: 'copied', node: 'n1', resource: 'db', role: 'promoted' },
  { kind: 'copied', node: 'n2', resource: 'db', role: 'started' },
];

function recordOf(text: string): StandInRecord {
  const [node = '', action = '', resource = ''] = text.split(' ');
  if (action === 'off') return { kind: 'power-off', node };
  const role = action === 'promote' ? 'promoted' : action === 'stop' || action === 'migrate_to' ? 'stopped' : 'started';
  return { kind: 'end', node, resource, action, exit: 0, role };
}

const CASES: [title: string, events: string[][], restarted: string[], twice: string[]][] = [
  ['a move', [['n1 stop vm', 'n2 start vm']], ['vm'], []],
  ['a start in a later event', [['n1 stop vm'], ['n1 start vm']], ['vm'], []],
  ['a live migration', [['n1 migrate_to vm', 'n2 migrate_from vm', 'n1 stop vm']], [], []],
  ['a start before the loss of power', [['n2 start vm', 'n1 off']], ['vm'], ['vm']],
  ['a failover', [['n1 off', 'n2 start vm', 'n2 promote db']], ['vm'], []],
  ['a switchover', [['n1 demote db', 'n2 promote db']], [], []],
  ['two primaries', [['n2 promote db', 'n1 demote db']], [], ['db']],
  ['the restart of an instance', [['n2 stop db', 'n2 start db']], ['db'], []],
  ['an instance that returns with its node', [['n2 off'], ['n2 start db']], [], []],
];

for (const [title, events, restarted, twice] of CASES) {
  const starts = events.map((_, at) => COPIED.length + events.slice(0, at).flat().length);
  const facts = factsOf([...COPIED, ...events.flat().map(recordOf)], CATALOG, starts);
  t.same([facts.restarted, facts.activeTwice], [restarted, twice], title);
}
