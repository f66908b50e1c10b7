/** Helpers for the commands that change or distribute corosync.conf. */

import { existsSync } from 'node:fs';
import { CibError } from '../../../cib/result/error.js';
import { parseLeniently, type Section } from '../../../lib/corosync/document.js';
import { quorumOption, votesIn } from '../../../lib/corosync/votes.js';
import { configurationFile, configurationText, writeConfiguration } from '../../../lib/hosts/corosync/file.js';
import { rejectionOf } from '../../../lib/hosts/corosync/validate.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { isLab } from '../../../lib/os/lab.js';
import type { Session } from '../../session.js';
import { setupFor } from '../cluster/host-engine.js';

export const engineFor = (session: Session, dryRun: boolean): Promise<Setup> =>
  setupFor(session, { quiet: !dryRun, yes: true, inLab: true, dryRun, sharesConnection: true });

/**
 * Adds the local host, whose host name may differ from its node name. A lab's client host is not added, since it has
 * no cluster files.
 */
export const withThisHost = ({ env, host }: Session, nodes: readonly string[]): readonly string[] =>
  nodes.includes(host) || (isLab(env) && env['METRONOME_NODE'] === undefined) ? nodes : [host, ...nodes];

/** @throws CibError `EINVAL` if Corosync rejects the local file, unless the operation is forced */
export async function checkLocalFile({ context, runner, isForced }: Setup): Promise<void> {
  const rejection = await rejectionOf(context, runner, undefined, configurationText(context.env));
  if (rejection && !isForced) throw rejection;
}

/**
 * Writes the local file, and warns of what it would do to the cluster.
 * @param before the text that was edited
 */
export async function saveLocalFile(session: Session, text: string, before?: string): Promise<void> {
  const { env } = session;
  const current = existsSync(configurationFile(env)) ? configurationText(env) : undefined;
  if (before !== undefined && current !== before)
    throw new CibError('EBUSY', 'Another command changed corosync.conf meanwhile: repeat the edit');
  writeConfiguration(text, env);
  const votesOf = (file: Section): string => JSON.stringify([votesIn(file), quorumOption(file, 'device.sync_timeout')]);
  if (current === undefined || votesOf(parseLeniently(current)) === votesOf(parseLeniently(text))) return;
  const { warnOfEdit } = await import('../../../lib/hosts/protection/edited.js');
  await warnOfEdit(await engineFor(session, false), current, text);
}
