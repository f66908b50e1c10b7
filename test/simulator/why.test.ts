/** `why` on the simulator's daemons, with their journal and event logs. */
import t, { type Test } from 'tap';
import { SECRET_NAMES } from '../../cib/options/secrets.js';
import { loadEngine } from '../../cib/xpath/select.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import type { Explanation } from '../../lib/services/explain/explanation.js';
import { answerWhy } from '../../lib/why/answer.js';
import { briefText } from '../../lib/why/brief.js';
import { primitive } from '../harness/cib.js';
import type { Reality } from './agents.js';
import { EPOCH_MS } from './host.js';
import { Random } from './random.js';
import { Program, playUntil, runCrm } from './stack/crm.js';
import { PLAIN } from './stack/features.js';
import type { Machine } from './stack/machine.js';
import { Shop } from './stack/shop.js';

const MONITOR = '<operations><op id="app-monitor" name="monitor" interval="10s" timeout="20s"/></operations>';
const HOUR_MS = 3_600_000;

class Call extends Shop {
  isBroken = false;

  constructor(
    private readonly home: string,
    hasEventLogs: boolean,
  ) {
    super(new Random(1), { ...PLAIN, hasEventLogs });
    this.site.fault = (_, { resource, action }) => this.isBroken && resource === 'app' && action === 'start';
  }

  static async begin(t: Test, hasEventLogs = true): Promise<Call> {
    await loadEngine();
    const call = new Call(t.testdir(), hasEventLogs);
    await call.setUp(`<group id="shop">${primitive('ip')}${primitive('app', MONITOR)}</group>`, '');
    return call;
  }

  get now(): number {
    return EPOCH_MS + this.site.timeline.now;
  }

  get reality(): Reality {
    return this.site.reality;
  }

  get host(): string {
    return this.reality.places('app')[0] ?? '';
  }

  powerOff(node: string): void {
    this.site.powerOff(node);
  }

  async pause(milliseconds: number): Promise<void> {
    await this.site.timeline.play(milliseconds);
  }

  async crm(line: string, pauseMs = 30_000): Promise<void> {
    const { status } = await runCrm(this.site, this.site.dc as Machine, this.home, line, { force: true });
    if (status.code !== 0) throw new Error(`${line}: ${status.errors}`);
    await this.pause(pauseMs);
  }

  async why(): Promise<Explanation & { text: string }> {
    const { site, now } = this;
    const program = new Program(site, site.dc as Machine);
    const ask = async (): Promise<Explanation> => {
      const client = await program.cib();
      const context = { ...program.daemons, env: {}, cib: async () => client } as unknown as Parameters<
        typeof answerWhy
      >[0];
      const cluster = schedule(await queryCib(client), { now, explain: true });
      return (await answerWhy(context, cluster, { resources: ['shop'], secret: SECRET_NAMES }))[0] as Explanation;
    };
    const answer = ask().finally(() => {
      program.isDone = true;
    });
    await playUntil(site, [program], () => program.isDone);
    return { ...(await answer), text: briefText(await answer, now) };
  }
}

t.test('a parameter that breaks a start is named with its undo, and the error once', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure set app.params.state good');
  call.isBroken = true;
  const changedAt = call.now;
  await call.crm('configure set app.params.state typo');
  await call.crm('configure set ip.meta.priority 1');
  const { text, since, change, remedy } = await call.why();
  t.match(
    text,
    /^shop is down since \S+ \(\w+\): app is not running\.\nTrigger: .*\n.*\nCause: +start of app failed on n\w+, n\w+, n\w+: /,
  );
  t.equal(text.match(/failed on/g)?.length, 1);
  t.ok(Math.abs(Date.parse(since?.time ?? '') - changedAt) < 10_000, text);
  t.match(change, { isCause: true, edits: ['primitive app: state=typo (was good)'] });
  t.equal(remedy?.command, `crm cib undo ${change?.revision}`);
  call.isBroken = false;
  await call.crm(`cib undo ${change?.revision}`);
  t.equal(call.reality.places('app').length, 1);
});

