/** The file that says which nodes may hold the latest acknowledged change. See docs/design/replication.md. */
import { type Files, replaceFile } from '../os/fs/files.js';
import { tryParseJson } from '../os/json.js';
import { fits } from '../shape/check.js';
import { flag, listOf, maybe, number, object, type ValueOf } from '../shape/shape.js';

/** An operator lets these members go on without the other nodes. */
export const ACCEPTANCE = object({
  /** In Unix milliseconds. */
  time: number(),
  nodes: listOf(number()),
});
export type Acceptance = ValueOf<typeof ACCEPTANCE>;

export const CUSTODIANS = object({
  /** The latest term that this node knows to have been established. */
  term: number(),
  /** The ids of that term's members, without those that have stopped cleanly since. */
  nodes: listOf(number()),
  /** The members of each later term, which may have been established without this node's knowledge. */
  attempts: listOf(listOf(number())),
  /** Custody has been handed to all configured nodes, or may have been, so a clean stop removes no node. */
  isHandedOver: maybe(flag()),
  /** This node's own. Peers do not adopt it. */
  acceptance: maybe(ACCEPTANCE),
});
export type Custodians = ValueOf<typeof CUSTODIANS>;

const FILE = 'custodians';

export async function writeCustodians(files: Files, directory: string, custodians: Custodians): Promise<void> {
  await replaceFile(files, `${directory}/${FILE}`, [Buffer.from(`${JSON.stringify(custodians)}\n`)]);
  await files.syncDirectory(directory);
}

/** @param term the journal's latest; a file of a later one describes a CIB that has been replaced */
export async function readCustodians(files: Files, directory: string, term: number): Promise<Custodians | undefined> {
  if (!(await files.list(directory)).includes(FILE)) return undefined;
  const stored = tryParseJson((await files.read(`${directory}/${FILE}`)).toString());
  return fits(stored, CUSTODIANS) && stored.term <= term ? stored : undefined;
}
