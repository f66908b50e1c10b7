/** The nodes that have missed a change of a resource's secret. See docs/design/secrets.md. */
import type { Element } from '../xml/element.js';

/** A child of the status section, with a `resource` and a `node` name. It outlasts a restart of all nodes. */
export const OUTDATED_SECRET = 'outdated_secret';

/** Begins the id of the constraint that stands for a record in Pacemaker, and in a CIB that 0.7.0 has stored. */
export const SECRET_BAN_PREFIX = 'cibsecret-outdated-';

export interface OutdatedSecret {
  /** For a ban, the top-level resource. */
  readonly resource: string;
  readonly node: string;
  /** The record or the ban. */
  readonly xml: Element;
}

export const isSecretBan = ({ name, id }: Element): boolean =>
  name === 'rsc_location' && id?.startsWith(SECRET_BAN_PREFIX) === true;

const read = (xml: Element, attribute: string): OutdatedSecret => ({
  resource: xml.get(attribute) ?? '',
  node: xml.get('node') ?? '',
  xml,
});

/** The records, and then the bans. Either may exist without the other. */
export function outdatedSecretsIn(cib: Element): OutdatedSecret[] {
  const records = cib.child('status')?.elements(OUTDATED_SECRET) ?? [];
  const constraints = cib.child('configuration')?.child('constraints')?.elements('rsc_location') ?? [];
  return [
    ...records.map((record) => read(record, 'resource')),
    ...constraints.filter(isSecretBan).map((ban) => read(ban, 'rsc')),
  ];
}
