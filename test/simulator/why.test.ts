/** `why` on the simulator's daemons, with their journal and the times of their operations. */
import t, { type Test } from 'tap';
import { SECRET_NAMES } from '../../cib/options/secrets.js';
import { loadEngine } from '../../cib/xpath/select.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { ControllerClient } from '../../lib/clients/controller/controller.js';
import { type FailureSearch, selectFailures } from '../../lib/os/logging/event-search.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import type { Explanation } from '../../lib/services/explain/explanation.js';
import { answerWhy } from '../../lib/why/answer.js';
import { briefText } from '../../lib/why/brief.js';
import { primitive } from '../harness/cib.js';
import type { Reality } from './agents.js';
import { EPOCH_MS } from './host.js';
import { Random } from './random.js';
import { Program, playUntil, runCrm } from './stack/crm.js';
import type { Machine } from './stack/machine.js';
import { Shop } from './stack/shop.js';

const MONITOR = '<operations><op id="app-monitor" name="monitor" interval="10s" timeout="20s"/></operations>';
const HOUR_MS = 3_600_000;

class Call extends Shop {
  isBroken = false;

  constructor(private readonly home: string) {
    super(new Random(1));
    this.site.fault = (_, { resource, action }) => this.isBroken && resource === 'app' && action === 'start';
  }

  static async begin(t: Test): Promise<Call> {
    await loadEngine();
    const call = new Call(t.testdir());
    await call.setUp(`<group id="shop">${primitive('ip')}${primitive('app', MONITOR)}</group>`, '');
    return call;
  }

  get now(): number {
    return EPOCH_MS + this.site.timeline.now;
  }

  get reality(): Reality {
    return this.site.reality;
  }

  async pause(milliseconds: number): Promise<void> {
    await this.site.timeline.play(milliseconds);
  }

  async crm(line: string, pauseMs = 60_000): Promise<void> {
    const { status } = await runCrm(this.site, this.site.dc as Machine, this.home, line, { force: true });
    if (status.code !== 0) throw new Error(`${line}: ${status.errors}`);
    await this.pause(pauseMs);
  }

  async why(): Promise<Explanation & { text: string }> {
    const { result } = await runCrm(this.site, this.site.dc as Machine, this.home, 'resource why shop', {});
    return { ...result, text: briefText(result, this.now) };
  }

  /** The simulated controllers write no event log, so this serves the site's events. */
  async whyWithLog(): Promise<string> {
    const { site, now } = this;
    const events = async ({ node, search }: { node?: string; search?: FailureSearch }) => {
      const logged = site.events.filter((event) => event.node === (node ?? event.node));
      return search ? selectFailures(logged, search) : { revision: 0, sources: [] };
    };
    const controller = async () => ({ events, close() {} }) as unknown as ControllerClient;
    const program = new Program(site, site.dc as Machine);
    const ask = async (): Promise<Explanation> => {
      const client = await program.cib();
      const context = { env: {}, cib: async () => client, controller } as unknown as Parameters<typeof answerWhy>[0];
      const cluster = schedule(await queryCib(client), { now, explain: true });
      return answerWhy(context, cluster, { resource: 'shop', secret: SECRET_NAMES });
    };
    const answer = ask().finally(() => {
      program.isDone = true;
    });
    await playUntil(site, [program], () => program.isDone);
    return briefText(await answer, now);
  }
}

t.test('a parameter that breaks a start is named with its undo, and the error once', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure set app.params.state good', HOUR_MS / 6);
  call.isBroken = true;
  const changedAt = call.now;
  await call.crm('configure set app.params.state typo');
  await call.crm('configure set ip.meta.priority 1');
  const { text, since, change, remedy } = await call.why();
  t.match(
    text,
    /^shop is down since \S+ \(\w+\): app is not running\.\nCause: +start of app failed on n\w+, n\w+, n\w+: /,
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
  await call.crm('configure set app.params.state good', HOUR_MS / 6);
  call.isBroken = true;
  await call.crm('configure set app.params.state typo', HOUR_MS / 6);
  t.match(await call.whyWithLog(), /^Fix: +crm cib undo/m);
  await call.crm('configure set app.params.state typo2');
  const text = await call.whyWithLog();
  t.match(text, /^shop is down since \S+ or earlier.*^Changed: .*^Fix: +correct that error/ms);
  call.isBroken = false;
  await call.crm('configure set app.params.state good', HOUR_MS / 6);
  call.isBroken = true;
  await call.crm('configure set app.params.state typo');
  t.match(await call.whyWithLog(), /^Fix: +crm cib undo/m, 'the same mistake after a repair');
});

t.test("the edits of a change have no secret, also not in an alert's address", async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure alert chat /bin/true to https://hooks.slack.com/services/T0/B0/hush-old');
  await call.crm('configure set app.params.state old', HOUR_MS / 6);
  call.isBroken = true;
  await call.crm("configure filter 'sed s/=old/=new/\\;s/-old/-new/'");
  const text = await call.whyWithLog();
  t.match(text, /^ +primitive app: state=new.*alert chat: value=/m);
  t.notMatch(text, 'hush');
});

t.test('a change that the service has survived is not blamed for its crash', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure set app.params.state good', HOUR_MS / 6);
  call.isBroken = true;
  for (const node of call.reality.places('app')) call.reality.set(node, 'app', undefined);
  await call.pause(60_000);
  const { text, change } = await call.why();
  t.match(change, { isCause: false });
  t.match(text, 'correct that error, then run `crm resource cleanup app`');
  t.notMatch(text, 'undo');
});

t.test('a stop has its time and its change, and a start ends it', async (t) => {
  const call = await Call.begin(t);
  await call.pause(HOUR_MS / 6);
  await call.crm('resource stop shop', HOUR_MS / 6);
  t.match(
    (await call.why()).text,
    /^shop is stopped since \S+ \((9|10)m\)\.\n.*^After: .*just before.*^Fix: +crm resource start shop$/ms,
  );
});

t.test('a default that has stopped everything is named, with its undo', async (t) => {
  const call = await Call.begin(t);
  await call.crm('configure rsc_defaults target-role=Stopped');
  t.match((await call.why()).text, /is Stopped, by rsc_defaults\n.*^Fix: +crm cib undo/ms);
});
