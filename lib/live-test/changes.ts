/**
 * The changes that a live test has made, and must take back. Each is saved before it is made, so that the next run can
 * take it back after a kill. The file is root's: a record in the CIB would let other users choose what root writes.
 */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { configurationOf, isSameConfiguration } from '../../cib/merge/configuration.js';
import { revertChange } from '../../cib/merge/revert.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { NODE_PATHS } from '../clients/node/access.js';
import { changesSince, revisionIn } from '../editing/journal.js';
import { Transaction } from '../editing/transaction.js';
import { readCurrent } from '../editing/workspace.js';
import { isUnreachable } from '../hosts/fanout.js';
import { tryParseJson } from '../os/json.js';
import { fits } from '../shape/check.js';
import { listOf, maybe, object, text, type ValueOf } from '../shape/shape.js';
import type { LiveContext } from './context.js';
import { CRASH, type Crash, clearCrash } from './crash.js';
import { fence } from './nodes.js';
import { readCluster } from './wait.js';

const FILE = `${NODE_PATHS.records}/live-test.json`;
const COMMENT = 'live test: ';
const MODE = 0o600;

const EDIT = object({
  text: text(),
  /** The configuration around the edit, as XML. */
  before: text(),
  after: text(),
});
type Edit = ValueOf<typeof EDIT>;

const SAVED = object({
  edits: listOf(EDIT),
  crashes: listOf(CRASH),
  /** The nodes that it has switched off. */
  off: listOf(text()),
  /** The nodes that it has cut off. Release 0.6.0 does not write it. */
  cut: maybe(listOf(text())),
});
type Saved = ValueOf<typeof SAVED>;

/** The ids of the pairs and location constraints that differ. */
function changedSettings(before: Element, after: Element): string[] {
  const settingsIn = (cib: Element): Map<string, string> =>
    new Map(
      [...cib.walk()]
        .filter(({ name }) => name === 'nvpair' || name === 'rsc_location')
        .map((each) => [each.id ?? '', serialize(each)]),
    );
  const old = settingsIn(before);
  const now = settingsIn(after);
  return [...new Set([...old.keys(), ...now.keys()])].filter((id) => old.get(id) !== now.get(id));
}

export class OwnChanges {
  /** @param node keeps the file */
  constructor(
    private readonly live: LiveContext,
    readonly node: string,
    private saved: Saved = { edits: [], crashes: [], off: [] },
  ) {}

  /**
   * The changes of an earlier run on a node.
   * @throws CibError `EINVAL` if its file is damaged
   */
  static async leftOn(live: LiveContext, node: string): Promise<OwnChanges> {
    const text = (await live.setup.runner.read(node, FILE))?.toString();
    if (text === undefined) return new OwnChanges(live, node);
    const saved = tryParseJson(text);
    if (fits(saved, SAVED)) return new OwnChanges(live, node, saved);
    throw new CibError('EINVAL', `${node}: ${FILE} is damaged`, {}, [
      "Undo the changes of the last live test, which 'crm cib log' lists, and delete the file",
    ]);
  }

  get texts(): string[] {
    const { edits, crashes, off, cut } = this.saved;
    return [
      ...edits.map(({ text }) => text),
      ...crashes.map(({ resource, node }) => `fail monitor of ${resource} on ${node}`),
      ...off.map((node) => `fail ${node}: taking this back switches the node on`),
      ...(cut ?? []).map((node) => `split ${node}`),
    ];
  }

  /** @param base the CIB from which `configuration` was made */
  async edit(text: string, base: Element, configuration: Element): Promise<void> {
    const cib = base.cloneShallow();
    cib.append(configuration.clone());
    if (isSameConfiguration(base, cib)) return;
    const edit = { text, before: serialize(configurationOf(base)), after: serialize(cib) };
    this.live.setup.interruption.check();
    await this.save({ edits: [...this.saved.edits, edit] });
    const { context } = this.live.setup;
    const note = { comment: `${COMMENT}${text}` };
    await new Transaction(
      await context.cib(),
      { base, cib },
      { now: () => context.now(), checks: 'none', note },
    ).commit();
  }

