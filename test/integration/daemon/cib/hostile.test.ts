import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { type Daemon, type Limits, Session } from '../../../../daemon/cib/session.js';
import { LIMITS } from '../../../../daemon/cib/settings.js';
import { Admission, admissionLimits } from '../../../../lib/ipc/admission.js';
import { encodeFrame, FRAME, FrameReader } from '../../../../lib/ipc/frame.js';
import { helloId } from '../../../../lib/ipc/handshake.js';
import { actingAs } from '../../../../lib/ipc/identity.js';
import { readError } from '../../../../lib/ipc/message.js';
import { readAccounts } from '../../../../lib/os/accounts.js';
import type { Credentials } from '../../../../lib/os/net/credentials.js';
import type { SocketConnection } from '../../../../lib/os/net/socket-listener.js';
import type { Clock } from '../../../../lib/os/time/clock.js';
import { begin, documentOf, freshDisk, type Life, randomFrom } from '../../../daemon/cib/simulation.js';
import { eventually } from '../../../harness/eventually.js';
import { scaled } from '../../../harness/scale.js';
import { FIRST_SEED } from '../../../simulator/seeds.js';

/** A client's end of a connection, with everything it was sent. */
class Wire implements SocketConnection {
  readonly sent: { kind: number; id: number; text: string }[] = [];
  backlog = 0;
  state: 'open' | 'ended' | 'destroyed' = 'open';
  paused = false;
  private data: (chunk: Buffer) => void = () => {};
  private closed: () => void = () => {};
  private readonly reader = new FrameReader(2 ** 31, (kind, id, body) =>
    this.sent.push({ kind, id, text: body.toString() }),
  );

  constructor(readonly credentials: Credentials) {}

  send(data: Buffer): void {
    this.reader.push(data);
  }
  end(): void {
    this.state = 'ended';
  }
  destroy(): void {
    this.state = 'destroyed';
    this.closed();
  }
  pause(): void {
    this.paused = true;
  }
  resume(): void {
    this.paused = false;
  }
  onData(listener: (chunk: Buffer) => void): void {
    this.data = listener;
  }
  onClose(listener: () => void): void {
    this.closed = listener;
  }
  receive(chunk: Buffer): void {
    this.data(chunk);
  }
  hello(user = 'root'): void {
    this.receive(encodeFrame(FRAME.hello, helloId(), JSON.stringify({ program: 'test', user })));
  }
}

const accounts = () =>
  readAccounts('root:x:0:0::/:/bin/sh\nann:x:1000:90::/:/bin/sh\nbob:x:1001:90::/:/bin/sh', 'haclient:x:90:');

/** As the server puts it together, with everything done at once. */
function daemonOf({ driver }: Life, limits: Limits = LIMITS): Daemon {
  return {
    limits,
    node: 'here',
    submit: (client, id, request) => driver.submit(client, id, request),
    subscribe: (client, interest) => driver.subscribe(client, interest),
    gone: (client) => driver.gone(client),
    history: (range) => driver.history(range),
    isUnrestricted: (user) => driver.isUnrestricted(user),
    take: (_, work) => work(),
    actingAs: (identity, claimed) => actingAs(identity, claimed, accounts),
  };
}

const still: Clock = { now: () => 0, monotonic: () => 0, after: () => () => {} };

function connect(daemon: Life, id: number, limits?: Limits, uid = 0): Wire {
  const wire = new Wire({ pid: id, uid, gid: 90 });
  const admission = new Admission({ limits: admissionLimits(1024), daemon: 0, accounts, clock: still, log: () => {} });
  const admitted = admission.enter(wire);
  if (!admitted) throw new Error('not let in');
  daemon.driver.attach(id, new Session(id, admitted, daemonOf(daemon, limits)));
  return wire;
}

const settle = async (daemon: Life): Promise<void> => {
  while (await daemon.scheduler.run());
};

const request = (id: number, text: string): Buffer => encodeFrame(FRAME.request, id, text);

