/**
 * The changes that a live test has made, and must take back. Each is saved before it is made, so that the next run can
 * take it back after a kill. The file is root's: a record in the CIB would let other users choose what root writes.
 */
import { configurationOf, isSameConfiguration } from '../../cib/merge/configuration.js';
import { revertChange } from '../../cib/merge/revert.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import { retrying } from '../clients/cib/retry.js';
import { NODE_PATHS } from '../clients/node/access.js';
import { commit, readCurrent, writeOver } from '../editing/workspace.js';
import type { Setup } from '../hosts/setup.js';
import { isText, listOf, record } from '../ipc/shape.js';
import { tryParseJson } from '../os/json.js';
import { type Crash, clearCrash } from './crash.js';

const FILE = `${NODE_PATHS.records}/live-test.json`;
const MODE = 0o600;

export interface Edit {
  readonly text: string;
  /** The configuration around the edit, as XML. */
  readonly before: string;
  readonly after: string;
}

interface Saved {
  readonly edits: readonly Edit[];
  readonly crashes: readonly Crash[];
}

const isSaved = record({
  edits: listOf(record({ text: isText, before: isText, after: isText })),
  crashes: listOf(record({ resource: isText, node: isText, failCount: Number.isInteger })),
});

export class OwnChanges {
  /** @param node keeps the file */
  constructor(
    private readonly setup: Setup,
    readonly node: string,
    private saved: Saved = { edits: [], crashes: [] },
  ) {}

  /** The changes of an earlier run on a node. @throws CibError `EINVAL` if its file is damaged */
  static async leftOn(setup: Setup, node: string): Promise<OwnChanges> {
    const text = (await setup.runner.read(node, FILE))?.toString();
    if (text === undefined) return new OwnChanges(setup, node);
    const saved = tryParseJson(text);
    if (isSaved(saved)) return new OwnChanges(setup, node, saved as Saved);
    throw new CibError('EINVAL', `${node}: ${FILE} is damaged`, {}, [
      "Undo the changes of the last live test, which 'crm cib log' lists, and delete the file",
    ]);
  }

  get texts(): string[] {
    const { edits, crashes } = this.saved;
    return [
      ...edits.map(({ text }) => text),
      ...crashes.map(({ resource, node }) => `fail monitor of ${resource} on ${node}`),
    ];
  }

  /** @param base the CIB from which `configuration` was made @returns undefined if nothing differs */
  async edit(text: string, base: Element, configuration: Element): Promise<Edit | undefined> {
    const cib = base.cloneShallow();
    cib.append(configuration.clone());
    if (isSameConfiguration(base, cib)) return undefined;
    const edit = { text, before: serialize(configurationOf(base)), after: serialize(cib) };
    await this.save({ edits: [...this.saved.edits, edit] });
    await commit(await this.setup.context.cib(), { base, cib }, { note: { comment: `live test: ${text}` } });
    return edit;
  }

  willCrash(crash: Crash): Promise<void> {
    return this.save({ crashes: [...this.saved.crashes, crash] });
  }

  /** Reverts edits in one commit. As in the rollback of a trial, other people's later changes stay. */
  async revert(edits: readonly Edit[]): Promise<void> {
    if (edits.length === 0) return;
    const client = await this.setup.context.cib();
    const note = { comment: `live test: take back ${edits.map(({ text }) => text).join('; ')}`.slice(0, 200) };
    await retrying(
      () => readCurrent(client),
      async (current) => {
        const cib = edits.reduceRight(
          (later, { before, after }) => revertChange(parseXml(before), parseXml(after), later).cib,
          current.cib,
        );
        return () => writeOver(client, current, { cib, renames: [] }, { note });
      },
    );
    await this.save({ edits: this.saved.edits.filter((each) => !edits.includes(each)) });
  }

  async takeBack(): Promise<void> {
    await this.revert(this.saved.edits);
    for (const crash of this.saved.crashes) {
      await clearCrash(this.setup, crash);
      await this.save({ crashes: this.saved.crashes.slice(1) });
    }
  }

  private async save(change: Partial<Saved>): Promise<void> {
    this.saved = { ...this.saved, ...change };
    await this.setup.runner.write(this.node, FILE, `${JSON.stringify(this.saved)}\n`, MODE);
  }
}
