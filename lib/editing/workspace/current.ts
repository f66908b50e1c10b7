import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';

/** The configuration under its root, with an empty status. */
export interface Current {
  readonly cib: Element;
  readonly version: Version;
  /** That of the configuration section, which can be later than the root's. */
  readonly sectionVersion: Version;
}

/**
 * Leaves out the status, which may be much larger than the rest. If the configuration changes between the two queries,
 * a write over the result is refused as outdated.
 * @throws CibError `ENXIO` if there is no configuration
 */
export async function readCurrent(client: CibClient): Promise<Current> {
  const { readsWholeCib = false } = client;
  const { output: root, version } = await client.call({ operation: 'query', options: { noChildren: !readsWholeCib } });
  const { output: configuration, version: sectionVersion } = readsWholeCib
    ? { output: root?.child('configuration'), version }
    : await client.call({ operation: 'query', section: 'configuration' });
  if (root?.name !== 'cib' || !configuration) throw new CibError('ENXIO', 'No CIB!');
  const cib = root.cloneShallow();
  cib.append(configuration);
  cib.append(new Element('status'));
  return { cib, version, sectionVersion };
}
