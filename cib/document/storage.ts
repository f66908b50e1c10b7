/** Status notices about nodes that cannot store the CIB. A node removes its notice once a write succeeds. */
import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';
import { noticesNamed, updateNotices } from './notices.js';

export const STORAGE_FAILURE = 'storage_failure';

export interface StorageFailure {
  readonly node: string;
  readonly reason: string;
}

const idOf = (node: string): string => `storage-failure-${node}`;

export const readStorageFailures = (notices: readonly Element[]): StorageFailure[] =>
  notices.map((notice) => ({ node: notice.get('node') ?? '', reason: notice.get('reason') ?? '' }));

export const storageFailuresIn = (cib: Element): StorageFailure[] =>
  readStorageFailures(noticesNamed(cib, STORAGE_FAILURE));

export const announceStorageFailure = ({ node, reason }: StorageFailure): Request =>
  updateNotices([new Element(STORAGE_FAILURE, { id: idOf(node), node, reason })]);

export const withdrawStorageFailure = (node: string): Request => ({
  operation: 'delete',
  section: 'status',
  input: new Element(STORAGE_FAILURE, { id: idOf(node) }),
});

/** Lines for the status commands. */
export function storageWarnings(failures: readonly StorageFailure[]): string[] {
  if (failures.length === 0) return [];
  return ['Nodes that cannot store the CIB:', ...failures.map(({ node, reason }) => `  * ${node}: ${reason}`)];
}
