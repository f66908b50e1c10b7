import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { unpack } from '../../../../cib/cluster/unpack.js';
import { outputMask } from '../../../../cib/options/secret-text.js';
import { CibError } from '../../../../cib/result/error.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { ControllerClient } from '../../../../lib/clients/controller/controller.js';
import { EVENTS_DENIED } from '../../../../lib/clients/controller/events.js';
import { followEvents } from '../../../../lib/history/live/follow.js';
import { type FailedOperation, failureOutputs } from '../../../../lib/history/live/outputs.js';
import { type LogsRequest, resourceLogs } from '../../../../lib/history/live/resource-logs.js';
import type { Runner } from '../../../../lib/hosts/runner.js';
import type { Caller } from '../../../../lib/ipc/service.js';
import type { ClusterEvent } from '../../../../lib/os/logging/events.js';
import { failedStart, lineOf, NOW, RESOURCES, startRelays } from './relays.js';

const start = (node: string, seconds: number, resource = 'web'): FailedOperation => ({
  resource,
  node,
  action: 'start',
  intervalMs: 0,
  time: seconds * 1000,
});

t.test('a failure gets its own output, from whichever node', async (t) => {
  const { b, c, setOnline, contextOf, sent } = startRelays(t);
  writeFileSync(b.file, lineOf(failedStart('b', 10, 'first')) + lineOf(failedStart('remote', 10, 'far', 'web:1')));
  b.log(failedStart('b', 11, `dropped\n\x1b[31mlogin\x1b[0m hunter22\x07\n\n  token=abc\r${'x'.repeat(1400)}`));
  c.log(failedStart('c', 10, 'last words'));
  setOnline(c, false);
  const failures = [
    start('b', 10),
    start('b', 11),
    start('b', 12),
    start('remote', 10),
    start('c', 10),
    start('c', 11),
    start('old', 10),
  ];
  t.same(await failureOutputs(contextOf(), failures, 3), [
    { lines: ['first'] },
    { lines: ['login ******?', 'token=******', `${'x'.repeat(500)}...${'x'.repeat(500)}`] },
    { lines: [], unavailable: 'the failure is not in the event log' },
    { lines: ['far'] },
    { lines: ['last words'] },
    { lines: [], unavailable: 'cannot read the event log of c: the node is offline' },
    {
      lines: [],
      unavailable: 'cannot read the event log of old: the node is still starting',
    },
  ]);
  t.ok(
    sent.splice(0).every((message) => message.kind === 'response' && message.to === 0),
    'older releases ignore every message',
  );
  await failureOutputs(contextOf(), [start('b', 11)]);
  t.same(sent, [], 'a recent failure needs no other node');
});

t.test('a storm of failures does not flood the group, and loses no output', async (t) => {
  const { b, c, contextOf, sent } = startRelays(t);
  sent.length = 0;
  c.group.backlog = 1e6;
  c.log(failedStart('c', 1, 'held back'));
  t.same(sent, []);
  const ids = Array.from({ length: 100 }, (_, at) => `r${at}`);
  for (const id of ids) b.log(failedStart('b', 1, `${`${'noise '.repeat(20)}\n`.repeat(100)}${id}`, id));
  t.ok(JSON.stringify(sent).length < 200_000);
  t.same(
    await failureOutputs(
      contextOf(),
      ids.map((id) => start('b', 1, id)),
      1,
    ),
    ids.map((id) => ({ lines: [id] })),
  );
});

t.test('only those who may read the event log get events', async (t) => {
  const { a, service, contextOf } = startRelays(t);
  a.log(failedStart('a', 1, 'private'));
  const callers = [
    { privileged: false, groups: ['haclient'] },
    { privileged: true, remoteNode: 'container' },
  ];
  for (const caller of callers)
    for (const kind of ['events-read', 'events-search', 'events-input', 'events-recent', 'events-sources'])
      t.throws(() => service.request({ kind }, caller as unknown as Caller), { code: 'EACCES' });
  for (const context of [
    ...callers.map((caller) => contextOf(caller)),
    { ...contextOf(), env: { CIB_user: 'alice' } },
  ]) {
    t.same(await failureOutputs(context, [start('a', 1)]), [{ lines: [], unavailable: EVENTS_DENIED }]);
    await t.rejects(followEvents(context).next(), { code: 'EACCES' });
  }
  t.throws(() => service.request({ kind: 'events-read', node: 'b' }, { privileged: true } as Caller), {
    code: 'EPROTO',
  });
});

