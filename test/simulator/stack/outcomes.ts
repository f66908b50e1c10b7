/** Compares crm's verdicts and rollbacks with what the agents of the simulated daemons did. */

import assert from 'node:assert/strict';
import { parseXml } from '../../../cib/xml/parse.js';
import { loadEngine } from '../../../cib/xpath/select.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Outcome } from '../../../lib/outcome/outcome.js';
import { meta, pairs } from '../../harness/cib.js';
import { Random } from '../random.js';
import { runCrm } from './crm.js';
import type { Machine } from './machine.js';
import { NODES } from './plan-changes.js';
import { SERVICES, Shop } from './shop.js';

interface Story {
  readonly line: string;
  /** The primitive that the line edits, creates or moves. */
  readonly id: string;
  /** Text that the configuration has while the change is in effect. */
  readonly mark: string;
  /** Whether an action is one that only the change causes. */
  isNew(node: string, action: ResourceAction): boolean;
}

class OutcomeRun extends Shop {
  /** `ACTION RESOURCE NODE` of the agents that have ended. */
  private readonly ran: string[] = [];
  private readonly failed: string[] = [];
  private readonly events: string[] = [];
  private hasColleague = false;
  private lost: string | undefined;

  constructor(
    random: Random,
    private readonly home: string,
  ) {
    super(random);
    this.site.onFenced = (name) => this.site.powerOff(name);
    this.site.reality.onEnd((node, { resource, action }, { exit }) => {
      this.ran.push(`${action} ${resource} ${node}`);
      if (exit === 1) this.failed.push(`${action} ${resource} ${node}`);
    });
  }

  private drawStory(): Story {
    const { random, site } = this;
    const id = random.pick(SERVICES);
    const target = random.pick(NODES.filter((node) => !site.reality.places(id).includes(node)));
    const isNew: Story['isNew'] = (_, { parameters }) => parameters['state'] === 'edited';
    const create = 'configure primitive extra ocf:heartbeat:Dummy params state=edited op monitor interval=2s';
    return random.pick<Story>([
      { id, isNew, mark: '"edited"', line: `configure set ${id}.params.state edited` },
      { id, isNew, mark: '"edited"', line: `resource param ${id} set state edited` },
      { id: 'extra', isNew, mark: '"edited"', line: create },
      { id, isNew: (node) => node === target, mark: 'cli-prefer', line: `resource move ${id} ${target}` },
      { id: 'named', isNew: () => true, mark: '"named"', line: `configure rename ${id} named` },
    ]);
  }

  /** The change's resource fails once or always. `other` may fail too, but through no fault of the change. */
  private breakAgents({ id, isNew }: Story): void {
    const { random, site } = this;
    const task = random.pick(['none', 'none', 'start', 'start', 'monitor']);
    let left = random.pick([1, Number.POSITIVE_INFINITY]);
    const otherFailsAt = random.chance(0.3) ? site.timeline.now : Number.POSITIVE_INFINITY;
    this.events.push(`${task} fails ${left} times`, `other fails at ${otherFailsAt}`);
    site.fault = (node, action) => {
      if (action.resource === 'other') return action.interval > 0 && site.timeline.now >= otherFailsAt;
      const isTask = action.action === task && (task !== 'monitor' || action.interval > 0);
      return action.resource === id && isTask && isNew(node, action) && left-- > 0;
    };
  }

  /**
   * Soon after the change's first start.
   * @returns the ids of the colleague's acknowledged edits
   */
  private interfere({ id }: Story, client: Machine): string[] {
    const { random, site } = this;
    const acknowledged: string[] = [];
    const [section, operation, xml] = random.pick([
      ['resources', 'modify', `<primitive id="${id}">${meta('colleague', { priority: '1' })}</primitive>`],
      [
        'resources',
        'modify',
        `<primitive id="other">${pairs('instance_attributes', 'colleague', { state: 'x' })}</primitive>`,
      ],
      ['constraints', 'create', `<rsc_location id="colleague" rsc="${id}" node="node1" score="1"/>`],
    ] as const);
    const edit = async (): Promise<void> => {
      this.hasColleague = true;
      if (await site.change(client, { operation, section, input: parseXml(xml) })) acknowledged.push(xml);
    };
    const loseDc = (): void => {
      this.lost = site.dc?.node.name;
      site.powerOff(this.lost ?? '');
    };
    const planned = [...(random.chance(0.6) ? [edit] : []), ...(random.chance(0.3) ? [loseDc] : [])];
    site.reality.onBegin = (_, { resource, action }) => {
      if (resource !== id || action !== 'start') return;
      for (const each of planned.splice(0)) site.timeline.after(random.between(0, 200), each);
    };
    return acknowledged;
  }

