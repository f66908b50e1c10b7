/** The rank of a CIB file that the daemon has not written: an operator has edited, restored or installed it. */
import { diskDigest } from '../../cib/digest/digest.js';
import { hasResources } from '../../cib/document/empty.js';
import { type VersionTriple, versionOf } from '../../cib/patch/patchset.js';
import type { Element } from '../../cib/xml/element.js';
import { endsWithFile, withFile } from './lineage.js';
import type { Terms } from './recovery.js';

/** The CIB that the daemon stored last, as its base files and its journal describe it. */
export interface Predecessor extends Terms {
  readonly version: VersionTriple;
}

/**
 * A file that is at least as new as its predecessor is an edit of it. It inherits the predecessor's rank, and is
 * provisional until a majority has adopted it. Any other file starts a new history.
 * @param root gets a higher epoch than its predecessor if it is an edit
 */
export function adoptFile(root: Element, predecessor: Predecessor | undefined): Terms {
  const digest = diskDigest(root.child('configuration') ?? root);
  const [adminEpoch, epoch] = versionOf(root, [0, 0, 0]);
  if (!predecessor || !isEditOf(predecessor, adminEpoch, epoch, digest)) {
    const lastChanges = hasResources(root) ? withFile({}, digest, Math.max(epoch, 1)) : {};
    return { term: predecessor?.term ?? 0, configurationTerm: 0, lineage: { lastChanges } };
  }
  const { term, configurationTerm, lineage, version } = predecessor;
  const editedEpoch = adminEpoch === version[0] ? Math.max(epoch, version[1] + 1) : epoch;
  root.set('epoch', String(editedEpoch));
  const lastChanges = withFile(lineage?.lastChanges ?? {}, digest, Math.max(editedEpoch, 1));
  const quorateEpoch = lineage?.quorateEpoch ?? version[1];
  const isNewerEdit = epoch > version[1] && lineage?.quorateEpoch === undefined;
  return { term, configurationTerm, lineage: { lastChanges, quorateEpoch, isEdited: true }, isNewerEdit };
}

function isEditOf({ version, lineage }: Predecessor, adminEpoch: number, epoch: number, digest: string): boolean {
  // The daemon can crash after it has raised the epoch in a base file, but not yet in the CIB file.
  if (lineage?.isEdited && endsWithFile(lineage, digest)) return true;
  return (adminEpoch - version[0] || epoch - version[1]) >= 0;
}
