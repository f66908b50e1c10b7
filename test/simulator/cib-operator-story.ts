/**
 * An operator edits, restores or wipes the CIB directory of one or most nodes while they are stopped. The oracle knows
 * only what the operator did and what clients were told. It reads no term, lineage or epoch of the daemons.
 */
import assert from 'node:assert/strict';
import type { Request } from '../../cib/operations/request.js';
import { parseXml } from '../../cib/xml/parse.js';
import { Disk } from '../daemon/cib/disk.js';
import {
  cibFileOf,
  copyOf,
  editByHand,
  editWithTool,
  hasJournal,
  restoreFile,
  WINNING_EDITS,
  without,
} from './cib-files.js';
import { LastTogether } from './cib-last-together.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { type Answer, type SimulatedCib, startCib } from './replicated-cib.js';
import { Timeline } from './timeline.js';

const IDS = [1, 2, 3];
const EPISODES = 3;
const TICKET = 'the-ticket';
/** Long enough for a round, a checkpoint and the notices. */
const SETTLE_MS = 8000;

const ACTIONS = [
  'nothing',
  'edit with a tool',
  'edit by hand',
  'restore the file',
  'restore the directory',
  'wipe the directory',
  'delete cib*',
] as const;
type Action = (typeof ACTIONS)[number];

/** What the operator did in one episode. */
interface Episode {
  readonly action: Action;
  readonly touched: readonly number[];
  /** The nodes that had the latest configuration when the operator acted. */
  readonly current: readonly number[];
  /** The objects that the cluster had by then. */
  readonly before: readonly string[];
  /** The object that an edit adds. */
  readonly edit: string;
  /** The objects that were added afterwards, while the nodes started. */
  readonly later: string[];
  /** They were provisional, because the missing node may have run last. */
  isLaterProvisional: boolean;
  /** A node that the operator left alone has accepted one of those. */
  isLaterOnRealCib: boolean;
  /** A node has kept running, so the status must survive. */
  readonly keepsRunning: boolean;
  /** A touched node that had the latest configuration was running whenever two nodes were. */
  isEarly: boolean;
  /** Such a node has joined a majority, and has not crashed before. */
  hasJoined: boolean;
}

const objectsIn = (text: string): string[] => text.match(/(?<=")(?:resource|setting)-\d+(?=\\?")/g) ?? [];
/** The status is left out, because its notices name the objects that were dropped. */
const configuredIn = (cib: string): string[] => objectsIn(cib.slice(0, cib.indexOf('</configuration>')));
const missingFrom = (found: readonly string[], wanted: readonly string[]): string[] =>
  wanted.filter((id) => !found.includes(id));

export class OperatorStory {
  private readonly timeline = new Timeline();
  private readonly random: Random;
  private readonly membership: FakeMembership;
  private readonly disks = new Map(IDS.map((id) => [id, new Disk()]));
  private readonly running = new Map<number, { host: Host; cib: SimulatedCib }>();
  private readonly together = new LastTogether();
  private readonly log: string[] = [];
  private pid = 100;
  private objects = 0;

  constructor(seed: number) {
    this.random = new Random(seed);
    const nodes = IDS.map((id) => ({ id, name: `node${id}` }));
    this.membership = new FakeMembership(this.timeline, this.random, nodes);
  }

  get told(): string {
    return this.log.join('\n');
  }

  async play(): Promise<void> {
    for (const id of IDS) await this.start(id);
    await this.add(1, 'resource');
    for (let count = 0; count < EPISODES; count++) await this.check(await this.playEpisode());
    await this.startWinningFile();
  }