  private checkVerdict(
    { verdict, failures, actions, deviations, trial }: Outcome,
    status: number,
    { id }: Story,
  ): void {
    const keyOf = ({ action, resource, node }: Outcome['actions'][number]): string => `${action} ${resource} ${node}`;
    // A node that loses its power may not have reported its last result.
    const reported = this.failed.filter((key) => key.includes(` ${id} `) && !key.endsWith(` ${this.lost}`));
    // `other` worked before. It counts only if a recovery has not helped.
    const keepsFailing = this.failed.filter((key) => key.includes(' other ')).length > 1;
    for (const key of failures.map(keyOf))
      assert(this.failed.includes(key) && (keepsFailing || !key.includes(' other ')), `${key} is counted`);
    for (const key of [...actions, ...(trial?.actions ?? [])].map(keyOf))
      assert(this.ran.includes(key) || key.includes(' fence '), `${key} did not run`);
    assert.equal(verdict === 'failed', reported.length + failures.length > 0);
    assert.equal(status, verdict === 'failed' ? 3 : 0);
    assert.equal(verdict === 'failed', failures.length > 0);
    if (verdict === 'failed') return;
    // A colleague's constraint can outweigh the destination.
    const places = deviations.flatMap((line) => [...line.matchAll(/^(\w+) is running on (\w+), not on/g)]);
    assert(verdict === 'as-planned' || this.lost || places.length > 0, 'it ended elsewhere for no reason');
    for (const [, name = '', node] of places) assert.deepEqual(this.site.reality.places(name), [node]);
    assert(verdict === 'as-planned' || this.lost || this.hasColleague || this.failed.length > 0, 'the plan was wrong');
    const monitors = this.ran.slice(this.ran.findLastIndex((key) => key.startsWith(`start ${id} `)));
    assert(
      monitors.some((key) => key.startsWith(`monitor ${id} `)),
      'the verdict precedes the first monitor',
    );
    assert(this.lost || this.site.reality.places(id).length === 1, `${id} does not run`);
  }

  private checkTrial({ verdict, trial }: Outcome, story: Story, cib: string, edits: readonly string[]): void {
    const configuration = cib.slice(0, cib.indexOf('<status'));
    assert(edits.length === 0 || configuration.includes('"colleague'), "the colleague's change is lost");
    assert.equal(trial?.state, verdict === 'failed' ? 'rolled-back' : 'confirmed');
    const isKept = trial?.kept !== undefined;
    assert(!isKept || edits.some((xml) => xml.includes('"extra"')), 'a part was kept needlessly');
    assert.equal(configuration.includes(story.mark), verdict !== 'failed' || isKept);
    if (this.failed.some((key) => key.includes(' other ')) && !this.lost && edits.length === 0)
      assert.match(cib, /fail-count-other/, 'an unrelated failure was cleaned up');
    if (verdict !== 'failed' || isKept) return;
    // Stickiness keeps a moved resource on the broken node, and a lost node may leave no other choice.
    if (story.mark === 'cli-prefer' && trial?.problems.some((line) => line.startsWith('failed after the rollback'))) {
      assert(this.failed.filter((key) => key.includes(` ${story.id} `)).length > 1, 'it did not fail again');
      return;
    }
    const isOnlyOther = trial?.problems.every((line) => line.startsWith('not running: other '));
    assert(trial?.recovered || (isOnlyOther && this.failed.some((key) => key.includes(' other '))), 'no recovery');
    for (const id of SERVICES) assert.equal(this.site.reality.places(id).length, 1, `${id} does not run`);
    assert.doesNotMatch(cib, /fail-count-(?!other)/);
  }

  /** @returns the verdict, and what else happened */
  async play(): Promise<string[]> {
    const { site, random, events } = this;
    await this.setUp();
    // The last result of the set-up may not have reached every node yet.
    this.ran.splice(0, this.ran.length - 1);
    const client = random.pick([...site.machines.values()].filter((each) => each !== site.dc));
    const story = this.drawStory();
    const rollbackOnFailure = random.chance(0.6);
    this.breakAgents(story);
    const edits = this.interfere(story, client);
    const answer = await runCrm(site, client, this.home, story.line, { follow: true, rollbackOnFailure });
    try {
      this.checkVerdict(answer.outcome, answer.status.code, story);
      if (rollbackOnFailure) {
        await site.timeline.play(this.lost ? 60_000 : 3000);
        this.checkTrial(answer.outcome, story, (await this.reply(site.query(client))) ?? '', edits);
      }
    } catch (error) {
      const message = (error as Error).message.slice(0, 300);
      throw new Error([message, ...events, ...edits, `lost: ${this.lost}`, JSON.stringify(answer)].join('\n'));
    }
    const { verdict, trial } = answer.outcome;
    const isOtherFailing = this.failed.filter((key) => key.includes(' other ')).length > 1;
    const circumstances = [this.lost && 'lost DC', edits.length > 0 && 'colleague', isOtherFailing && 'other fails'];
    return [verdict, trial?.state, story.id === 'extra' && 'new resource', ...circumstances].filter(Boolean);
  }
}

/**
 * @param home a directory for crm's files
 * @throws if the verdict or the rollback is wrong
 */
export async function judgeOutcome(seed: number, home: string): Promise<string[]> {
  await loadEngine();
  return new OutcomeRun(new Random(seed), home).play();
}
