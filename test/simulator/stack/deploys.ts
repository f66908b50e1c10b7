/** Deploys with --rollback-on-failure whose client is killed or slow, beside a second job and a lost DC. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadEngine } from '../../../cib/xpath/select.js';
import { pendingTrial } from '../../../lib/clients/cib/trial.js';
import type { ShellOptions } from '../../../shell/session.js';
import { Random } from '../random.js';
import { type Program, playUntil } from './crm.js';
import { DeployWitness } from './deploy-witness.js';
import type { Machine } from './machine.js';
import { SERVICES } from './shop.js';
import { TrialShop } from './trial-shop.js';

/** Well below the timer's ten minutes, and enough for two reboots. */
const RECOVERY_MS = 300_000;
/** From the kill of a client to the cluster's rollback, if no node is lost. */
const TAKEOVER_MS = { least: 10_000, most: 30_000 };
const REBOOT_MS = 60_000;
const STALL_MS = 90_000;

interface Story {
  readonly line: string;
  /** The primitive whose start fails in a bad deploy. */
  readonly id: string;
  isInEffect(configuration: string): boolean;
  /** The primitives that run with and without the change. */
  readonly after: readonly string[];
}

const BEFORE = [...SERVICES, 'other'];

class DeployRun extends TrialShop {
  private readonly facts = new Set<string>();
  private readonly lost = new Set<string>();
  private readonly fenced: string[] = [];
  /** The exit statuses of the deploys that have ended. */
  private readonly statuses: number[] = [];
  private readonly witness = new DeployWitness(this.site);
  /** What the answers have failed to say. */
  private readonly omissions: string[] = [];
  private timers = 0;
  private killedAt: number | undefined;
  private takenOverAt: number | undefined;

  constructor(
    random: Random,
    private readonly home: string,
  ) {
    super(random);
    this.site.onFenced = (name) => {
      this.fenced.push(name);
      this.reboot(name);
    };
  }

  private later(milliseconds: number, act: () => void): void {
    this.timers++;
    this.site.timeline.after(milliseconds, () => {
      this.timers--;
      act();
    });
  }

  private reboot(name: string): void {
    const { site } = this;
    const node = site.nodelist.find((each) => each.name === name);
    site.powerOff(name);
    this.later(REBOOT_MS, () => node && !site.machines.has(node.id) && site.boot(node));
  }

  private lose(name: string, fact: string): void {
    this.facts.add(fact);
    this.lost.add(name);
    this.reboot(name);
  }

  protected override onRollback(program: Program): void {
    this.takenOverAt ??= this.site.timeline.now;
    this.facts.add('by the cluster');
    if (this.random.chance(0.3)) this.atRequest(program, 30, () => program.process.crash());
  }

  private atRequest(program: Program, most: number, act: () => void): void {
    let left = Math.floor(this.random.between(1, most));
    program.onRequest = () => --left === 0 && act();
  }

  private run(machine: Machine, line: string, options: Partial<ShellOptions>): Program {
    const isFirst = this.programs.length === 0;
    const program = this.spawn(machine);
    void program.crm(this.home, line, options).then((answer) => {
      this.transcript.push(JSON.stringify(answer));
      if (options.rollbackOnFailure) this.statuses.push(answer.status.code);
      // A frozen client prints what it knew before, and a second job may have waited for its turn.
      if (isFirst && !this.facts.has('slow')) this.omissions.push(...this.witness.unnamedFencings(answer.outcome));
      program.process.exit(0);
    });
    return program;
  }

  private drawStory(): Story {
    const id = this.random.pick(SERVICES);
    const apply = (name: string): string => {
      const file = join(this.home, `${name}.crm`);
      writeFileSync(file, `primitive ${name} ocf:heartbeat:Dummy params state=edited op monitor interval=2s\n`);
      return `configure apply ${file} type:alert`;
    };
    const isEdited = (text: string): boolean => text.includes('"edited"');
    return this.random.pick<Story>([
      { id, line: apply(id), isInEffect: isEdited, after: BEFORE },
      { id, line: apply(id), isInEffect: isEdited, after: BEFORE },
      { id: 'extra', line: apply('extra'), isInEffect: isEdited, after: [...BEFORE, 'extra'] },
      {
        id: 'named',
        line: `configure rename ${id} named`,
        isInEffect: (text) => text.includes('"named"'),
        after: BEFORE.map((each) => (each === id ? 'named' : each)),
      },
    ]);
  }