  /** Crashes interrupt the round in which the file wins. */
  private async startWinningFile(): Promise<void> {
    const { random } = this;
    const [id, other, witness] = random.shuffle(IDS) as [number, number, number];
    const [name, edit] = random.pick(Object.entries(WINNING_EDITS));
    await this.stop(id, true);
    await this.grantTicket();
    if (random.chance(0.3)) await this.stop(other, true);
    this.note(`${name} on ${id}`);
    this.disks.set(id, await edit(this.disks.get(id)!, await this.query(witness), 'winner'));
    for (let left = random.pick([0, 1, 4]); left > 0; left--) await this.startAndCrash(id);
    await this.start(id);
    const text = await this.query(witness);
    assert.equal(await this.query(id), text, 'all hold the same CIB');
    assert.ok(text.includes('"winner"'), 'a file with a higher version wins');
    assert.ok(text.includes(TICKET), 'a file that wins does not replace the status of a running cluster');
  }

  private note(text: string): void {
    this.log.push(`${this.timeline.now.toFixed(0)} ${text}`);
  }

  private async start(id: number): Promise<void> {
    this.note(`start node${id}`);
    const host = new Host(this.timeline);
    const pid = ++this.pid;
    this.membership.start(id, host);
    const connection = this.membership.connect(id, pid);
    const log = (text: string) => this.note(`node${id} ${text}`);
    const starting = startCib(host, this.random, this.disks.get(id)!, `boot-${pid}`, connection, pid, log);
    await this.timeline.play(SETTLE_MS);
    this.running.set(id, { host, cib: await starting });
    this.together.start(id);
  }

  /** Cut the power at any step of a start. */
  private async startAndCrash(id: number): Promise<void> {
    this.note(`start node${id}, and crash it`);
    const host = new Host(this.timeline);
    const pid = ++this.pid;
    this.membership.start(id, host);
    void startCib(
      host,
      this.random,
      this.disks.get(id)!,
      `boot-${pid}`,
      this.membership.connect(id, pid),
      pid,
      () => {},
    );
    await this.timeline.play(this.random.between(0, 80));
    await this.powerOff(id, host);
  }

  private async stop(id: number, isClean: boolean): Promise<void> {
    this.note(`${isClean ? 'stop' : 'crash'} node${id}`);
    const { host, cib } = this.running.get(id)!;
    this.running.delete(id);
    this.together.stop(id, isClean);
    if (isClean) void cib.driver.stop();
    await this.timeline.play(1500);
    await this.powerOff(id, host);
  }

  private async powerOff(id: number, host: Host): Promise<void> {
    host.crash();
    this.membership.stop(id);
    const survived = this.disks.get(id)!.cut(() => this.random.next());
    this.disks.set(id, survived);
    await this.timeline.play(SETTLE_MS);
  }

  /** @returns undefined if the request fails */
  private async ask(id: number, request: Request): Promise<string | undefined> {
    const answer = await this.answer(id, request);
    return answer instanceof Error ? undefined : answer?.text;
  }

  private async answer(id: number, request: Request): Promise<Answer | undefined> {
    let answer: Answer | undefined;
    const origin = { user: 'root', client: 'test', node: `node${id}` };
    const { cib } = this.running.get(id)!;
    void cib.ask({ ...request, origin }).then((given) => {
      answer = given;
    });
    await this.timeline.play(SETTLE_MS, () => answer !== undefined);
    return answer;
  }

  private async add(id: number, kind: 'resource' | 'setting'): Promise<string> {
    const object = `${kind}-${++this.objects}`;
    const [section, name] = kind === 'resource' ? ['resources', 'primitive'] : ['crm_config', 'cluster_property_set'];
    const body = kind === 'resource' ? ' class="ocf" provider="test" type="Dummy"' : '';
    this.note(`add ${object} on node${id}`);
    const answer = await this.answer(id, {
      operation: 'create',
      section,
      input: parseXml(`<${name} id="${object}"${body}/>`),
    });
    const problem = answer instanceof Error ? answer.message : '';
    if (this.together.isProvisional) assert.match(problem, /provisional/, 'a change is provisional if that is due');
    else assert.ok(answer && problem === '', `a majority acknowledges a change that is not at risk: ${problem}`);
    return object;
  }

  private async addSome(most: number, kind: 'resource' | 'setting'): Promise<string[]> {
    const added: string[] = [];
    for (let left = Math.ceil(this.random.between(0, most)); left > 0; left--)
      added.push(await this.add(this.random.pick([...this.running.keys()]), kind));
    return added;
  }

