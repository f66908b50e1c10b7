/** Types a command that writes at crm's prompt. The agents may do only what its verb requests, or the user approves. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadEngine } from '../../../cib/xpath/select.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import { Random } from '../random.js';
import { drawCast, drawConstraints, drawInterference, RESOURCES, STORIES, type Story } from './consent-lines.js';
import { type Deed, deedText, isOfColleague, servicesIn, unconsented, unreported } from './consent-rules.js';
import { Program, playUntil, runCrm } from './crm.js';
import type { Machine } from './machine.js';
import { metaAttributes } from './operator.js';
import { letDatabaseSetScores } from './plan-changes.js';
import { Shop } from './shop.js';

const QUIET_MS = 1000;

/** Consecutive seeds take these in turn. They are mixed, so that a few seeds have commands of each kind. */
export const TURNS = new Random(0).shuffle(
  Object.entries(STORIES).flatMap(([command, stories]) => stories.map((draw) => ({ command, draw }))),
);

type Turn = (typeof TURNS)[number];

const none = (problem: string, deeds: readonly Deed[]): void =>
  assert(deeds.length === 0, `${problem}: ${deeds.map(deedText).join(', ')}`);

class ConsentRun extends Shop {
  /** What the agents have done, and how the CIB was, since the line was typed or the last question was answered. */
  private deeds: Deed[] = [];
  private cib: string | undefined;
  private typed: readonly string[] = [];
  private approved = '';
  private printed = '';
  /** One that was found during a question. crm must not get it as an error of its own. */
  private violation: unknown;
  readonly facts = new Set<string>();

  /** @param isControl the hasty user says no instead of yes, which shows what the colleague causes alone */
  constructor(
    random: Random,
    private readonly home: string,
    private readonly isControl = false,
  ) {
    super(random);
    const { reality } = this.site;
    letDatabaseSetScores(this.site);
    reality.onBegin = (node, { resource: id, action }) => {
      this.deeds.push({ action, id, node, wasRunning: reality.of(node).has(id) });
    };
  }

  /** Only within `during`, which plays the timeline. */
  private pass(milliseconds: number): Promise<void> {
    return new Promise((resolve) => this.site.timeline.after(milliseconds, resolve));
  }

  private async untilIdle(): Promise<void> {
    for (let quiet = 0; quiet < QUIET_MS; quiet = this.site.isIdle ? quiet + 100 : 0) await this.pass(100);
  }

  private async during<T>(work: Promise<T>, programs: readonly Program[] = []): Promise<T> {
    let isDone = false;
    const end = (): void => {
      isDone = true;
    };
    work.then(end, end);
    await playUntil(this.site, programs, () => isDone);
    return work;
  }

  private async prepare({ before = [], fails, byHand }: Story, client: Machine): Promise<void> {
    const { site } = this;
    for (const line of before) {
      const answer = await runCrm(site, client, this.home, line, { force: true });
      assert.equal(answer.status.code, 0, `${line}: ${JSON.stringify(answer)}`);
      await this.during(this.untilIdle());
    }
    if (fails) {
      const [place] = site.reality.places(fails);
      site.fault = (node, { resource, action }) => node === place && resource === fails && action === 'start';
      for (const role of ['Stopped', 'Started']) {
        assert(await this.reply(site.change(client, metaAttributes(fails, { 'target-role': role }))));
        await this.during(this.untilIdle());
      }
      site.fault = () => false;
    }
    if (byHand) site.reality.set(byHand.node, byHand.id, byHand.state === 'running' ? 'started' : undefined);
  }

  private async startOver(client: Machine): Promise<void> {
    this.cib = await this.site.query(client);
    this.deeds = [];
  }

  private async checkUntouched(when: string, client: Machine): Promise<void> {
    await this.untilIdle();
    none(`agents ran ${when}`, this.deeds);
    assert((await this.site.query(client)) === this.cib, `the CIB has changed ${when}`);
  }

  private async interfere(shown: string): Promise<void> {
    const { site, random } = this;
    const interference = drawInterference(random, servicesIn(shown));
    const machine = random.pick([...site.machines.values()]);
    this.printed += `\n[a colleague commits ${interference.name}]`;
    this.facts.add('colleague');
    if ('request' in interference) assert(await site.change(machine, interference.request));
    else {
      const attributes = attributesOver(await machine.connect(machine.system, 'attributes', 'crm_attribute'));
      await attributes.update([{ name: 'standby', value: 'on', node: interference.standby }]);
    }
  }