  private disturb(client: Program, { node }: Machine): void {
    const { random, site } = this;
    const { process } = client;
    const kill = (): void => {
      this.facts.add('killed');
      this.killedAt = site.timeline.now;
      process.crash();
    };
    const stall = (): void => {
      this.facts.add('slow');
      process.freeze();
      this.later(STALL_MS, () => process.thaw());
    };
    this.atRequest(
      client,
      random.pick([25, 60]),
      random.pick([kill, kill, stall, () => this.lose(node.name, 'lost node'), () => {}]),
    );
    const loseDc = (): void => site.dc && this.lose(site.dc.node.name, 'lost DC');
    if (random.chance(0.3)) this.later(random.between(0, random.pick([3000, 20_000])), loseDc);
  }

  private startSecondJob({ line }: Story): void {
    const { random, site } = this;
    const machine = random.pick([...site.machines.values()]);
    this.facts.add('second job');
    if (random.chance(0.3)) this.run(machine, 'configure confirm', {});
    else this.run(machine, line, { rollbackOnFailure: true, queue: random.chance(0.5) });
  }

  /** @returns the CIB, once all has ended */
  private async finish(): Promise<string> {
    const { site, programs } = this;
    const deadline = site.timeline.now + RECOVERY_MS;
    const isQuiet = (): boolean =>
      this.timers === 0 && programs.every(({ process }) => process.hasCrashed) && site.isIdle;
    for (;;) {
      let hasPaused = false;
      site.timeline.after(5000, () => {
        hasPaused = true;
      });
      await playUntil(site, programs, () => hasPaused && isQuiet(), deadline - site.timeline.now);
      const dc = site.dc as Machine;
      const asking = dc.openCib(dc.system, 'test').then(pendingTrial);
      if (!(await this.reply(asking)) && isQuiet()) return (await this.reply(site.query(dc))) ?? '';
    }
  }

  private check(cib: string, story: Story, isBad: boolean): void {
    const { facts, statuses, killedAt, takenOverAt } = this;
    const isInEffect = story.isInEffect(cib.slice(0, cib.indexOf('<status')));
    assert.deepEqual(
      this.fenced.filter((name) => !this.lost.has(name)),
      [],
      'a healthy node was fenced',
    );
    assert(!statuses.includes(0) || isInEffect, 'a deploy has succeeded, but its change is gone');
    assert.deepEqual(this.omissions, [], 'the answer omits a fencing');
    const isEdited = isInEffect && story.id !== 'named';
    assert.equal(this.witness.runsEdited(story.id), isEdited, 'the service does not run as configured');
    assert(!isBad || !isInEffect, 'a bad deploy has stayed');
    for (const id of new Set([...BEFORE, ...story.after])) {
      const isWanted = (isInEffect ? story.after : BEFORE).includes(id);
      assert.equal(this.site.reality.places(id).length, isWanted ? 1 : 0, `instances of ${id}`);
    }
    assert.doesNotMatch(cib, /failed_rollback|"Stopped"/);
    if (this.lost.size > 0 || facts.has('second job')) return;
    if (killedAt === undefined) {
      assert.deepEqual(statuses, [isBad ? 3 : 0]);
      assert.equal(takenOverAt, undefined, 'the cluster has taken the trial of a living client');
    } else if (takenOverAt !== undefined) {
      const delay = takenOverAt - killedAt;
      assert(delay >= TAKEOVER_MS.least && delay <= TAKEOVER_MS.most, `the rollback began after ${delay} ms`);
    }
  }

  /** @returns what has happened */
  async play(): Promise<string[]> {
    const { site, random } = this;
    await this.setUp();
    const story = this.drawStory();
    const isBad = random.chance(0.5);
    const task = random.pick(['start', 'start', 'monitor']);
    site.fault = (_, { resource, action, interval, parameters }) => {
      const isChanged = resource === story.id && (resource === 'named' || parameters['state'] === 'edited');
      return isBad && isChanged && action === task && (task === 'start' || interval > 0);
    };
    const machine = random.pick([...site.machines.values()]);
    const soakMs = random.pick([0, 0, 5000]);
    this.disturb(this.run(machine, story.line, { rollbackOnFailure: true, soakMs }), machine);
    if (random.chance(0.4)) this.later(random.between(0, random.pick([500, 15_000])), () => this.startSecondJob(story));
    try {
      this.check(await this.finish(), story, isBad);
    } catch (error) {
      const setting = `${story.line}; ${isBad ? task : 'nothing'} fails; ${[...this.facts].join(', ')}`;
      throw new Error([(error as Error).message.slice(0, 1500), setting, ...this.transcript].join('\n'));
    }
    return [...this.facts, ...this.statuses.map((status) => `status ${status}`)];
  }
}

/**
 * @param home a directory for crm's files
 * @throws if a promise of --rollback-on-failure is broken
 */
export async function playDeploy(seed: number, home: string): Promise<string[]> {
  await loadEngine();
  return new DeployRun(new Random(seed), home).play();
}