  private async grantTicket(): Promise<void> {
    const input = parseXml(`<status><tickets><ticket_state id="${TICKET}" granted="true"/></tickets></status>`);
    const [id] = this.running.keys();
    await this.ask(id!, { operation: 'modify', section: 'status', input, options: { canCreate: true } });
  }

  private async query(id: number): Promise<string> {
    return (await this.ask(id, { operation: 'query' })) ?? '';
  }

  private async playEpisode(): Promise<Episode> {
    const { random } = this;
    const backups = new Map(IDS.map((id) => [id, copyOf(this.disks.get(id)!)]));
    const { memories } = this.together;
    const savedMemories = new Map(memories);
    await this.addSome(3, 'resource');
    const action = random.pick(ACTIONS);
    // An editor shows only cib.xml, which lags behind the journal after a crash.
    const isClean = action === 'edit by hand' || random.chance(0.5);
    const stale = random.chance(0.5) ? [random.pick(IDS)] : [];
    for (const id of stale) await this.stop(id, isClean);
    await this.addSome(2, 'resource');
    await this.grantTicket();
    // Only two nodes need to have a change when it is acknowledged.
    await this.timeline.play(SETTLE_MS);
    const current = [...this.running.keys()];
    const before = configuredIn(await this.query(current[0]!));
    const touched = random.shuffle(IDS).slice(0, random.pick([1, 2, 2]));
    const stopsAll = random.chance(0.7);
    for (const id of random.shuffle(current)) if (stopsAll || touched.includes(id)) await this.stop(id, isClean);
    const edit = `resource-${++this.objects}`;
    this.note(`${action} on ${touched}`);
    const oldFile = cibFileOf(backups.get(touched[0]!)!);
    for (const id of touched) this.disks.set(id, await this.act(action, id, edit, backups.get(id)!, oldFile));
    for (const id of touched) {
      if (action === 'restore the directory') memories.set(id, savedMemories.get(id));
      else if (!hasJournal(this.disks.get(id)!)) memories.delete(id);
    }
    const episode: Episode = {
      action,
      touched,
      current,
      before,
      edit,
      later: [],
      isLaterProvisional: false,
      isLaterOnRealCib: false,
      keepsRunning: this.running.size > 0,
      isEarly: this.running.size === 0,
      hasJoined: false,
    };
    await this.startAll(episode);
    return episode;
  }

  private async act(action: Action, id: number, edit: string, backup: Disk, oldFile: string): Promise<Disk> {
    const disk = this.disks.get(id)!;
    switch (action) {
      case 'nothing':
        return disk;
      case 'edit with a tool':
        return editWithTool(disk, edit);
      case 'edit by hand':
        return editByHand(disk, edit);
      case 'restore the file':
        return restoreFile(disk, oldFile, this.random.chance(0.5));
      case 'restore the directory':
        return backup;
      case 'wipe the directory':
        return new Disk();
      case 'delete cib*':
        return without(disk, /^cib/);
    }
  }

  private async startAll(episode: Episode): Promise<void> {
    const { random } = this;
    const order = new Set([...(random.chance(0.5) ? episode.touched : []), ...random.shuffle(IDS)]);
    for (const id of [...order].filter((each) => !this.running.has(each))) {
      const isCurrentEdit = (each: number) => episode.touched.includes(each) && episode.current.includes(each);
      episode.isEarly &&=
        this.running.size === 0 ||
        [...this.running.keys()].some(isCurrentEdit) ||
        (this.running.size === 1 && isCurrentEdit(id));
      if (this.running.size === 2 && random.chance(0.5)) {
        episode.isLaterOnRealCib = [...this.running.keys()].some((each) => !episode.touched.includes(each));
        episode.isLaterProvisional = this.together.isProvisional;
        await this.record(id, 'down');
        episode.later.push(...(await this.addSome(8, random.pick(['resource', 'setting']))));
      }
      // Every change of the membership raises the term.
      const crashes = random.pick([0, 0, 1, 4]);
      for (let left = crashes; left > 0; left--) await this.startAndCrash(id);
      episode.hasJoined ||= isCurrentEdit(id) && crashes === 0 && this.running.size > 0;
      await this.start(id);
    }
    for (const id of IDS) await this.record(id, 'member');
    await this.timeline.play(SETTLE_MS);
  }

