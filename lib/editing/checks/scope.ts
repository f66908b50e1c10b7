import type { Element } from '../../../cib/xml/element.js';
import { snapshotAgents } from '../../agents/snapshot.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { ObjectChange } from '../objects/changes.js';
import type { ConfiguredObject } from '../objects/configured.js';
import type { Edits } from '../workspace/merge.js';
import type { Workspace } from '../workspace/workspace.js';
import type { CheckFinding } from './finding.js';
import type { CheckSettings } from './settings.js';

/** The input of the checks of single objects. */
export interface ObjectScope {
  readonly workspace: Workspace;
  readonly settings: CheckSettings;
  /** The objects to check. */
  readonly objects: readonly ConfiguredObject[];
  /** The whole configuration is verified, not only a change. */
  readonly isWhole?: boolean;
  /** Leave out the checks that cost a pass over all objects. */
  readonly isLocal?: boolean;
}

/** The input of a check. */
export interface Scope extends ObjectScope {
  /** The edits of `workspace`, as the commit makes them. */
  readonly edits: Edits;
  readonly client: CibClient;
  readonly now: Date;
  readonly changes: readonly ObjectChange[];
  /** `refused`: the edits made it invalid. `invalid`: it already was. */
  readonly schema: 'valid' | 'unknown' | 'invalid' | 'refused';
  /** The findings of the earlier checks, including the problems that existed before the change. */
  readonly reported: readonly CheckFinding[];
}

/** The CIB that the change replaces. */
export const deployedCib = ({ settings, workspace }: Scope): Element => settings.deployed ?? workspace.base;

/** A snapshot stands for a cluster, whereas any other CIB file may be meant for a new one. */
export const isOnSnapshot = ({ client, settings }: Scope): boolean =>
  (client.original ?? client).backend === 'file' && snapshotAgents(settings.env) !== undefined;
