/**
 * 0.8.0's marks for the nodes that have missed a change of a secret. The import of the secrets obeys them, and deletes
 * them. See docs/design/secrets.md.
 */
import type { Element } from '../xml/element.js';

/** A child of the status section, with a `resource` and a `node` name. It outlasts a restart of all nodes. */
export const OUTDATED_SECRET = 'outdated_secret';

export interface OutdatedSecret {
  /** For a ban, the top-level resource. */
  readonly resource: string;
  readonly node: string;
  /** The record or the ban. */
  readonly xml: Element;
}

export const isSecretBan = ({ name, id }: Element): boolean =>
  name === 'rsc_location' && id?.startsWith('cibsecret-outdated-') === true;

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

/** The nodes whose files of a primitive's secrets do not count. */
export function outdatedNodes(cib: Element, instance: string): string[] {
  const [id] = instance.split(':');
  const services = cib.child('configuration')?.child('resources')?.elements() ?? [];
  const names = (resource: string): boolean =>
    resource === id || services.some((top) => top.id === resource && top.some((part) => part.id === id));
  return outdatedSecretsIn(cib).flatMap(({ resource, node }) => (names(resource) ? node : []));
}
