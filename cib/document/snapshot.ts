/**
 * A snapshot is a CIB file with one more element in its status section, where the schema allows any content. So it
 * works wherever a CIB file does, and survives edits of the configuration.
 */
import { CibError } from '../result/error.js';
import { Element } from '../xml/element.js';

export const SNAPSHOT_ELEMENT = 'metronome_snapshot';
const FORMAT = '1';

export interface Snapshot {
  /** The metadata of each agent, by its full name. */
  readonly agents: ReadonlyMap<string, string>;
  /** The installed agents whose metadata it lacks. Release 0.5.0 did not record them. */
  readonly omitted: readonly string[] | undefined;
  /** The names of systemd's unit files, including templates. Releases up to 0.6.0 did not record them. */
  readonly units?: readonly string[] | undefined;
  /** The quorum votes as JSON; undefined if they could not be read. */
  readonly votes: string | undefined;
  /** ACLs restricted the user who took it. */
  readonly isPartial?: boolean;
}

export function snapshotElement({ agents, omitted, units, votes, isPartial }: Snapshot): Element {
  const element = new Element(SNAPSHOT_ELEMENT, { format: FORMAT, ...(votes !== undefined && { votes }) });
  if (omitted) element.set('omitted', omitted.join(' '));
  if (units) element.set('units', units.join(' '));
  if (isPartial) element.set('partial', 'true');
  for (const [name, metadata] of agents) element.append(new Element('agent', { name, metadata }));
  return element;
}

/** @throws CibError if the format is unknown */
export function snapshotIn(cib: Element): Snapshot | undefined {
  const element = cib.child('status')?.child(SNAPSHOT_ELEMENT);
  if (!element) return undefined;
  const format = element.get('format');
  if (format !== FORMAT)
    throw new CibError(
      'EPROTONOSUPPORT',
      `unsupported snapshot format '${format ?? ''}': this release reads format ${FORMAT}`,
    );
  const agents = element
    .elements('agent')
    .map((agent) => [agent.get('name') ?? '', agent.get('metadata') ?? ''] as const);
  return {
    agents: new Map(agents),
    omitted: element.get('omitted')?.split(' '),
    units: element.get('units')?.split(' '),
    votes: element.get('votes'),
    isPartial: element.get('partial') === 'true',
  };
}
