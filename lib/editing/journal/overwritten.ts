/** Whether later commits have overwritten a change: then making it again would alter the configuration. */
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { queryCib } from '../../clients/cib/find.js';
import { changedObjects, type ObjectChange } from '../objects/changes.js';
import { type Edits, mergeConfigurations, theirsFor } from '../workspace/merge.js';
import { configurationAt, entriesAfter, readJournal, revisionIn, revisionOf } from './past.js';

export interface Overwritten {
  /** The ids of the objects whose written values are no longer in effect. */
  readonly objects: readonly string[];
  /** The first that lacks one of them. Without a history, the present one. */
  readonly revision: string;
}

const includes = (whole: Element | undefined, part: Element): boolean =>
  whole !== undefined &&
  part.attributes().every(([name, value]) => whole.get(name) === value) &&
  part.elements().every((child) => whole.elements(child.name).some((each) => includes(each, child)));

/** @param written the revision that the edits led to */
export async function overwrittenSince(
  client: CibClient,
  { base, cib, renames }: Edits,
  written: string,
): Promise<Overwritten | undefined> {
  const edits = { base, cib, renames };
  const own = new Map(changedObjects(base, cib, renames).map((object) => [object.id, object]));
  // The merge takes a new object as a whole, with its place, so it would also undo what a later commit has added.
  const isLost = ({ id, earlier: present }: ObjectChange): boolean => {
    const object = own.get(id);
    return object !== undefined && (object.change !== 'create' || !includes(present?.element, object.element));
  };
  const lostIn = async (later: Element): Promise<string[]> => {
    const again = await mergeConfigurations(edits, await theirsFor(client, edits, later), 'mine');
    return changedObjects(later, again.cib)
      .filter(isLost)
      .map(({ id }) => id);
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
