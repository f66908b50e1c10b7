/** The history commands on a node that has missed changes, or has lost its own in a merge. */
import t from 'tap';
import type { Request } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { LiveClient, Reply } from '../../../lib/clients/cib/client.js';
import { historyOf } from '../../../web/queries/history.js';
import { Disk } from '../../daemon/cib/disk.js';
import { cibWith, pairs } from '../../harness/cib.js';
import { bench } from '../../shell/harness.js';
import { editWithTool, WINNING_EDITS } from '../../simulator/cib-files.js';
import { Host } from '../../simulator/host.js';
import { FakeMembership } from '../../simulator/membership.js';
import { Random } from '../../simulator/random.js';
import { type SimulatedCib, startCib } from '../../simulator/replicated-cib.js';
import { Timeline } from '../../simulator/timeline.js';

const IDS = [1, 2, 3];
const SETTLE_MS = 8000;
const START = cibWith({ crm_config: pairs('cluster_property_set', 'o', { 'stonith-enabled': 'false' }) })
  .replace(/validate-with="[^"]*"/, 'validate-with="none"')
  .replace('<cib ', '<cib have-quorum="1" ');

class Cluster {
  private readonly timeline = new Timeline();
  private readonly clock = new Host(this.timeline).clock;
  private readonly random = new Random(1);
  private readonly nodes = IDS.map((id) => ({ id, name: `node${id}` }));
  readonly membership = new FakeMembership(this.timeline, this.random, this.nodes);
  readonly disks = new Map(IDS.map((id) => [id, new Disk()]));
  private readonly running = new Map<number, { host: Host; cib: SimulatedCib }>();
  private pid = 0;

  private constructor(private readonly directory: string) {}

  /** Its revision 0.2.0 creates the resource `first`. */
  static async start(directory: string): Promise<Cluster> {
    const cluster = new Cluster(directory);
    for (const disk of cluster.disks.values()) disk.put('/var/lib/pacemaker/cib/cib.xml', START);
    for (const id of IDS) await cluster.start(id);
    await cluster.add(1, 'first');
    return cluster;
  }

  /** @returns a time at which nothing has happened */
  async pause(): Promise<string> {
    await this.timeline.play(SETTLE_MS);
    return `"${new Date(this.clock.now() - 2000).toISOString().slice(0, 19).replace('T', ' ')} UTC"`;
  }

  async start(id: number): Promise<void> {
    const host = new Host(this.timeline);
    const pid = ++this.pid;
    this.membership.start(id, host);
    const connection = this.membership.connect(id, pid);
    const starting = startCib(host, this.random, this.disks.get(id)!, `boot-${pid}`, connection, pid, () => {});
    await this.pause();
    this.running.set(id, { host, cib: await starting });
  }

  async stop(id: number): Promise<void> {
    await this.pause();
    this.running.get(id)!.host.crash();
    this.membership.stop(id);
    await this.pause();
  }

  private async resolve<T>(promise: Promise<T>): Promise<T> {
    await this.timeline.play(500);
    return promise;
  }

  client(id: number): LiveClient {
    const { cib } = this.running.get(id)!;
    const origin = { user: 'root', client: 'crm', node: `node${id}` };
    const call = async (request: Request): Promise<Reply> => {
      const asking = cib.ask({ ...request, origin });
      const answer = await (['query', 'trial'].includes(request.operation) ? asking : this.resolve(asking));
      if (answer instanceof Error) throw answer;
      return { version: answer.version, output: answer.text ? parseXml(answer.text) : undefined };
    };
    const history: LiveClient['history'] = (range) => this.resolve(cib.driver.history(range));
    return { backend: 'live', location: 'memory', call, history, async close() {} } as LiveClient;
  }

  async add(id: number, name: string): Promise<string> {
    const input = parseXml(`<primitive id="${name}" class="lsb" type="x"/>`);
    await this.client(id).call({ operation: 'create', section: 'resources', input, options: { withoutQuorum: true } });
    return this.pause();
  }

  async writeStatus(...ids: number[]): Promise<void> {
    for (const id of ids)
      await this.client(id).call({
        operation: 'create',
        section: 'status',
        input: parseXml(`<node_state id="${id}"/>`),
      });
  }

  async crm(id: number, line: string): Promise<string> {
    const { run, output, session } = bench(this.directory, { env: { CIB_file: '' } });
    Object.assign(session, { openCib: async () => this.client(id), now: () => new Date(this.clock.now()) });
    return `${(await run(line)) ? 'ok' : 'failed'}: ${output()}`;
  }
}