  willCrash(crash: Crash): Promise<void> {
    return this.save({ crashes: [...this.saved.crashes, crash] });
  }

  get off(): readonly string[] {
    return this.saved.off;
  }

  async switchOff(node: string, cluster: Cluster): Promise<void> {
    this.live.setup.interruption.check();
    this.live.setup.note(`  switching ${node} off; if you kill this command, run 'stonith_admin --unfence ${node}'`);
    await this.save({ off: [...this.off, node] });
    await fence(this.live, cluster, node, 'test', 'off');
  }

  /** Leaves out the nodes that the test has not switched off. */
  async switchOn(nodes: readonly string[]): Promise<void> {
    for (const node of nodes.filter((each) => this.off.includes(each))) {
      const cluster = await readCluster(this.live.setup);
      await fence(this.live, cluster, node, 'test', 'on').catch((error) => {
        // A broken device may not have switched it off either.
        if (cluster.nodes.some((each) => each.name === node && !hasJoined(each))) throw error;
      });
      await this.save({ off: this.off.filter((each) => each !== node) });
    }
  }

  async cutOff(node: string, seconds: number): Promise<void> {
    this.live.setup.interruption.check();
    this.live.setup.note(`  cutting ${node} off for at most ${seconds} seconds`);
    await this.save({ cut: [node] });
    await this.live.filter.cut(node, seconds);
  }

  async heal(): Promise<void> {
    for (const node of this.saved.cut ?? []) {
      await this.live.filter.heal(node).catch((error) => {
        // The node is off or booting, which removes its filter. Otherwise the deadline does.
        if (!isUnreachable(error)) throw error;
      });
      await this.save({ cut: [] });
    }
  }

  /**
   * Gives up the edits whose settings someone has written since: an equal value is then theirs.
   * @returns their texts
   */
  async dropOverwritten(): Promise<string[]> {
    const client = await this.live.setup.context.cib();
    const dropped: Edit[] = [];
    for (const edit of this.saved.edits) {
      const before = parseXml(edit.before);
      const ids = changedSettings(before, parseXml(edit.after));
      const later = (await changesSince(client, revisionIn(before))).filter(
        ({ comment }) => !comment?.startsWith(COMMENT),
      );
      if (later.some(({ patch }) => ids.some((id) => patch.includes(` id="${id}"`)))) dropped.push(edit);
    }
    if (dropped.length > 0) await this.save({ edits: this.saved.edits.filter((each) => !dropped.includes(each)) });
    return dropped.map(({ text }) => text);
  }

  /** Reverts the edits in one commit. As in the rollback of a trial, other people's later changes stay. */
  private async revert(): Promise<void> {
    const { edits } = this.saved;
    if (edits.length === 0) return;
    const client = await this.live.setup.context.cib();
    const note = { comment: `${COMMENT}take back ${edits.map(({ text }) => text).join('; ')}`.slice(0, 200) };
    const { cib: base } = await readCurrent(client);
    const cib = edits.reduceRight(
      (later, { before, after }) => revertChange(parseXml(before), parseXml(after), later).cib,
      base,
    );
    const now = (): Date => this.live.setup.context.now();
    await new Transaction(client, { base, cib }, { now, checks: 'none', note, prefer: 'theirs' }).commit();
    await this.save({ edits: [] });
  }

  /** A part that fails does not hold up the others. */
  async takeBack(): Promise<void> {
    const errors: unknown[] = [];
    const keep = (error: unknown): void => void errors.push(error);
    await this.heal().catch(keep);
    await this.revert().catch(keep);
    for (const node of this.off) await this.switchOn([node]).catch(keep);
    for (const crash of this.saved.crashes) {
      const forget = () => this.save({ crashes: this.saved.crashes.filter((each) => each !== crash) });
      await clearCrash(this.live.setup, crash).then(forget).catch(keep);
    }
    if (errors.length > 0) throw errors[0];
  }

  private async save(change: Partial<Saved>): Promise<void> {
    this.saved = { ...this.saved, ...change };
    // Unlike the engine's runner, this one also works after Ctrl-C.
    await (await this.live.setup.context.runner()).write(this.node, FILE, `${JSON.stringify(this.saved)}\n`, MODE);
  }
}