t.test('garbage closes its own connection and no other', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const random = randomFrom(2);
  const good = connect(daemon, 1);
  good.hello();
  for (let i = 0; i < 300; i++) {
    const bad = connect(daemon, 100 + i);
    if (random() < 0.5) bad.hello();
    bad.receive(Buffer.from(Array.from({ length: 1 + Math.floor(random() * 60) }, () => Math.floor(random() * 256))));
  }
  const oversize = connect(daemon, 99, { ...LIMITS, messageBytes: 100 });
  oversize.hello();
  oversize.receive(request(1, 'x'.repeat(200)));
  t.equal(oversize.state, 'ended');
  t.match(oversize.sent.at(-1), { kind: FRAME.failed, id: 0 });
  for (const early of [FRAME.request, FRAME.history, 77]) {
    const rude = connect(daemon, 50 + early);
    rude.receive(encodeFrame(early as typeof FRAME.request, 1, '{"operation":"query"}\n'));
    t.equal(rude.state, 'ended', `message ${early} before hello`);
  }
  const other = connect(daemon, 40);
  other.receive(encodeFrame(FRAME.hello, helloId({ min: 99, max: 99 }), '{}'));
  t.equal(other.state, 'ended', 'another protocol');
  good.receive(request(1, '{"operation":"query"}\n'));
  await settle(daemon);
  t.match(good.sent.at(-1), { kind: FRAME.done, id: 1 });
  daemon.scheduler.stop();
});

t.test('an invalid request gets an error with its location, and the connection stays open', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const wire = connect(daemon, 1);
  wire.hello();
  wire.receive(request(1, '{"operation":"create","section":"nodes"}\n<node\n id="1"'));
  wire.receive(request(2, '{"operation":"create"}\n<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>'));
  wire.receive(request(3, 'nonsense'));
  const deep = `${'<a>'.repeat(300)}${'</a>'.repeat(300)}`;
  wire.receive(request(4, `{"operation":"create","section":"nodes"}\n${deep}`));
  wire.receive(request(5, '{"operation":"ping"}\n'));
  await settle(daemon);
  const errors = wire.sent.filter(({ kind }) => kind === FRAME.failed).map(({ text }) => readError(text));
  t.match(
    errors.map(({ code, place }) => [code, place.line]),
    [
      ['bad_xml', 2],
      ['bad_xml', 1],
      ['EPROTO', undefined],
      ['bad_xml', 1],
    ],
  );
  t.match(wire.sent.at(-1), { kind: FRAME.done, id: 5 });
  daemon.scheduler.stop();
});

t.test('a client that does not read is evicted without blocking others', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const slow = connect(daemon, 1);
  const quick = connect(daemon, 2);
  for (const wire of [slow, quick]) {
    wire.hello();
    wire.receive(encodeFrame(FRAME.subscribe, 1, ''));
  }
  slow.backlog = LIMITS.backlogBytes + 1;
  quick.receive(request(2, '{"operation":"create","section":"nodes"}\n<node id="1" uname="n"/>'));
  await settle(daemon);
  t.equal(slow.state, 'destroyed');
  t.match(
    quick.sent.slice(-2).map(({ kind }) => kind),
    [FRAME.event, FRAME.done],
  );
  daemon.scheduler.stop();
});

t.test('reading pauses while a client has too many outstanding requests', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const wire = connect(daemon, 1, { ...LIMITS, outstanding: 10 });
  wire.hello();
  wire.receive(Buffer.concat(Array.from({ length: 20 }, (_, i) => request(i + 1, '{"operation":"bump"}\n'))));
  t.ok(wire.paused);
  await settle(daemon);
  t.notOk(wire.paused);
  t.equal(wire.sent.filter(({ kind }) => kind === FRAME.done).length, 20);
  daemon.scheduler.stop();
});

t.test('users under ACLs get neither notifications nor history', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const root = connect(daemon, 1);
  const ann = connect(daemon, 2);
  root.hello();
  ann.hello('ann');
  ann.receive(encodeFrame(FRAME.subscribe, 1, ''));
  t.match(ann.sent.at(-1), { kind: FRAME.done, id: 1 }, 'without ACLs there is nothing to hide');
  const option =
    '<cluster_property_set id="s"><nvpair id="s-a" name="enable-acl" value="true"/></cluster_property_set>';
  root.receive(request(1, `{"operation":"create","section":"crm_config"}\n${option}`));
  await settle(daemon);
  t.match(root.sent.at(-1), { kind: FRAME.done, id: 1 });
  ann.receive(encodeFrame(FRAME.subscribe, 2, ''));
  ann.receive(encodeFrame(FRAME.history, 3, '{}'));
  await settle(daemon);
  t.same(
    ann.sent.slice(2).map(({ kind, id, text }) => [kind, id, readError(text).code]),
    [2, 3].map((id) => [FRAME.failed, id, 'EACCES']),
    'nor was there an event',
  );
  daemon.scheduler.stop();
});