t.test('a node that was down', async (t) => {
  const cluster = await Cluster.start(t.testdir());
  await cluster.stop(3);
  await cluster.start(3);
  const before = await cluster.pause();
  await cluster.writeStatus(1, 2);
  await cluster.stop(2);
  const during = await cluster.add(1, 'mail');
  await cluster.add(1, 'web');
  await cluster.start(2);
  const after = await cluster.pause();
  for (const command of ['restore', 'diff', 'show'])
    t.match(await cluster.crm(2, `cib ${command} ${during}`), /^failed.*lacks the changes.*on node1/s, command);
  t.match(await cluster.crm(1, `cib show ${during}`), /^ok.*mail/s);
  t.match(await cluster.crm(2, `cib show ${before}`), /^ok(?!.*mail).*first/s);
  t.match(await cluster.crm(2, `cib show ${after}`), /^ok.*web/s);
  for (const line of ['cib log', 'cib log 1', 'cib show 0.3.0', 'configure blame mail'])
    t.match(await cluster.crm(2, line), /lacks the changes between 0\.2\.\d+ and 0\.4\.0.*on node1/, line);
  t.notMatch(await cluster.crm(3, 'cib log'), 'lacks', 'a restart alone leaves no gap');
  t.match(await cluster.crm(2, 'cib undo 0.4.0'), /^failed.*reverts all 2 changes/s);
  t.match((await historyOf(cluster.client(2)))[0]?.gap, 'lacks the changes');
});

t.test('a node that was cut off, and forced a change', async (t) => {
  const cluster = await Cluster.start(t.testdir());
  cluster.membership.partition([3], [1, 2]);
  await cluster.pause();
  const early = await cluster.add(1, 'mail');
  await cluster.writeStatus(3);
  const late = await cluster.add(3, 'forced');
  await cluster.add(3, 'forced2');
  cluster.membership.heal();
  const merged = await cluster.pause();
  const latest = await cluster.add(1, 'web');
  await cluster.add(1, 'last');
  for (const time of [early, late]) t.match(await cluster.crm(3, `cib show ${time}`), /^failed.*on node1/s);
  for (const when of [merged, latest, '0.3.0', '0.4.0'])
    t.match(await cluster.crm(3, `cib show ${when}`), /^ok(?!.*forced).*mail/s, when);
});

t.test('a node that was cut off, and has missed nothing', async (t) => {
  const cluster = await Cluster.start(t.testdir());
  const before = await cluster.pause();
  cluster.membership.partition([3], [1, 2]);
  await cluster.pause();
  const during = await cluster.add(3, 'forced');
  cluster.membership.heal();
  await cluster.pause();
  t.match(await cluster.crm(3, `cib show ${before}`), /^ok(?!.*forced).*first/s);
  t.match(await cluster.crm(3, `cib show ${during}`), /^failed.*were dropped/s);
  t.match(await cluster.crm(3, 'cib log 2'), /between 0\.2\.\d+ and 0\.2\./);
});

t.test('the running nodes have no gap when a file wins', async (t) => {
  const cluster = await Cluster.start(t.testdir());
  await cluster.stop(3);
  const before = await cluster.add(1, 'mail');
  cluster.disks.set(3, await WINNING_EDITS['a higher admin_epoch']!(cluster.disks.get(3)!, '', 'file'));
  await cluster.start(3);
  for (const when of [before, '0.3.0']) t.match(await cluster.crm(1, `cib show ${when}`), /^ok(?!.*WARN).*mail/s);
});

t.test("a dropped configuration with the number of a cluster's revision", async (t) => {
  const cluster = await Cluster.start(t.testdir());
  await cluster.stop(3);
  cluster.disks.set(3, await editWithTool(cluster.disks.get(3)!, 'edited'));
  for (const name of ['mail', 'web']) await cluster.add(1, name);
  await cluster.start(3);
  for (const id of [1, 3]) t.match(await cluster.crm(id, 'cib restore 0.3.0'), /^failed.*ambiguous.*0\.3\.0@node3/s);
  t.match(await cluster.crm(1, 'cib restore 0.3.0@node3'), /^failed.*stored on node3/s);
  t.match(await cluster.crm(1, 'cib restore 0.3.0@node2'), /^failed.*No dropped configuration/s);
  t.match(await cluster.crm(3, 'cib show 0.3.0@node3'), /^ok.*edited/s);
  t.match(await cluster.crm(1, 'cib restore 0.3 force'), /^ok(?!.*mail).*- primitive web/s);
  t.match(await cluster.crm(1, 'cib dismiss 0.3.0@node3'), /^ok.*1 dropped/s);
});