t.test('a scheduler input of any node is read in pieces, and no other file', async (t) => {
  const { b, service } = startRelays(t);
  const content = Buffer.from(Array.from({ length: 200_000 }, (_, at) => at % 251));
  writeFileSync(join(dirname(b.file), 'pe-input-7.bz2'), content);
  b.log(failedStart('b', 1, 'private'));
  const read = async (input: string, offset: number) =>
    service.request({ kind: 'events-input', node: 'b', input, offset }, { privileged: true } as Caller);
  const first = (await read('pe-input-7.bz2', 0)) as { bytes: string; size: number };
  const head = Buffer.from(first.bytes, 'base64');
  t.ok(head.length < first.size);
  const { bytes } = (await read('pe-input-7.bz2', head.length)) as { bytes: string };
  t.ok(Buffer.concat([head, Buffer.from(bytes, 'base64')]).equals(content));
  for (const name of ['b', './pe-input-7.bz2', 'pe-input-8.bz2']) await t.rejects(read(name, 0), { code: 'ENXIO' });
});

t.test('Pacemaker is named', async (t) => {
  const message = /^Pacemaker keeps no event log/;
  const context = {
    ...startRelays(t).contextOf(),
    controller: async () => ({ close() {} }) as unknown as ControllerClient,
  };
  t.match(await failureOutputs(context, [start('a', 1)]), [{ unavailable: message }]);
  await t.rejects(followEvents(context).next(), { message });
});

t.test("a group's logs list each failure once, with the unit's journal", async (t) => {
  const { b, c, contextOf } = startRelays(t);
  b.log(failedStart('b', 1, `${'long '.repeat(50)}\n`.repeat(20)), NOW - 1);
  c.log(failedStart('c', 2, 'short'));
  c.log(failedStart('c', 2, 'other', 'removed'));
  const cluster = unpack(
    parseXml(`<cib><configuration><nodes><node id="2" uname="b"/></nodes>${RESOURCES}</configuration></cib>`),
    { now: NOW },
  );
  const context = { ...contextOf(), runner: () => Promise.reject(new CibError('EIO', 'no SSH')) };
  const sizes = async (resource: string, count: number, node?: string) =>
    (await resourceLogs(context, cluster, { resource, count, node })).failures.map(
      (each) => `${each.node} ${each.output?.length}`,
    );
  t.same(await sizes('shop', 5), ['b 20', 'c 1']);
  t.same(await sizes('shop', 1), ['c 1']);
  t.same(await sizes('web', 5, 'b'), ['b 20']);
  t.same(await sizes('removed', 5), ['c 1']);
  const nodesOf = async (request: Partial<LogsRequest>) =>
    (await resourceLogs(context, cluster, { resource: 'web', count: 1, ...request })).failures.map(({ node }) => node);
  t.same(await nodesOf({ range: { until: NOW - 1 } }), ['b'], 'the range applies before the count');
  t.same(await nodesOf({ count: 5, range: { since: NOW } }), ['c']);
  t.same(await nodesOf({ count: 5, ids: ['shop', 'web', 'removed'] }), ['b', 'c', 'c']);
  await t.rejects(nodesOf({ ids: ['web', 'wbe'] }), { message: 'wbe not found' });
  t.has(await resourceLogs(context, cluster, { resource: 'shop', count: 1 }), {
    journals: [{ node: 'c', command: "journalctl --since '2027-01-15 07:58:59 UTC' -u nginx.service" }],
    unavailable: ['cannot read the event log of old: no SSH'],
  });
  for (let at = 10; at < 40; at++) b.log(failedStart('b', at, `${'long '.repeat(60)}\n`.repeat(50)));
  const warnings = async (count: number) =>
    (await resourceLogs(context, cluster, { resource: 'web', count })).unavailable;
  t.match(await warnings(100), [/^older failures in the event log of b may be missing/, /of old/]);
  t.match(await warnings(16), [/of old/]);
});

