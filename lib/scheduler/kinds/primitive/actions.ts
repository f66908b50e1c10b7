import { whereActive } from '../../../../cib/cluster/kinds/status.js';
import { note } from '../../../../cib/cluster/log.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Primitive } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { startAction } from '../../actions/create.js';
import { findActionsOn } from '../../actions/find.js';
import { abortDanglingMigrations, canMigrate, migrate } from '../../actions/migration.js';
import { probePrimitive } from '../../actions/probe.js';
import { createRecurring } from '../../actions/recurring.js';
import { restart, scheduleRoleChange } from '../../actions/roles.js';
import type { ActionMethods } from '../kind.js';

const SOURCE = 'pcmk__primitive_create_actions';

export const actions: ActionMethods<Primitive> = {
  createActions(primitive) {
    if (primitive.nextRole === Role.unknown) primitive.nextRole = primitive.assigned ? Role.started : Role.stopped;
    const active = whereActive(primitive);
    abortDanglingMigrations(primitive);

    const { assigned } = primitive;
    const current = active.node;
    const isMoving = current && assigned && current !== assigned && primitive.nextRole >= Role.started;
    let mayMigrate = Boolean(isMoving) && canMigrate(primitive, current);
    let needsStop = Boolean(isMoving);
    let multiplyActive = false;
    if (continuesMigration(primitive, current, mayMigrate, active.all)) {
      // The target is unchanged, so the partial migration continues.
    } else if (primitive.migrationSource || primitive.migrationTarget) {
      abandonMigration(primitive, active.all);
      needsStop = true;
      mayMigrate = false;
    } else {
      const { requires } = primitive;
      const needsFencing = requires === 'fencing' || requires === 'unfencing';
      multiplyActive = (needsFencing ? active.all : active.clean) > 1;
    }
    primitive.stopUnexpected = multiplyActive && keepsExpectedInstance(primitive);
    if (multiplyActive && handleMultiplyActive(primitive, active.all)) needsStop = true;

    // The graph must wait for the result of a pending start.
    if (primitive.startPending) startAction(primitive, assigned, true).alwaysInGraph = true;
    const needsPromote = needsPromotion(primitive, Boolean(isMoving));
    if (needsRecovery(primitive, Boolean(isMoving), current)) needsStop = true;
    restart(primitive, current, needsStop, needsPromote);
    scheduleRoleChange(primitive);
    createRecurring(primitive);
    if (mayMigrate && current) migrate(primitive, current);
  },

  probe: probePrimitive,
};

function continuesMigration(
  { migrationSource, migrationTarget, assigned }: Primitive,
  current: Node | undefined,
  mayMigrate: boolean,
  activeNodes: number,
): boolean {
  if (!migrationSource || !migrationTarget || !mayMigrate || activeNodes !== 2) return false;
  return current === migrationSource && assigned === migrationTarget;
}

function abandonMigration(primitive: Primitive, activeNodes: number): void {
  const { id, cluster, migrationSource, migrationTarget } = primitive;
  const from = migrationSource?.name ?? 'unspecified node';
  const to = migrationTarget?.name ?? 'unspecified node';
  const why =
    activeNodes > 2
      ? `is migrating from ${from} to ${to} and possibly active elsewhere`
      : `can no longer migrate from ${from} to ${to}`;
  note(cluster, 'notice', SOURCE, `Forcing recovery of ${id} because it ${why}`);
  // A finished migration looks unfinished once its target has lost its history, but the source has stopped.
  primitive.abandonedSource = primitive.activeNodes.find((node) => node === migrationSource);
  primitive.migrationSource = undefined;
  primitive.migrationTarget = undefined;
}

/** An instance that has failed is stopped anyway, so it must be started again like any other. */
function keepsExpectedInstance(primitive: Primitive): boolean {
  if (primitive.multipleActive !== 'stop_unexpected') return false;
  const mustStop = findActionsOn(primitive, 'stop', primitive.assigned).some(({ optional }) => !optional);
  return !(mustStop && primitive.cluster.safeguards);
}

/** Logs that a resource is multiply active. Returns whether it must be restarted. */
function handleMultiplyActive(primitive: Primitive, activeNodes: number): boolean {
  const { id, cluster, multipleActive, xml } = primitive;
  const attempt = RECOVERY_DESCRIPTIONS[multipleActive];
  const standard = xml.get('class') ?? 'Untyped';
  const text = `${standard} resource ${id} might be active on ${activeNodes} nodes (${attempt})`;
  note(cluster, 'error', SOURCE, text);
  const more =
    'For more information, see "What are multiply active resources?" at https://projects.clusterlabs.org/w/clusterlabs/faq/';
  note(cluster, 'notice', SOURCE, more);
  return multipleActive === 'stop_start' || multipleActive === 'stop_unexpected';
}

const RECOVERY_DESCRIPTIONS = {
  stop_start: 'attempting recovery',
  stop_unexpected: 'stopping unexpected instances',
  stop_only: 'stopping all',
  block: 'blocking',
} as const;

const needsPromotion = ({ failed, stopIfFailed, nextRole }: Primitive, isMoving: boolean): boolean =>
  !isMoving && failed && !stopIfFailed && nextRole === Role.promoted;

/** Whether a resource that stays where it is must be stopped, to be started again if it can. */
function needsRecovery(primitive: Primitive, isMoving: boolean, current: Node | undefined): boolean {
  if (isMoving) return false;
  if (primitive.failed) return primitive.stopIfFailed;
  if (primitive.blocked) return true;
  if (primitive.role <= Role.started || !current || !primitive.assigned) return false;
  return !startAction(primitive, primitive.assigned, true).optional;
}
