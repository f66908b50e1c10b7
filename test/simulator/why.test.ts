/** `why` on the simulator's daemons, with their journal and the times of their operations. */
import t, { type Test } from 'tap';
import { loadEngine } from '../../cib/xpath/select.js';
import type { Explanation } from '../../lib/services/explain/explanation.js';
import { briefText } from '../../lib/why/brief.js';
import { primitive } from '../harness/cib.js';
import type { Reality } from './agents.js';
import { EPOCH_MS } from './host.js';
import { Random } from './random.js';
import { runCrm } from './stack/crm.js';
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