  /** Until the cluster has begun to react to the colleague's commit, if it does. */
  private async untilBusy(): Promise<void> {
    for (let waited = 0; waited < QUIET_MS && this.site.isIdle; waited += 10) await this.pass(10);
    await this.pass(this.random.between(0, 500));
  }

  /** What the cluster does until it is idle again is the colleague's doing alone. A hasty user does not wait for that. */
  private async decide(shown: string, client: Machine): Promise<boolean> {
    const { random, facts } = this;
    if (facts.has('colleague')) facts.add('asked again');
    if (facts.has('hasty')) return true;
    await this.checkUntouched('before the answer', client);
    if (random.chance(facts.has('colleague') ? 0.2 : 0.8)) {
      await this.interfere(shown);
      if (random.chance(0.3)) {
        facts.add('hasty');
        await this.untilBusy();
        return !this.isControl;
      }
      await this.untilIdle();
    }
    await this.startOver(client);
    return random.chance(0.8);
  }

  private async answer(shown: string, client: Machine): Promise<boolean> {
    this.printed += shown;
    const isYes = await this.decide(shown, client).catch((error: unknown) => {
      this.violation ??= error;
      return false;
    });
    this.facts.add(isYes ? 'yes' : 'no');
    if (isYes) this.approved += `${shown}\n`;
    this.printed += isYes ? ' y\n' : ' n\n';
    return isYes;
  }

  /** @returns the interruptions without consent */
  private async judge({ lines, byHand }: Story, client: Machine): Promise<Deed[]> {
    const { approved, printed, site } = this;
    if (this.facts.has('no') && !this.isControl) await this.checkUntouched('after a no', client);
    else await this.untilIdle();
    const { deeds } = this;
    if (this.isControl) return deeds;
    if (!byHand) return unconsented({ lines, approved, printed }, deeds, (id) => site.reality.places(id));
    const found = `${byHand.id} was found ${byHand.state} on ${byHand.node}`;
    assert(printed.includes(found), `not reported: ${found}`);
    none('not reported', unreported(printed, deeds));
    return [];
  }

  /** @returns in a control run, all that the agents did; otherwise the interruptions without consent */
  async play({ command, draw }: Turn): Promise<Deed[]> {
    const { site, random, facts } = this;
    await this.setUp(RESOURCES, drawConstraints(random));
    await this.during(this.untilIdle());
    const client = random.pick([...site.machines.values()]);
    const story = draw(drawCast(random, (id) => site.reality.places(id)[0] ?? ''));
    this.typed = [...(story.before ?? []), ...story.lines];
    await this.prepare(story, client);
    await this.during(this.startOver(client));
    const program = new Program(site, client);
    const typing = program.prompt(this.home, story.lines, (shown) => this.answer(shown, client));
    const { ok, printed } = await this.during(typing, [program]);
    this.printed += printed;
    if (this.violation) throw this.violation;
    if (ok || facts.has('no')) facts.add(command);
    return this.during(this.judge(story, client));
  }

  get transcript(): string {
    return [...this.typed.map((line) => `crm# ${line}`), this.printed].join('\n');
  }
}

/**
 * @returns the command unless it has failed by itself, the answers, and what happened during the questions
 * @throws if the agents have done more than the user was shown
 */
export async function judgeConsent(seed: number): Promise<string[]> {
  await loadEngine();
  const home = mkdtempSync(join(tmpdir(), 'consent-'));
  const turn = TURNS[seed % TURNS.length] as Turn;
  const run = new ConsentRun(new Random(seed), home);
  try {
    const suspects = await run.play(turn);
    const needsControl = suspects.length > 0 && run.facts.has('hasty');
    const byColleague = needsControl ? await new ConsentRun(new Random(seed), home, true).play(turn) : [];
    none(
      'interrupted without consent',
      suspects.filter((deed) => !isOfColleague(deed, byColleague)),
    );
    return [...run.facts];
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${run.transcript}`, { cause: error });
  } finally {
    rmSync(home, { recursive: true });
  }
}
