/**
 * Nodes run in any combination, and an operator lets them go on without the others, as `cib accept` and `unblock` do.
 * The oracle knows only the operator's steps, the answers and the objects that a client can read. It predicts exactly
 * which acknowledged changes survive, by docs/durability.md#going-on-without-a-node.
 */
import assert from 'node:assert/strict';
import type { Request } from '../../cib/operations/request.js';
import { Minorities, setting } from './custody-story.js';
import { Random } from './random.js';

export const ACCEPT: Request = { operation: 'bump', options: { overrulesAbsent: true } };
export const UNBLOCK: Request = { ...ACCEPT, options: { overrulesAbsent: true, acceptsProvisional: true } };

const SETTLE_MS = 3000;
/** Outlasts the wait for a fencing. */
const ANSWER_MS = 100_000;

interface Acceptance {
  /** Orders the acceptances. */
  readonly serial: number;
  readonly members: string;
}

/** An acknowledged change. */
interface Change {
  readonly name: string;
  /** The users' objects in the configuration that it has led to. */
  readonly objects: readonly string[];
  /** The serial number of the acceptance under which it was made; 0 for none. */
  readonly acceptance: number;
}

const objectsIn = (cib: string): string[] =>
  cib.slice(0, cib.indexOf('</configuration>')).match(/(?<="set-)user-\d+(?=")/g) ?? [];

export class AcceptanceStory extends Minorities {
  private readonly acknowledged: Change[] = [];
  private readonly acceptances = new Map<number, Acceptance>();
  private serial = 0;

  constructor(seed: number) {
    const random = new Random(seed);
    super(random, random.pick([2, 2, 3, 3, 4]), random.pick(['always', 'overridden']));
  }

  async play(steps = 25): Promise<void> {
    await this.gather();
    await this.change();
    for (let step = 0; step < steps; step++) await this.disturb();
    await this.gather();
    const texts = await this.texts();
    for (const text of texts) assert.equal(text, texts[0], 'all hold the same CIB');
    this.judge(objectsIn(texts[0]!));
  }

  /** The node that has run longest. It has seen every change of the members. */
  private get senior(): number {
    return [...this.running.keys()][0]!;
  }

  private get members(): string {
    return [...this.running.keys()].sort().join();
  }

  private async disturb(): Promise<void> {
    const what = this.random.next();
    if (this.running.size === 0 || what < 0.3) await this.toggle(this.random.pick(this.ids));
    else if (what < 0.5) await this.replaceNodes();
    else if (what < 0.7) await this.accept();
    else if (what < 0.8) await this.writeAsDaemon();
    else await this.change();
  }

  /** All nodes stop, and one starts alone. */
  private async replaceNodes(): Promise<void> {
    for (const id of this.random.shuffle([...this.running.keys()])) await this.toggle(id);
    await this.toggle(this.random.pick(this.ids));
    if (this.random.chance(0.6)) await this.accept();
  }

  private async toggle(id: number): Promise<void> {
    if (!this.running.has(id)) this.start(id);
    else {
      if (this.random.chance(0.5)) void this.stop(id);
      await this.timeline.play(SETTLE_MS);
      this.powerOff(id);
    }
    await this.timeline.play(SETTLE_MS);
    for (const each of this.running.keys())
      if (this.acceptances.get(each)?.members !== this.members) this.acceptances.delete(each);
    const isFenced = !this.running.has(id) && this.random.chance(0.5);
    if (this.running.size > 0 && (isFenced || this.running.has(id)))
      this.record(this.senior, id, isFenced ? 'down' : 'member');
    await this.timeline.play(SETTLE_MS);
  }

  private async accept(): Promise<void> {
    const absent = this.ids.filter((id) => !this.running.has(id));
    const isUnblock = this.random.chance(0.5);
    this.tell(`${isUnblock ? 'unblock' : 'accept'} on ${this.members}`);
    // `unblock` first confirms that the absent nodes are fenced.
    if (isUnblock) for (const id of absent) this.record(this.senior, id, 'down');
    const answer = await this.answer(
      this.random.pick([...this.running.keys()]),
      isUnblock ? UNBLOCK : ACCEPT,
      ANSWER_MS,
    );
    assert.ok(answer && !(answer instanceof Error), 'a partition with quorum can be accepted');
    await this.timeline.play(SETTLE_MS);
    if (absent.length === 0) return;
    const acceptance = { serial: ++this.serial, members: this.members };
    for (const id of this.running.keys()) this.acceptances.set(id, acceptance);
    if (isUnblock) return;
    // A change that was never acknowledged uses that of `accept` if it is still provisional, which no client can tell.
    const present = await this.objects();
    const final = this.acknowledged.filter(({ name }) => present.includes(name)).flatMap(({ objects }) => objects);
    if (!present.every((name) => final.includes(name))) await this.change();
  }

  /** What a DC writes after its election, the rollback of a trial, and the revert of another lease. */
  private async writeAsDaemon(): Promise<void> {
    const origin = { user: 'root', client: this.random.pick(['pacemaker-controld', 'rollback', 'metronome-rollback']) };
    this.tell(`${origin.client} writes on ${this.members}`);
    await this.answer(this.senior, { ...setting(`daemon-${++this.serial}`), origin }, ANSWER_MS);
  }

  private async change(): Promise<void> {
    const name = `user-${++this.serial}`;
    const acceptance = this.acceptances.get(this.senior)?.serial ?? 0;
    // An agent gets no error for a provisional change, so only an accepted one counts as acknowledged.
    const options = { acceptsProvisional: acceptance > 0 && this.random.chance(0.3) };
    const answer = await this.answer(this.senior, { ...setting(name), options }, ANSWER_MS);
    const isAcknowledged = answer !== undefined && !(answer instanceof Error);
    this.tell(`${name} on ${this.members}: ${isAcknowledged ? 'acknowledged' : 'provisional'}`);
    assert.ok(isAcknowledged || acceptance === 0, 'a change is acknowledged after an acceptance');
    if (isAcknowledged) this.acknowledged.push({ name, objects: await this.objects(), acceptance });
  }

  private async objects(): Promise<string[]> {
    return objectsIn(((await this.answer(this.senior, { operation: 'query' })) as { text: string }).text);
  }

  /** The first change under the latest acceptance that has any decides: its ancestors and descendants survive. */
  private judge(objects: readonly string[]): void {
    const { acknowledged } = this;
    const latest = Math.max(...acknowledged.map(({ acceptance }) => acceptance));
    const decisive = acknowledged.find(({ acceptance }) => acceptance === latest)!;
    const survives = (change: Change): boolean =>
      decisive.objects.includes(change.name) || change.objects.includes(decisive.name);
    assert.deepEqual(
      acknowledged.filter(({ name }) => objects.includes(name)).map(({ name }) => name),
      acknowledged.filter(survives).map(({ name }) => name),
      'only a change after an acceptance drops acknowledged changes',
    );
  }
}
