/** Where the DC is taking resources. The status section and a transition graph have the same list. See docs/design/destinations.md. */
import { Element } from '../xml/element.js';

export const DESTINATIONS = 'destinations';
const DESTINATION = 'destination';

export interface Destination {
  /** A primitive. An anonymous instance has no number. */
  readonly resource: string;
  readonly node: string;
  /** Set if it is to be promoted: `former` if it was promoted there before. */
  readonly primary?: 'new' | 'former' | undefined;
  /** Seconds since 1970 at which the record expires. */
  readonly until: number;
  /** Its transition does not take the resource there, so the record outlasts it. */
  readonly waits: boolean;
}

export const destinationKey = (resource: string, node: string): string => `${resource}:${node}`;

/** @param parent a status section or a transition graph */
export const destinationsIn = (parent: Element | undefined): Destination[] | undefined =>
  parent?.child(DESTINATIONS)?.elements(DESTINATION).map(readDestination);

function readDestination(element: Element): Destination {
  const primary = element.get('primary');
  return {
    resource: element.get('resource') ?? '',
    node: element.get('node') ?? '',
    primary: primary === 'new' || primary === 'former' ? primary : undefined,
    until: Number(element.get('until')),
    waits: element.get('waits') === 'true',
  };
}

const destinationXml = ({ resource, node, primary, until, waits }: Destination): Element =>
  new Element(DESTINATION, {
    resource,
    node,
    until: String(until),
    ...(primary && { primary }),
    ...(waits && { waits: 'true' }),
  });

export const destinationsXml = (destinations: readonly Destination[]): Element =>
  new Element(DESTINATIONS, {}, destinations.map(destinationXml));