t.test('the journal command names the unit as the journal does', async (t) => {
  const { contextOf } = startRelays(t);
  const cib = `<cib><configuration><nodes><node id="2" uname="b"/></nodes>${RESOURCES}</configuration></cib>`;
  const runner = {
    run: async () => ({ status: 0, stdout: 'LogNamespace=app\nId=nginx-full.service\n' }),
  } as unknown as Runner;
  const context = { ...contextOf(), runner: async () => runner };
  t.has(await resourceLogs(context, unpack(parseXml(cib), { now: NOW }), { resource: 'web', node: 'b', count: 1 }), {
    journals: [{ node: 'b', command: 'journalctl -e -u nginx-full.service --namespace=+app' }],
  });
});

t.test('a failed stop names the failure that it was to recover from', async (t) => {
  const CASES: Readonly<Record<string, boolean>> = {
    '!monitor': true,
    '!start': true,
    '!monitor notify demote': true,
    '!monitor monitor': true,
    '!monitor stop start monitor': false,
    '!monitor probe': false,
    '!notify': false,
  };
  for (const [steps, recovers] of Object.entries(CASES)) {
    const { b, service } = startRelays(t);
    for (const step of `${steps} !stop`.split(' ')) {
      const action = step.replace('!', '').replace('probe', 'monitor');
      const interval = step.endsWith('monitor') ? 1000 : 0;
      b.log({ ...failedStart('b', 1, ''), action, interval, failed: step.startsWith('!') } as ClusterEvent);
    }
    const search = { of: 'action', count: 1, selectors: [{ resource: 'web' }] };
    const [stop] = (await service.request({ kind: 'events-recent', search }, {
      privileged: true,
    } as Caller)) as object[];
    t.equal(stop && 'recovers' in stop, recovers, steps);
  }
});

t.test('a follower gets shared events once, catches up, and reports gaps', async (t) => {
  const { a, b, c, clock, sent, setOnline, contextOf } = startRelays(t);
  b.log({ kind: 'started' }, NOW - 1);
  const ending = new AbortController();
  const currentMask = async () => outputMask([{ label: 'key', text: 'AB-12' }]);
  const events = followEvents(contextOf(), { clock, signal: ending.signal, currentMask });
  const next = async (): Promise<string> => {
    const { value } = await events.next();
    return value ? `${value.nodes}: ${value.text}` : 'end';
  };
  t.match(await next(), 'old: events are delayed: the node is still starting');
  setOnline(c, false);
  t.equal(await next(), 'c: events are delayed: the node is offline');
  for (const node of [a, b]) node.log({ kind: 'lost', target: 'c' });
  t.match(await next(), /^[ab]: c is lost$/);
  c.log({ kind: 'member', target: 'a' });
  c.log(failedStart('c', 1, 'password=x \x1b[2Jrefused AB-12'));
  setOnline(c, true);
  t.same(
    [await next(), await next()],
    ['c: events resume', 'c: start of web on c FAILED after 5 ms: error (password=****** refused ******)'],
  );

  sent.length = 0;
  const values = Array.from({ length: 3000 }, (_, at) => String(at));
  for (const value of values) b.log({ kind: 'attribute', name: 'n', target: 'b', value });
  const received = [await next()];
  t.ok(JSON.stringify(sent).length < 150_000, 'a slow reader gets one piece at a time');
  while (received.length < values.length) received.push(await next());
  t.equal(received.join('\n'), values.map((value) => `b: n of b is ${value}`).join('\n'));

  writeFileSync(b.file, lineOf({ kind: 'stopping' }));
  t.match([await next(), await next()], ['b: events are missing', 'b: cluster services are stopping']);
  const waiting = next();
  ending.abort();
  t.equal(await waiting, 'end');
});
