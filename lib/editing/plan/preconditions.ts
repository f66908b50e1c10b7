/** What edits assume about the configuration that they are written over. Force overrides none of it. */
import { CibError } from '../../../cib/result/error.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { Configuration } from '../workspace/configuration.js';
import type { Current } from '../workspace/current.js';

/** A version of the configuration. A change of the status leaves it alone. */
export type ConfigurationVersion = Pick<Current['version'], 'adminEpoch' | 'epoch'>;

export interface Preconditions {
  readonly ifRevision?: ConfigurationVersion | undefined;
  /** Objects that must not exist. A merge alone would accept an equal one. */
  readonly ifAbsent?: readonly Pick<ConfiguredObject, 'kind' | 'id'>[] | undefined;
}

/** As `cib log` prints the change that made this version. */
export const revisionText = ({ adminEpoch, epoch }: ConfigurationVersion): string => `${adminEpoch}.${epoch}.0`;

const outdated = (problem: string): CibError => new CibError('ESTALE', `${problem}; nothing was changed`);

/** @throws CibError `ESTALE` */
export function checkPreconditions({ ifRevision, ifAbsent = [] }: Preconditions, current: Current): void {
  // By the root's version, an equal edit between the two reads would leave nothing to write, and so pass.
  const { cib, sectionVersion: version } = current;
  if (ifRevision && revisionText(ifRevision) !== revisionText(version))
    throw outdated(`the configuration is now at revision ${revisionText(version)}, not ${revisionText(ifRevision)}`);
  if (ifAbsent.length === 0) return;
  const configuration = new Configuration(cib);
  const taken = ifAbsent.find(({ kind, id }) => configuration.findAs(kind, id));
  if (taken) throw outdated(`another client has created ${taken.kind.name} ${taken.id}`);
}
