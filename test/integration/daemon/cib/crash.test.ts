import t from 'tap';
import type { Disk } from '../../../daemon/cib/disk.js';
import {
  begin,
  Counter,
  documentOf,
  freshDisk,
  type Life,
  randomFrom,
  valuesIn,
} from '../../../daemon/cib/simulation.js';
import { scaled } from '../../../harness/scale.js';
import { FIRST_SEED } from '../../../simulator/seeds.js';

/** SEED=n runs that one alone; SEEDS=n runs so many. */
const FIRST = FIRST_SEED;
const SEEDS = process.env['SEED'] ? 1 : Number(process.env['SEEDS'] ?? scaled(50));
const LIVES = 5;

class Story {
  readonly problems: string[] = [];
  private readonly counters: Counter[];
  /** Highest value of each counter that was acknowledged. */
  private readonly known = new Map<string, number>();
  private boot = 1;
  /** A disk failure leaves a gap of unacknowledged changes in the journal. */
  private mayHaveGap = false;
  private disk: Disk = freshDisk();

  constructor(private readonly random: () => number) {
    this.counters = [0, 1, 2, 3].map((number) => new Counter(number));
  }

  async run(): Promise<string[]> {
    for (let life = 0; life < LIVES && this.problems.length === 0; life++) await this.live(life);
    return this.problems;
  }

  private async live(life: number): Promise<void> {
    const disturbed = this.random() < 0.4;
    let failing = false;
    const codes = ['ENOSPC', 'EIO'];
    const failure = () => (failing && this.random() < 0.7 ? codes[Math.floor(this.random() * 2)] : undefined);
    const daemon = await begin(this.disk, this.random, { boot: `boot-${this.boot}`, failure });
    await this.checkRecovered(daemon, life);
    for (const counter of this.counters) daemon.driver.attach(counter.number + 1, counter);
    const steps = Math.floor(this.random() * 160);
    for (let step = 0; step < steps; step++) {
      if (disturbed && this.random() < 0.05) failing = !failing;
      this.mayHaveGap ||= failing;
      this.act(daemon);
      await daemon.scheduler.run();
      for (const counter of this.counters) this.note(counter.name, counter.acknowledged);
    }
    failing = false;
    if (this.random() < 0.2) await this.stopInOrder(daemon, life);
    else this.cutOff(daemon);
  }

  private act({ driver }: Life): void {
    const counter = this.counters[Math.floor(this.random() * this.counters.length)] as Counter;
    const what = this.random();
    if (what < 0.5) driver.submit(counter.number + 1, counter.lastId + 1, counter.next());
    else if (what < 0.6) driver.submit(counter.number + 1, counter.lastId + 1, counter.query());
    else if (what < 0.65) driver.tick();
  }

  private async stopInOrder(daemon: Life, life: number): Promise<void> {
    // Writing works again: the daemon finds out when the clock ticks.
    for (let i = 0; i < 10; i++) {
      daemon.driver.tick();
      while (await daemon.scheduler.run());
    }
    for (const counter of this.counters) {
      if (counter.waiting !== 0) this.problems.push(`life ${life}: ${counter.name} was left without an answer`);
    }
    const before = await documentOf(daemon);
    await daemon.scheduler.until(daemon.driver.stop());
    daemon.scheduler.stop();
    const again = await begin(this.disk, this.random, { boot: `boot-${this.boot}` });
    const after = await documentOf(again);
    if (after !== before) this.problems.push(`life ${life}: stopped with\n${before}\nstarted with\n${after}`);
    again.scheduler.stop();
  }

  private cutOff(daemon: Life): void {
    daemon.scheduler.stop();
    this.disk = this.disk.cut(this.random);
    for (const counter of this.counters) counter.waiting = 0;
    if (this.random() > 0.2) return;
    this.boot++;
    for (const counter of this.counters) if (counter.number % 2 === 0) this.known.delete(counter.name);
  }

  private async checkRecovered(daemon: Life, life: number): Promise<void> {
    const values = valuesIn(await documentOf(daemon));
    for (const counter of this.counters) {
      const value = values.get(counter.name) ?? 0;
      const least = this.known.get(counter.name) ?? 0;
      if (value < least || value > counter.asked) {
        this.problems.push(`life ${life}: ${counter.name} is ${value}, not in ${least}..${counter.asked}`);
        this.problems.push(...daemon.logged);
      }
      // Values begin anew below it if the host was restarted: the counter is told.
      counter.acknowledged = value;
      this.known.set(counter.name, value);
    }
    const damaged = daemon.logged.filter((line) => /is corrupt at byte|Could not replay/.test(line));
    for (const line of damaged)
      if (!this.mayHaveGap || !line.endsWith('earlier changes are missing'))
        this.problems.push(`life ${life}: ${line}`);
  }

  private note(name: string, value: number): void {
    this.known.set(name, Math.max(this.known.get(name) ?? 0, value));
  }
}

t.test('acknowledged changes survive a power failure at any moment', async (t) => {
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const problems = await new Story(randomFrom(seed)).run();
    t.same(problems, [], `seed ${seed}`);
    if (problems.length > 0) break;
  }
});