const SEEDS = [
  '<nvpair id="a" name="b" value="c"/>',
  '<primitive id="p" class="ocf" provider="x" type="y"><meta_attributes id="m"><nvpair id="n" name="n" value="&lt;"/></meta_attributes></primitive>',
  '<cib epoch="5"><configuration><nodes><node id="1" uname="n"/></nodes></configuration><status/></cib>',
  '<diff format="2"><version><source admin_epoch="0" epoch="1" num_updates="0"/><target admin_epoch="0" epoch="2" num_updates="0"/></version><change operation="create" path="/cib/configuration/nodes" position="0"><node id="1"/></change></diff>',
];
const HEADERS = [
  ...['create', 'modify', 'replace', 'delete', 'sync', 'patch', 'erase', 'upgrade'].flatMap((operation) => [
    { operation },
    { operation, section: 'nodes' },
    { operation, section: 'status', options: { canCreate: true, scoreUpdate: true } },
    { operation, xpath: "//node[@id='1']", options: { multiple: true } },
  ]),
];

/** Remove, repeat, swap or replace pieces of a text. */
function mutate(text: string, random: () => number): string {
  let mutated = text;
  for (let count = 1 + Math.floor(random() * 4); count > 0; count--) {
    const from = Math.floor(random() * mutated.length);
    const to = from + Math.floor(random() * 12);
    const piece = mutated.slice(from, to);
    const junk = ['<', '>', '"', '&', '&#0;', ']]>', '<!--', '\u0000', '\ud800', 'é', "'", '/', ' x="1"', '', '<?p?>'];
    const put = [piece + piece, '', junk[Math.floor(random() * junk.length)] as string][Math.floor(random() * 3)];
    mutated = mutated.slice(0, from) + put + mutated.slice(to);
  }
  return mutated;
}

/** MUTATIONS=n tries more. */
t.test('mutated input neither crashes nor hangs', async (t) => {
  const count = Number(process.env['MUTATIONS'] ?? scaled(3000));
  const disk = freshDisk();
  const daemon = await begin(disk, randomFrom(1), { checkpointBytes: 1e9, checkpointDelay: 1e9 });
  const random = randomFrom(FIRST_SEED);
  const wire = connect(daemon, 1);
  wire.hello();
  for (let i = 1; i <= count; i++) {
    const header = JSON.stringify(HEADERS[Math.floor(random() * HEADERS.length)]);
    const text = mutate(SEEDS[Math.floor(random() * SEEDS.length)] as string, random);
    wire.receive(request(i, `${random() < 0.05 ? mutate(header, random) : header}\n${text}`));
    if (i % 50 === 0) await settle(daemon);
  }
  const answered = () => wire.sent.filter(({ kind }) => kind === FRAME.done || kind === FRAME.failed);
  // The scheduler does not know of a request that waits for a module to load.
  await eventually('each is answered', () => settle(daemon).then(() => answered().length >= count));
  const answers = answered();
  t.equal(new Set(answers.map(({ id }) => id)).size, count, 'each was answered');
  const done = answers.filter(({ kind }) => kind === FRAME.done).length;
  t.ok(done > count / 50 && done < count, `${done} were accepted`);
  t.notMatch(daemon.logged.join('\n'), /internal error/);
  const document = await documentOf(daemon);
  daemon.scheduler.stop();
  const again = await begin(
    disk.cut(() => 0),
    randomFrom(1),
  );
  t.equal(await documentOf(again), document, 'the journal leads to the same document');
  t.same(
    again.logged.filter((line) => line.startsWith('error')),
    [],
  );
  again.scheduler.stop();
});

t.test('the CIB size limit applies to users but not to root', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1), { checkpointBytes: 1e9, checkpointDelay: 1e9 });
  const ann = connect(daemon, 1, LIMITS, 1000);
  const root = connect(daemon, 2);
  ann.hello();
  root.hello();
  const ask = async (wire: Wire, id: number, text: string) => {
    wire.receive(request(id, text));
    await settle(daemon);
    return wire.sent.filter((frame) => frame.id === id).at(-1);
  };
  const large = 'x'.repeat(15 * 1024 * 1024);
  const codes: (string | undefined)[] = [];
  for (let i = 1; i <= 5; i++) {
    const answer = await ask(ann, i, `{"operation":"create","section":"status"}\n<a${i} b="${large}"/>`);
    codes.push(answer?.kind === FRAME.failed ? readError(answer.text).code : undefined);
  }
  t.same(codes, [undefined, undefined, undefined, undefined, 'EFBIG']);
  t.equal((await ask(root, 1, '{"operation":"create","section":"status"}\n<b/>'))?.kind, FRAME.done);
  daemon.scheduler.stop();
});

