import t from 'tap';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { documentClient } from '../../../lib/clients/cib/document.js';
import { impactOfEdits, withStatus } from '../../../lib/editing/impact.js';
import { predict } from '../../../lib/prediction/engine/predict.js';
import { meta, primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';
import { baselineOf } from '../prediction/baseline.js';

const NOW = Date.parse('2030-01-01T00:00:00Z');
const BAN = `<rsc_location id="ban" rsc="web"><rule id="r" score="-INFINITY">
<date_expression id="d" operation="gt" start="2030-01-01 00:00:05Z"/></rule></rsc_location>`;
const configuration = (inner: string, constraints = ''): Element =>
  parseXml(onlineCib({ resources: primitive('web', inner), constraints }));

t.test('an impact is reused only for the same inputs', async (t) => {
  const { root } = new SteppedCluster(t.testdir(), onlineCib({ resources: primitive('web') }));
  const client = documentClient(root, NOW);
  const base = withStatus(root, undefined);
  const stop = () => ({ base, cib: configuration(meta('web', { 'target-role': 'Stopped' })) });

  const edits = stop();
  const first = await impactOfEdits(edits, client, NOW);
  t.ok(first.interrupts);
  t.equal((await impactOfEdits({ ...edits, base: base.clone() }, client, NOW + 1000)).effects, first.effects);

  const stopped = withStatus(root, configuration('').child('status')).clone();
  for (const [name, changed, other] of [
    ['another status of the same version', {}, documentClient(stopped, NOW)],
    ['another base', { base: stop().cib }, client],
    ['another way to stop', { stops: 'all' }, client],
    ['a rename', { renames: [['old', 'web']] }, client],
  ] as const) {
    const own = stop();
    const { effects } = await impactOfEdits(own, client, NOW);
    t.not((await impactOfEdits({ ...own, ...changed }, other, NOW)).effects, effects, name);
  }

  const timed = { base, cib: configuration('', BAN) };
  t.same((await impactOfEdits(timed, client, NOW)).effects, []);
  t.match((await impactOfEdits(timed, client, NOW + 10_000)).effects, [{ what: 'Stop' }], 'a rule has begun');
});

t.test('a failure-timeout ends the reuse only when a failure expires', async (t) => {
  const monitor = '<operations><op id="m" name="monitor" interval="10s"/></operations>';
  const settings = (more = {}): string =>
    monitor + meta('web', { 'failure-timeout': '20s', 'migration-threshold': '1', ...more });
  const { root } = new SteppedCluster(t.testdir(), onlineCib({ resources: primitive('web', settings()) }));
  const isReused = async (cib: Element, laterMs: number): Promise<boolean> => {
    const edits = { base: withStatus(cib, undefined), cib: configuration(settings({ 'target-role': 'Stopped' })) };
    const impactAt = (at: number) => impactOfEdits(edits, documentClient(cib, NOW), at);
    const first = await impactAt(NOW);
    return (await impactAt(NOW + laterMs)).effects === first.effects;
  };
  t.ok(await isReused(root, 25_000), 'nothing has failed');
  const start = baselineOf(root);
  const [web] = primitivesOf(start.cluster);
  const crash = { kind: 'crash', primitive: web as Primitive, isPermanent: false } as const;
  const failed = predict(predict(start, [{ kind: 'time', now: NOW }]), [crash]).cib.clone();
  t.notOk(await isReused(failed, 25_000), 'the failure has expired');
});

t.test('edits that were staged without quorum are judged with the present quorum', async (t) => {
  const { root } = new SteppedCluster(t.testdir(), onlineCib({ resources: primitive('web') }));
  const cib = configuration(meta('web', { priority: '1' })).set('have-quorum', '0');
  t.same((await impactOfEdits({ base: root, cib }, documentClient(root, NOW), NOW)).effects, []);
});