  /** What a DC writes when it has fenced a node, and when that has joined. */
  private async record(id: number, expected: 'down' | 'member'): Promise<void> {
    const input = parseXml(`<status><node_state id="${id}" expected="${expected}"/></status>`);
    await this.ask([...this.running.keys()][0]!, { operation: 'modify', section: 'status', input });
  }

  /** The objects that the status announces as dropped, and that some node can give back. */
  private async recoverable(notices: readonly string[]): Promise<string[]> {
    const found: string[] = [];
    for (const { cib } of this.running.values())
      for (const entry of await cib.driver.history({ dropped: true }))
        if (notices.some((id) => id.endsWith(`-${entry.time}`))) found.push(...objectsIn(JSON.stringify(entry)));
    return found;
  }

  private async check(episode: Episode): Promise<void> {
    const texts: string[] = [];
    for (const id of IDS) texts.push(await this.query(id));
    for (const text of texts) assert.equal(text, texts[0], 'all hold the same CIB');
    const notices = (parseXml(texts[0]!).child('status')?.elements('dropped_change') ?? [])
      .filter((notice) => !notice.has('resolved'))
      .map(({ id }) => id!);
    if (episode.action.startsWith('edit') && episode.keepsRunning && episode.touched.length === 1)
      assert.ok(texts[0]!.includes(TICKET), 'an edit does not replace the status of a running cluster');
    judge(episode, configuredIn(texts[0]!), await this.recoverable(notices), notices);
    const dismissals = notices.map((id) => `<dropped_change id="${id}" resolved="dismissed"/>`).join('');
    await this.ask(1, { operation: 'modify', section: 'status', input: parseXml(`<status>${dismissals}</status>`) });
    await this.timeline.play(SETTLE_MS);
  }
}

/** The oracle's rules. */
function judge(episode: Episode, active: string[], recoverable: string[], notices: readonly string[]): void {
  const { action, touched, current, before, edit, later, isLaterOnRealCib, isEarly, hasJoined } = episode;
  const isEdit = action.startsWith('edit');
  const isWipe = action === 'wipe the directory' || action === 'delete cib*';
  const isHarmless = isEdit || action === 'nothing';
  const survives = isHarmless || current.some((id) => !touched.includes(id));
  const lost = missingFrom(active, before);

  const acknowledged = episode.isLaterProvisional ? before : [...before, ...later];
  if (isHarmless) assert.deepEqual(missingFrom(active, acknowledged), [], 'an edit loses no acknowledged change');
  const mustApply = isEarly || (action === 'edit with a tool' && hasJoined);
  if (isEdit && mustApply && later.length === 0 && touched.some((id) => current.includes(id)))
    assert.ok(active.includes(edit), 'an edit of the latest configuration takes effect');
  if (survives && later.length === 0) assert.deepEqual(lost, [], 'an old or empty CIB does not displace the latest');
  // The new configuration has no resources, or fewer changes than the real one has objects.
  const isSmaller = later.length < before.length || later.every((id) => id.startsWith('setting'));
  if (survives && isWipe && !isLaterOnRealCib && isSmaller)
    assert.deepEqual(lost, [], 'changes of an empty CIB do not displace the real one');

  const owed = [...(survives ? before : []), ...(isEdit ? [edit] : []), ...later];
  assert.deepEqual(missingFrom([...active, ...recoverable], owed), [], 'a losing configuration is kept and announced');
  // The daemons cannot tell that a file without a journal is only an earlier version.
  if (action !== 'restore the file' && !isEdit && missingFrom(active, [...before, ...later]).length === 0)
    assert.deepEqual(notices, [], 'no notice without a loss');
}
