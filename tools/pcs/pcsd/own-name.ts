import { hostname } from 'node:os';
import { ownNameIn } from '../../../lib/clients/node/own-name.js';
import { isSampleConfiguration } from '../../../lib/clients/node/wipe.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { parseCorosync, readCorosync, textOf } from '../corosync/file.js';
import { labOf } from './lab.js';

/**
 * The local node's name, which is also its name in known-hosts.
 * @throws Refused if corosync.conf cannot be read
 */
export function findOwnName(context: PcsContext): string | undefined {
  const { METRONOME_NODE: node } = context.env;
  if (node !== undefined || labOf(context)) return node;
  return ownNameIn(readCorosync(context));
}

/** The node name, or the host name on a host that is in no cluster. */
export function nodeOrHostName(context: PcsContext): string {
  const { METRONOME_NODE: node } = context.env;
  if (node !== undefined || labOf(context)) return node ?? hostname();
  try {
    const text = textOf(context);
    return (isSampleConfiguration(text) ? undefined : ownNameIn(parseCorosync(text))) ?? hostname();
  } catch (error) {
    if (error instanceof Refused) return hostname();
    throw error;
  }
}
