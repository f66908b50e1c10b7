/**
 * An edit of a stopped node's file that meets a running cluster. It loses the round, because its empty status would get
 * nodes fenced. If it is an edit of exactly the cluster's configuration, its node then submits it as a change.
 */
import { resolveRequest } from '../../cib/document/dropped.js';
import type { Request, Version } from '../../cib/operations/request.js';
import { guardedRequest } from '../../cib/patch/guarded.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { JournalEntry } from '../../lib/store/entry.js';
import { endsWithFile, foundationOf } from '../../lib/store/lineage.js';
import type { Rank } from './rank.js';

/** From this protocol version on, the members agree on what an edit is. */
export const EDITS_SINCE = 3;

/** Identifies a configuration by its history, its term and its version. */
export const configurationKey = (
  { configurationTerm, lineage }: Rank,
  { adminEpoch, epoch }: Pick<Version, 'adminEpoch' | 'epoch'>,
): string => [foundationOf(lineage)?.time, configurationTerm, adminEpoch, epoch].join(' ');

/** @returns the key of the configuration that was edited, if the edit is the last change of this one */
export function editedConfiguration(rank: Rank, { adminEpoch }: Version): string | undefined {
  const { isEdited, quorateEpoch } = rank.lineage;
  if (!isEdited || quorateEpoch === undefined || !endsWithFile(rank.lineage)) return undefined;
  return configurationKey(rank, { adminEpoch, epoch: quorateEpoch });
}

/** Replaces the configuration and resolves the notice of its loss. It fails if another change comes first. */
export function editRequest({ configuration = '' }: JournalEntry, notice: string, version: Version): Request {
  const edited = parseXml(configuration);
  const schema = new Element('cib', { 'validate-with': edited.get('validate-with') ?? 'none' });
  const { requests = [] } = guardedRequest(version.adminEpoch, version.epoch, { operation: 'modify', input: schema });
  const replacement: Request = { operation: 'replace', section: 'configuration', input: edited.child('configuration') };
  return { operation: 'transaction', requests: [...requests, replacement, resolveRequest([notice], 'restored')] };
}
