/** The cluster that a configuration is meant for. */
import type { Element } from '../../../cib/xml/element.js';
import { snapshotAgents } from '../../agents/snapshot.js';
import type { Scope } from './scope.js';

/** The CIB that the change replaces. */
export const deployedCib = ({ settings, workspace }: Scope): Element => settings.deployed ?? workspace.base;

/** A snapshot stands for a cluster, whereas any other CIB file may be meant for a new one. */
export const isOnSnapshot = ({ client, settings }: Scope): boolean =>
  (client.original ?? client).backend === 'file' && snapshotAgents(settings.env) !== undefined;
