import { unpackNvpairs } from '../rules/nvpairs.js';
import { localFromEpoch } from '../time/local.js';
import type { Element } from '../xml/element.js';

/** The cluster property set that takes precedence over all others. */
export const BOOTSTRAP_SET_ID = 'cib-bootstrap-options';

/**
 * The configured cluster options, with rules evaluated.
 * @param now milliseconds since 1970-01-01 UTC
 */
export function configuredOptions(cib: Element, now: number): ReadonlyMap<string, string> {
  const section = cib.child('configuration')?.child('crm_config');
  if (!section) return new Map();
  const context = { now: localFromEpoch(Math.floor(now / 1000)) };
  return unpackNvpairs(section, 'cluster_property_set', context, { firstId: BOOTSTRAP_SET_ID }).values;
}
