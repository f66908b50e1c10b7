/** Whether later commits have overwritten a change: then making it again would alter the configuration. */
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { queryCib } from '../../clients/cib/find.js';
import { changedObjects } from '../objects/changes.js';
import { type Edits, mergeConfigurations, theirsFor } from '../workspace/merge.js';
import { configurationAt, entriesAfter, readJournal, revisionIn, revisionOf } from './past.js';

export interface Overwritten {
  /** The ids of the objects whose written values are no longer in effect. */
  readonly objects: readonly string[];
  /** The first that lacks one of them. Without a history, the present one. */
  readonly revision: string;
}

/** @param written the revision that the edits led to */
export async function overwrittenSince(
  client: CibClient,
  { base, cib, renames }: Edits,
  written: string,
): Promise<Overwritten | undefined> {
  const edits = { base, cib, renames };
  const lostIn = async (later: Element): Promise<string[]> => {
    const again = await mergeConfigurations(edits, await theirsFor(client, edits, later), 'mine');
    return changedObjects(later, again.cib).map(({ id }) => id);
  };
  const current = await queryCib(client);
  const objects = await lostIn(current);
  if (objects.length === 0) return undefined;
  const firstLacking = async (): Promise<string | undefined> => {
    const journal = await readJournal(client, { configuration: true });
    for (const revision of entriesAfter(journal, written).map(({ to }) => revisionOf(to)))
      if ((await lostIn(configurationAt(journal, revision))).some((id) => objects.includes(id))) return revision;
    return undefined;
  };
  return { objects, revision: (await firstLacking().catch(ignoreCibError)) ?? revisionIn(current) };
}
