/**
 * The event logs of three nodes. The DC, which ran the resources, was killed.
 * The clock of node2 is four seconds behind. UPDATE_GOLDEN=1 rewrites the expected timeline.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { SECRET_NAMES } from '../../../../cib/options/secrets.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { describeTimeline } from '../../../../lib/history/timeline/describe.js';
import type { EventRecord } from '../../../../lib/os/logging/events.js';
import { readEvents } from '../../../../lib/os/logging/events.js';
import { repository } from '../../../harness/repository.js';

const directory = join(repository(dirname(fileURLToPath(import.meta.url))), 'test', 'golden', 'history');
const logs = new Map<string, readonly EventRecord[]>(
  ['node1', 'node2', 'node3'].map((node) => [node, readEvents(readFileSync(join(directory, `${node}.jsonl`), 'utf8'))]),
);
const all = { names: [], isDetailed: false, collected: new Date(2026, 11, 31), from: undefined, to: undefined };

t.test('causes precede their effects despite clock offsets', async (t) => {
  const { events, clocks } = describeTimeline(logs, [], all);
  const found = events.map(({ time, nodes, text }) => `${time} ${nodes.join(',')}: ${text}\n`).join('');
  const file = join(directory, 'timeline.txt');
  if (process.env['UPDATE_GOLDEN']) writeFileSync(file, found);
  t.equal(found, readFileSync(file, 'utf8'));
  t.same(
    [...clocks].map(([node, error]) => [node, Math.round(error / 1000)]),
    [['node2', -4]],
  );
});

t.test('events are filtered by name, and merged with older log lines', async (t) => {
  const of = (kind: 'node' | 'resource', name: string) =>
    new Set(
      describeTimeline(logs, [], { ...all, kind, names: [name] }).events.map(
        ({ event }) => event?.['resource'] ?? event?.['target'],
      ),
    );
  t.same(of('resource', 'addr.*'), new Set(['address']));
  t.same(of('node', 'node2'), new Set(['node2', undefined]));
  const lines = [
    'Dec 21 09:00:00.000 node1 pacemaker-controld  [1] (main) error: of yesterday',
    'Dec 23 09:00:00.000 node1 pacemaker-controld  [1] (main) error: known as an event',
    'Dec 23 09:00:00.000 old1 pacemaker-controld  [1] (main) error: of a node without events',
  ];
  const texts = describeTimeline(logs, lines, all).events.map(({ text }) => text);
  t.same([texts[0], texts.at(-1), texts.includes(lines[1] as string)], [lines[0], lines[2], false]);
});

t.test("secrets in an agent's exit reason and output are masked", async (t) => {
  const failures = [...logs.values()]
    .flat()
    .flatMap((event) =>
      event.kind === 'action'
        ? [{ ...event, failed: true, reason: 'bad password=hunter1', output: 'db://u:hunter2@h' }]
        : [],
    );
  const shown = (secrets?: RegExp): string =>
    JSON.stringify(describeTimeline(new Map([['node1', failures]]), [], { ...all, secrets }));
  t.match(shown(), 'hunter1');
  t.match(shown(SECRET_NAMES), '(bad password=****** | db://u:******@h)');
  t.notMatch(shown(SECRET_NAMES), 'hunter');
});

t.test("a node's events include its failed operations, with the exit reason and the output", async (t) => {
  const stop: EventRecord = {
    time: '2026-12-23T10:00:00.000Z',
    node: 'node1',
    program: 'test',
    kind: 'action',
    resource: 'db',
    action: 'stop',
    interval: 0,
    target: 'node1',
    result: 'Error',
    failed: true,
    took: 5,
    reason: 'Not stopped',
    output: '\x1b[31mline 7: bad\x07\nocf-exit-reason:Not stopped',
  };
  const log = new Map([['node1', [stop, { ...stop, failed: false }]]]);
  t.same(
    describeTimeline(log, [], { ...all, kind: 'node', names: ['node1'] }).events.map(({ text }) => text),
    ['stop of db on node1 FAILED after 5 ms: Error (Not stopped | line 7: bad?)'],
  );
});

t.test("a slow operation's output is a detail", async (t) => {
  const log = new Map([['node3', readEvents(readFileSync(join(directory, 'slow.jsonl'), 'utf8'))]]);
  t.same(describeTimeline(log, [], all).events, []);
  t.match(describeTimeline(log, [], { ...all, isDetailed: true, kind: 'resource', names: ['web'] }).events, [
    { text: 'start of web is still running after 3.0 s (ERROR: Address already in use)' },
  ]);
});

t.test("the configuration's secrets are masked without a label", async (t) => {
  const [slow] = readEvents(readFileSync(join(directory, 'slow.jsonl'), 'utf8'));
  const log = new Map([['node3', [{ ...slow, output: '/etc/secrets: invalid AB-12' } as EventRecord]]]);
  const configuration = parseXml('<configuration><nvpair name="lic" value="AB-12"/></configuration>');
  const output = '/etc/secrets: invalid ******';
  t.match(describeTimeline(log, [], { ...all, isDetailed: true, secrets: /^lic$/, configuration }).events, [
    { text: output, event: { output } },
  ]);
});
