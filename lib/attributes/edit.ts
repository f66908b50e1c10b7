import type { CallOptions } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { definitionsOf } from '../../cib/view/precedence.js';
import { setForModify, withoutRuleBased } from '../../cib/view/write.js';
import { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements, findReadable } from '../clients/cib/find.js';
import { overridesIn, overridesOf } from '../editing/settings/overrides.js';
import {
  type AttributeLocation,
  attributesPath,
  configuredOwnerPath,
  defaultSetId,
  newAttribute,
  type Selection,
  sectionOf,
  setElement,
} from './place.js';

/** Receives the messages of an attribute change. */
export interface Log {
  /** An informational line, omitted from XML and with --quiet. */
  note(line: string): void;
  error(line: string): void;
}

/** The selected nvpairs, in document order. @throws CibError `ENXIO` if there are none */
export async function findAttributes(
  client: CibClient,
  place: AttributeLocation,
  selection: Selection,
): Promise<Element[]> {
  const found = await findElements(client, attributesPath(place, selection));
  if (found.length === 0) throw new CibError('ENXIO');
  return found;
}

/**
 * Update an attribute, or create it with its parent elements. `NAME++` and `NAME+=N` increment the current score.
 * @throws CibError `ENOTUNIQ` if several match, or if the request fails
 */
export async function updateAttribute(
  client: CibClient,
  place: AttributeLocation,
  pair: Selection & { readonly value: string },
  log: Log,
): Promise<void> {
  const { name = '', value } = pair;
  const kind = setElement(place);
  const matches = await findElements(client, attributesPath(place, pair));
  const owner = pair.id === undefined && place.setId === undefined ? await readOwner(client, place) : undefined;
  const found = withoutRuleBased(owner, matches);
  if (found.length > 1) {
    reportMatches(found, pair, log);
    throw new CibError('ENOTUNIQ');
  }
  const chosen = owner && setForModify(owner, kind, name, defaultSetId(place));
  const input = found[0]
    ? nvpair({ ...pair, id: found[0].id }, pair.value)
    : newAttribute(place, pair, chosen, owner ? [owner] : await findReadable(client, attributesPath(place, {})));
  try {
    const section = sectionOf(place);
    await client.call({ operation: 'modify', section, input, options: { scoreUpdate: true, ...optionsFor(place) } });
  } catch (error) {
    if (error instanceof CibError) {
      // For an existing attribute, the message names the set only if the user did.
      const set = found[0] ? place.setId : (place.setId ?? setIdOf(input));
      const where = `section=${found[0] ? place.section : sectionOf(place)}, set=${set ?? '<null>'}`;
      log.error(`Error setting ${pair.name}=${pair.value} (${where}): ${error.rc.description}`);
    }
    throw error;
  }
  if (!owner || value.startsWith(`${name}+`) || value.startsWith('value+')) return;
  // The change adds no override, so most commands need no further query.
  const hasOtherDefinitions = definitionsOf(owner, kind, name).some((each) => each.pair.id !== found[0]?.id);
  const changed = (hasOtherDefinitions && (await readOwner(client, place))) || owner.cloneShallow();
  for (const text of await overridesIn(client, { owner: changed, kind, name, value })) log.error(`warning: ${text}`);
}

/**
 * Narrows several matches to the nvpair that an update would write, if that is unique. Warns of rules that override it.
 */
export async function preferUnconditional(
  client: CibClient,
  place: AttributeLocation,
  matches: Element[],
  log: Log,
): Promise<Element[]> {
  const owner = matches.length > 1 ? await readOwner(client, place) : undefined;
  const [pair, ...others] = withoutRuleBased(owner, matches);
  if (!owner || !pair || others.length > 0) return matches;
  const setting = { owner, kind: setElement(place), name: pair.get('name') ?? '', value: pair.get('value') };
  for (const text of overridesOf(setting)) log.error(`warning: ${text}`);
  return [pair];
}

/**
 * Reads the node or section that owns the attribute. If it has an id-ref, the whole configuration is read so that the
 * reference resolves.
 */
async function readOwner(client: CibClient, place: AttributeLocation): Promise<Element | undefined> {
  const path = configuredOwnerPath(place);
  const [owner] = path === undefined ? [] : await findReadable(client, path);
  if (!owner?.some((each) => each.has('id-ref'))) return owner;
  const [configuration] = await findReadable(client, '/cib/configuration');
  return (owner.name === 'node' ? configuration?.child('nodes') : configuration)?.child(owner.name, owner.id);
}

/**
 * Delete an attribute. If several nvpairs match, the rule-based ones are kept. If several matches still remain, they
 * are listed and nothing is deleted, which is not an error.
 * @throws CibError `ENXIO` if none matches, or if the request fails
 */
export async function deleteAttribute(
  client: CibClient,
  place: AttributeLocation,
  selection: Selection,
  log: Log,
): Promise<void> {
  let { id } = selection;
  if (id === undefined) {
    const matches = await findAttributes(client, place, selection);
    const found = matches.length > 1 ? withoutRuleBased(await readOwner(client, place), matches) : matches;
    if (found.length > 1) return reportMatches(found, selection, log);
    id = found[0]?.id;
  }
  await client.call({
    operation: 'delete',
    section: sectionOf(place),
    input: nvpair({ ...selection, id }),
    options: optionsFor(place),
  });
  const what = `${place.section} ${place.nodeId === undefined ? 'option' : 'attribute'}`;
  const set = place.setId === undefined ? '' : ` set=${place.setId}`;
  const name = selection.name === undefined ? '' : ` name=${selection.name}`;
  // As in Pacemaker, the id is printed only if it had to be looked up.
  log.note(`Deleted ${what}: id=${selection.id === undefined ? id : '(null)'}${set}${name}`);
}

/** Node attributes need no quorum: agents retry such writes until they time out, some from outside their own action. */
const optionsFor = ({ section }: AttributeLocation): CallOptions =>
  section === 'nodes' ? { withoutQuorum: true } : {};

function reportMatches(found: readonly Element[], { name }: Selection, log: Log): void {
  if (name === undefined) return;
  log.note(`Multiple attributes match name=${name}`);
  for (const pair of found) log.note(`  Value: ${pair.get('value') ?? '(null)'} \t(id=${pair.id ?? '<none>'})`);
}

function nvpair({ id, name }: Selection, value?: string): Element {
  const element = new Element('nvpair');
  for (const [attribute, content] of Object.entries({ id, name, value })) {
    if (content !== undefined) element.set(attribute, content);
  }
  return element;
}

/** Id of the set that directly holds the pair. */
function setIdOf(input: Element): string | undefined {
  for (const element of input.walk()) if (element.child('nvpair')) return element.id;
  return undefined;
}