t.test('a repair that has not worked is not blamed, since its undo would fail too', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure set app.params.state good');
  call.isBroken = true;
  await call.crm('configure set app.params.state typo');
  t.match((await call.why()).text, /^Fix: +crm cib undo/m);
  const { since, change } = await call.why();
  await call.crm('configure set app.params.state typo2');
  const later = await call.why();
  t.match(later, { since, change }, 'it is the same outage');
  t.match(later.text, /^Fix: +correct that error/m);
  call.isBroken = false;
  await call.crm('configure set app.params.state good');
  call.isBroken = true;
  await call.crm('configure set app.params.state typo');
  t.match((await call.why()).text, /^Fix: +crm cib undo/m, 'the same mistake after a repair');
});

t.test("the edits of a change have no secret, also not in an alert's address", async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure alert chat /bin/true to https://hooks.slack.com/services/T0/B0/hush-old');
  await call.crm('configure set app.params.state old');
  call.isBroken = true;
  await call.crm("configure filter 'sed s/=old/=new/\\;s/-old/-new/'");
  const text = (await call.why()).text;
  t.match(text, /^ +primitive app: state=new.*alert chat: value=/m);
  t.notMatch(text, 'hush');
});

t.test('a change that the service has survived is not blamed for its crash', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure set app.params.state good');
  call.isBroken = true;
  for (const node of call.reality.places('app')) call.reality.set(node, 'app', undefined);
  await call.pause(60_000);
  const { text, change } = await call.why();
  t.match(change, { isCause: false });
  t.match(text, 'correct that error, then run `crm resource cleanup app`');
  t.notMatch(text, 'undo');
});

t.test('a stop has its time and its commit, also after an hour', async (t) => {
  const call = await Call.begin(t);
  await call.crm('resource stop shop', HOUR_MS + 90_000);
  t.match(
    (await call.why()).text,
    /^shop is stopped since \S+ \(61m\)\.\nTrigger: \S+ commit \S+ by root.*^Fix: +crm resource start shop$/ms,
  );
});

t.test('a later change is no trigger', async (t) => {
  const call = await Call.begin(t);
  await call.crm('resource stop shop', 5000);
  const stop = (await call.why()).change;
  await call.crm('resource unmanage shop');
  await call.crm('resource start shop');
  t.match(await call.why(), { change: { revision: stop?.revision, isCause: true } });
});

for (const hasEventLogs of [true, false])
  t.test(
    `an outage begins with the loss of a node, not with the move to it; event logs: ${hasEventLogs}`,
    async (t) => {
      const call = await Call.begin(t, hasEventLogs);
      await call.crm('configure property fencing-enabled=false');
      await call.crm(`resource ban shop ${call.host}`);
      const [ban] = (await call.why()).nodes.filter(({ score = 0 }) => score < 0);
      const spare = ['node1', 'node2', 'node3'].find((node) => node !== call.host && node !== ban?.node);
      await call.crm(`resource ban shop ${spare}`);
      const { now: lostAt, host } = call;
      call.powerOff(host);
      await call.pause(60_000);
      const { since, trigger, authors = [], text } = await call.why();
      t.same(authors.map(({ id }) => id).sort(), [ban?.node, spare].map((node) => `cli-ban-shop-on-${node}`).sort());
      t.match(text, /^Set by: +cli-ban-shop-on-node\d in \S+ by root at /m);
      if (!hasEventLogs) return t.same({ since, trigger }, { since: undefined, trigger: undefined });
      t.match(trigger, { kind: 'node-lost', text: `${host} was lost` });
      const delay = Date.parse(since?.time ?? '') - lostAt;
      t.ok(since?.isExact && delay >= 0 && delay < 10_000, text);
    },
  );

t.test('without event logs, the CIB bounds the beginning, and no change is blamed', async (t) => {
  const call = await Call.begin(t, false);
  call.isBroken = true;
  await call.crm('configure set app.params.state typo');
  const { text } = await call.why();
  t.match(text, /^shop is down since \S+ or earlier .*^Changed: .*^Fix: +correct that error/ms);
  t.notMatch(text, 'Trigger');
});

t.test('a default that has stopped everything is named, with its undo', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure rsc_defaults target-role=Stopped');
  t.match((await call.why()).text, /is Stopped, by rsc_defaults\n.*^Fix: +crm cib undo/ms);
});
