import { readdirSync } from 'node:fs';
import type { Element } from '../../../cib/xml/element.js';

/**
 * pcs validates crm_mon's XML against the API schema installed on the host, and rejects unknown attributes. If that
 * schema is from an older Pacemaker, the output for pcs omits the newer attributes.
 */

const SCHEMAS = '/usr/share/pacemaker/api';
const PCS: ReadonlySet<string> = new Set(['pcs', 'pcsd', 'pcs_internal']);

/** Attributes by element, with the minor API version (2.x) that introduced them. */
const SINCE: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  bundle: { maintenance: 28 },
  clone: { maintenance: 28 },
  cluster_options: { 'fencing-enabled': 42, 'fencing-timeout-ms': 42 },
  group: { maintenance: 28 },
  last_update: { origin: 27 },
  resource: { maintenance: 28, removed: 41 },
  resource_history: { removed: 41 },
  stack: { 'pacemakerd-state': 26 },
};
/** Before this version a ticket was shown without attributes of its own. */
const TICKET_ATTRIBUTES_SINCE = 35;
const BASIC_TICKET_ATTRIBUTES: ReadonlySet<string> = new Set(['id', 'status', 'standby', 'last-granted']);

/** Whether a command line runs pcs, possibly through an interpreter. */
export const isPcs = (commandLine: readonly string[]): boolean =>
  commandLine.slice(0, 4).some((word) => PCS.has(word.slice(word.lastIndexOf('/') + 1)));

/** The highest minor API version among the installed schemas; undefined if there are none. */
export function installedApi(directory = SCHEMAS): number | undefined {
  let names: string[];
  try {
    names = readdirSync(directory);
  } catch {
    return undefined;
  }
  const versions = names.map((name) => Number(/^[a-z-]+-2\.(\d+)\.rng$/.exec(name)?.[1] ?? Number.NaN));
  const known = versions.filter((version) => !Number.isNaN(version));
  return known.length === 0 ? undefined : Math.max(...known);
}

/** Removes the attributes that an API version lacks. */
export function reduceTo(version: number, roots: readonly Element[]): readonly Element[] {
  for (const root of roots) {
    for (const element of root.walk()) {
      for (const [name, since] of Object.entries(SINCE[element.name] ?? {})) {
        if (since > version) element.unset(name);
      }
      if (element.name !== 'ticket' || version >= TICKET_ATTRIBUTES_SINCE) continue;
      for (const [name] of [...element.attributes()]) if (!BASIC_TICKET_ATTRIBUTES.has(name)) element.unset(name);
    }
  }
  return roots;
}