const ofStatus = (operation: string, xml: string): string => `{"operation":"${operation}","section":"status"}\n${xml}`;
const patching = (change: string): string => `{"operation":"patch"}\n<diff format="2">${change}</diff>`;
const nested = (levels: number, inside = ''): string => `${'<n>'.repeat(levels)}${inside}${'</n>'.repeat(levels)}`;

/** Requests that are XML, and would leave a document or a journal that is none, or says something else. */
const POISONS: Readonly<Record<string, readonly string[]>> = {
  'XML 1.1': [ofStatus('create', '<?xml version="1.1"?><a b="&#1;"/>')],
  'as deep as a message may be': [ofStatus('create', nested(255))],
  'deeper and deeper': [
    ofStatus('create', '<a id="0"/>'),
    ...[0, 1, 2].map((i) => ofStatus('modify', `<a id="${i}">${nested(100, `<a id="${i + 1}"/>`)}</a>`)),
  ],
  'an id that ends a path': [ofStatus('create', `<a id="x']/y"/>`), ofStatus('modify', `<a id="x']/y" b="1"/>`)],
  'an element like a comment': [
    ofStatus('create', '<a><!--x--><comment/></a>'),
    ofStatus('modify', '<comment b="1"/>'),
  ],
  text: [
    patching('<change operation="create" path="/cib/status" position="0"><a>text<b/></a></change>'),
    patching('<change operation="create" path="/cib/status/a" position="1"><c/></change>'),
  ],
  CDATA: [ofStatus('create', '<status><![CDATA[x]]></status>')],
};

for (const [name, texts] of Object.entries(POISONS)) {
  t.test(`stored data stays parsable: ${name}`, async (t) => {
    const disk = freshDisk();
    const daemon = await begin(disk, randomFrom(1), { checkpointBytes: 1e9, checkpointDelay: 1e9 });
    const wire = connect(daemon, 1);
    wire.hello();
    for (const [i, text] of [...texts, ofStatus('create', '<later/>')].entries()) wire.receive(request(i + 1, text));
    await settle(daemon);
    const document = await documentOf(daemon);
    t.ok(parseXml(document).child('status')?.child('later'));
    daemon.scheduler.stop();
    const again = await begin(
      disk.cut(() => 0),
      randomFrom(1),
    );
    t.equal(await documentOf(again), document);
    again.scheduler.stop();
  });
}

t.test("a user's messages have a tag limit, and cannot pose as a daemon's", async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const ann = connect(daemon, 1, { ...LIMITS, userMessageTags: 10 }, 1000);
  ann.receive(encodeFrame(FRAME.hello, helloId(), '{"program":"pacemaker-pacemaker-attrd"}'));
  ann.receive(request(1, ofStatus('create', nested(10))));
  t.match(ann.sent.at(-1)?.text, 'E2BIG');
  ann.receive(request(2, '{"operation":"create","section":"nodes"}\n<node id="1" uname="n"/>'));
  await settle(daemon);
  t.match(await documentOf(daemon), 'update-client="attrd"');
  daemon.scheduler.stop();
});

t.test('a new comment invalidates the cached text of its parent', async (t) => {
  const daemon = await begin(freshDisk(), randomFrom(1));
  const wire = connect(daemon, 1);
  wire.hello();
  const after = async (text: string): Promise<string> => {
    wire.receive(request(1, text));
    await settle(daemon);
    return documentOf(daemon);
  };
  await after(ofStatus('create', `<status><a/><large b="${'x'.repeat(5000)}"/></status>`));
  t.match(await after(ofStatus('modify', '<a><!--noted--></a>')), 'noted');
  t.notMatch(await after(ofStatus('replace', '<a/>')), 'noted');
  daemon.scheduler.stop();
});

t.test('a deleted status section is not duplicated after a crash', async (t) => {
  const disk = freshDisk();
  const daemon = await begin(disk, randomFrom(1), { checkpointBytes: 5000, checkpointDelay: 1e9 });
  const wire = connect(daemon, 1);
  wire.hello();
  for (const text of [
    patching('<change operation="delete" path="/cib/status"/>'),
    `{"operation":"create","section":"nodes"}\n<node id="1" uname="${'n'.repeat(5000)}"/>`,
    ofStatus('modify', '<status><a/></status>'),
  ]) {
    wire.receive(request(1, text));
    await settle(daemon);
  }
  const document = await documentOf(daemon);
  daemon.scheduler.stop();
  const again = await begin(
    disk.cut(() => 0),
    randomFrom(1),
  );
  t.equal(await documentOf(again), document);
  again.scheduler.stop();
});
