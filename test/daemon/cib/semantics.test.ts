/** Replicas perform a change alike, with the meaning that the oldest of them gives it. */
import t from 'tap';
import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import { Host } from '../../simulator/host.js';
import { FakeMembership } from '../../simulator/membership.js';
import { Random } from '../../simulator/random.js';
import { type Answer, type SimulatedCib, startCib } from '../../simulator/replicated-cib.js';
import { FIRST_SEED } from '../../simulator/seeds.js';
import { speakProtocol1 } from '../../simulator/stack/old-build.js';
import { Timeline } from '../../simulator/timeline.js';
import { freshDisk } from './simulation.js';

await loadEngine();

const IDS = [1, 2, 3];
const START_MS = 8000;
const REQUEST_MS = 1000;

const AGENT = 'class="systemd" type="t"';
const CONFIGURATION = `<configuration>
  <crm_config><cluster_property_set id="o"><nvpair id="e" name="enable-acl" value="true"/></cluster_property_set></crm_config>
  <nodes/><constraints/>
  <resources><primitive id="a" ${AGENT}/><primitive id="b" ${AGENT}/><primitive id="c" ${AGENT} description="d"/></resources>
  <acls><acl_role id="r"><acl_permission id="w" kind="write" xpath="/cib"/>
    <acl_permission id="d" kind="deny" xpath="//primitive[not (@id='a')]"/></acl_role>
  <acl_target id="ann"><role id="r"/></acl_target></acls></configuration>`;

const ANN = { user: 'ann', client: 'test' };
const CHANGED = parseXml(`<primitive id="a" ${AGENT} description="changed"/>`);
const DELETION: Request = { operation: 'delete', xpath: '//primitive[boolean (@description)]' };

/** Each leaves these primitives, where `*` marks a changed one. Release 0.4.0 gives the `legacy` results. */
const CASES: readonly { readonly request: Request; readonly legacy: string; readonly current: string }[] = [
  { request: { operation: 'replace', xpath: "//primitive[@id='a']", input: CHANGED }, legacy: 'bca*', current: 'a*bc' },
  { request: DELETION, legacy: 'abc', current: 'ab' },
  { request: { operation: 'transaction', requests: [DELETION] }, legacy: 'abc', current: 'ab' },
  { request: { operation: 'delete', xpath: '//primitive[@n + 1 = 1]' }, legacy: 'bc', current: 'abc' },
  { request: { operation: 'delete', xpath: "//primitive[@id='b']", origin: ANN }, legacy: 'ac', current: 'abc' },
  { request: { operation: 'delete', xpath: '//primitive[true ()]', origin: ANN }, legacy: 'abc', current: 'bc' },
];

class Cluster {
  readonly errors: string[] = [];
  private readonly timeline = new Timeline();
  private readonly random = new Random(FIRST_SEED);
  private readonly nodes = IDS.map((id) => ({ id, name: `node${id}` }));
  private readonly membership = new FakeMembership(this.timeline, this.random, this.nodes);
  private readonly disks = new Map(IDS.map((id) => [id, freshDisk()]));
  private readonly running = new Map<number, { readonly cib: SimulatedCib; stop(): void }>();
  private pid = 0;

  constructor() {
    for (const id of IDS) this.membership.start(id, new Host(this.timeline));
  }

  async restart(id: number, build: 'old' | 'new'): Promise<void> {
    this.running.get(id)?.stop();
    const host = new Host(this.timeline);
    const pid = ++this.pid;
    const connection = this.membership.connect(id, pid, host);
    const membership = build === 'old' ? speakProtocol1(connection) : connection;
    const log = (text: string): void => void (text.startsWith('error') && this.errors.push(text));
    const cib = await this.finish(
      START_MS,
      startCib(host, this.random, this.disks.get(id)!, 'boot', membership, pid, log),
    );
    const stop = (): void => {
      connection.close();
      host.crash();
    };
    this.running.set(id, { cib, stop });
  }

  private async finish<T>(ms: number, work: Promise<T>): Promise<T> {
    await this.timeline.play(ms);
    return work;
  }

  ask(id: number, request: Request): Promise<Answer> {
    return this.finish(REQUEST_MS, this.running.get(id)!.cib.ask(request));
  }

  /** The primitives on each node after a request that this node accepts. */
  async outcome(id: number, request: Request): Promise<string[]> {
    const reset = await this.ask(id, { operation: 'replace', input: parseXml(CONFIGURATION) });
    if (reset instanceof CibError) throw reset;
    await this.ask(id, request);
    const texts: string[] = [];
    for (const node of IDS) {
      const answer = await this.ask(node, { operation: 'query', section: 'resources' });
      if (answer instanceof CibError) throw answer;
      const primitives = parseXml(answer.text).elements();
      texts.push(primitives.map((each) => `${each.id}${each.get('description') === 'changed' ? '*' : ''}`).join(''));
    }
    return texts;
  }
}

t.test('the meaning changes when the last node has upgraded, and when one goes back', async (t) => {
  const cluster = new Cluster();
  const expect = async (semantics: 'legacy' | 'current'): Promise<void> => {
    for (const each of CASES)
      for (const id of [1, 3])
        t.same(await cluster.outcome(id, each.request), Array(3).fill(each[semantics]), `${semantics} from ${id}`);
  };
  for (const id of IDS) await cluster.restart(id, id === 3 ? 'old' : 'new');
  await expect('legacy');
  await cluster.restart(3, 'new');
  await expect('current');
  await cluster.restart(1, 'old');
  await expect('legacy');
  t.same(cluster.errors, []);
});
