/**
 * Records the corosync.conf of an unfinished `pcs cluster setup` on the host that ran the command. Without the record,
 * an unfinished setup looks like an established cluster that is stopped or has lost a node.
 */

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { knownHostsFile } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import type { PcsContext } from '../cli/context.js';

const recordFile = (context: PcsContext): string => join(dirname(knownHostsFile(context)), 'unfinished-setup');

const withoutUuid = (text: string): string => text.replace(/cluster_uuid: \w+/, 'cluster_uuid:');

/** The recorded corosync.conf, if it equals `wanted` except for the random UUID. */
export function recordedSetup(context: PcsContext, wanted: string): string | undefined {
  const file = recordFile(context);
  if (!existsSync(file)) return undefined;
  const text = readFileSync(file, 'utf8');
  return withoutUuid(text) === withoutUuid(wanted) ? text : undefined;
}

/** @param text undefined once the setup has finished */
export function recordSetup(context: PcsContext, text: string | undefined): void {
  try {
    if (text === undefined) rmSync(recordFile(context), { force: true });
    else writeDurably(recordFile(context), text, 0o600);
  } catch (error) {
    context.reports.warning(`Unable to record the progress of the setup: ${(error as Error).message}`);
  }
}
