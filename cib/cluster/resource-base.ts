import { Candidates } from './model/candidates.js';
import type { ResourceBase } from './model/resource.js';
import { Role } from './model/role.js';

export type InitialFields = Pick<
  ResourceBase,
  'cluster' | 'id' | 'xml' | 'originalXml' | 'operations' | 'parent' | 'meta' | 'utilization'
>;

/**
 * A resource with its configuration and default state. Each kind extends it, so that the compiler gives all fields
 * fixed places. `Object.assign` on a resource would make every access to any resource a lookup by name.
 */
export abstract class BlankResource implements ResourceBase {
  readonly cluster: ResourceBase['cluster'];
  readonly id: ResourceBase['id'];
  readonly xml: ResourceBase['xml'];
  readonly originalXml: ResourceBase['originalXml'];
  readonly operations: ResourceBase['operations'];
  readonly parent: ResourceBase['parent'];
  readonly meta: ResourceBase['meta'];
  readonly utilization: ResourceBase['utilization'];
  configured: ResourceBase['configured'] = undefined;
  historyId: ResourceBase['historyId'] = undefined;
  readonly children: ResourceBase['children'] = [];
  readonly parameterCache: ResourceBase['parameterCache'] = new Map();
  priority: ResourceBase['priority'] = 0;
  stickiness: ResourceBase['stickiness'] = 0;
  failureTimeoutMs: ResourceBase['failureTimeoutMs'] = 0;
  migrationThreshold: ResourceBase['migrationThreshold'] = 1_000_000;
  remoteReconnectMs: ResourceBase['remoteReconnectMs'] = 0;
  multipleActive: ResourceBase['multipleActive'] = 'stop_start';
  requires: ResourceBase['requires'] = 'nothing';
  managed: ResourceBase['managed'] = true;
  isConfiguredManaged: ResourceBase['isConfiguredManaged'] = true;
  maintenance: ResourceBase['maintenance'] = false;
  critical: ResourceBase['critical'] = true;
  notify: ResourceBase['notify'] = false;
  unique: ResourceBase['unique'] = true;
  promotable: ResourceBase['promotable'] = false;
  migratable: ResourceBase['migratable'] = false;
  exclusiveProbes: ResourceBase['exclusiveProbes'] = false;
  remoteNestingAllowed: ResourceBase['remoteNestingAllowed'] = false;
  blocked: ResourceBase['blocked'] = false;
  failed: ResourceBase['failed'] = false;
  failureIgnored: ResourceBase['failureIgnored'] = false;
  removed: ResourceBase['removed'] = false;
  leaving: ResourceBase['leaving'] = false;
  removedContained: ResourceBase['removedContained'] = false;
  startPending: ResourceBase['startPending'] = false;
  mayBePromoted: ResourceBase['mayBePromoted'] = false;
  stopUnexpected: ResourceBase['stopUnexpected'] = false;
  stopIfFailed: ResourceBase['stopIfFailed'] = false;
  fenceDevice: ResourceBase['fenceDevice'] = false;
  isRemoteConnection: ResourceBase['isRemoteConnection'] = false;
  isReplicaContainer: ResourceBase['isReplicaContainer'] = false;
  role: ResourceBase['role'] = Role.stopped;
  activeNodes: ResourceBase['activeNodes'] = [];
  readonly probed: ResourceBase['probed'] = new Map();
  pendingAction: ResourceBase['pendingAction'] = undefined;
  pendingNode: ResourceBase['pendingNode'] = undefined;
  lockNode: ResourceBase['lockNode'] = undefined;
  lockTime: ResourceBase['lockTime'] = 0;
  migrationSource: ResourceBase['migrationSource'] = undefined;
  abandonedSource: ResourceBase['abandonedSource'] = undefined;
  migrationTarget: ResourceBase['migrationTarget'] = undefined;
  readonly danglingMigrationSources: ResourceBase['danglingMigrationSources'] = [];
  container: ResourceBase['container'] = undefined;
  readonly contained: ResourceBase['contained'] = [];
  candidates: ResourceBase['candidates'] = new Candidates();
  banned: ResourceBase['banned'] = false;
  nextRole: ResourceBase['nextRole'] = Role.unknown;
  assigned: ResourceBase['assigned'] = undefined;
  assignedScore: ResourceBase['assignedScore'] = 0;
  unassigned: ResourceBase['unassigned'] = true;
  assigning: ResourceBase['assigning'] = false;
  updatingCandidates: ResourceBase['updatingCandidates'] = false;
  promotionPriority: ResourceBase['promotionPriority'] = 0;
  readonly locations: ResourceBase['locations'] = [];
  readonly tickets: ResourceBase['tickets'] = [];
  readonly thisWithColocations: ResourceBase['thisWithColocations'] = [];
  readonly withThisColocations: ResourceBase['withThisColocations'] = [];
  scheduling: ResourceBase['scheduling'] = undefined;
  readonly actions: ResourceBase['actions'] = [];
  readonly actionsByTask: ResourceBase['actionsByTask'] = new Map();
  actionChanges: ResourceBase['actionChanges'] = 0;
  restarting: ResourceBase['restarting'] = false;
  parameterChange: ResourceBase['parameterChange'] = undefined;
  reload: ResourceBase['reload'] = false;
  visited: ResourceBase['visited'] = false;

  constructor(fields: InitialFields) {
    this.cluster = fields.cluster;
    this.id = fields.id;
    this.xml = fields.xml;
    this.originalXml = fields.originalXml;
    this.operations = fields.operations;
    this.parent = fields.parent;
    this.meta = fields.meta;
    this.utilization = fields.utilization;
  }
}
