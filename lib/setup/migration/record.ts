import { join } from 'node:path';
import { BOOTSTRAP_SET_ID } from '../../../cib/options/read.js';
import { CibError } from '../../../cib/result/error.js';
import { CIB_DIRECTORY, CIB_FILE } from '../../../cib/store/disk.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Host } from '../../hosts/runner.js';
import type { Setup } from '../../hosts/setup.js';
import type { ActiveService, StackTools, TransientAttribute } from './stack.js';

export const MAINTENANCE = 'maintenance-mode';
/** Equivalent to `true`, which operators and tools set. The spelling marks the maintenance mode as ours. */
const MIGRATION_MAINTENANCE_VALUE = 'yes';
/** The cluster property that holds the record while a migration is unfinished. */
const RECORD_PROPERTY = 'migration';

/**
 * The state to restore afterwards. It is kept in the CIB, which is on every node, survives the daemons and passes
 * between the stacks, so any node can resume the migration.
 */
export interface MigrationRecord {
  /** The operator's own `maintenance-mode`; null if it was not set. */
  readonly maintenance: string | null;
  readonly services: readonly ActiveService[];
  readonly attributes: readonly TransientAttribute[];
  /** Written by `crm cluster upgrade`. */
  readonly isUpgrade?: boolean;
}

const commentOn = ({ isUpgrade }: MigrationRecord, step: string): string =>
  `cluster ${isUpgrade ? 'upgrade' : 'migration'}: ${step}`;

/** Enters maintenance mode and saves the record, in one update. */
export const begin = (tools: StackTools, record: MigrationRecord): Promise<void> =>
  tools.setOptions(
    { [MAINTENANCE]: MIGRATION_MAINTENANCE_VALUE, [RECORD_PROPERTY]: JSON.stringify(record) },
    commentOn(record, 'begin maintenance'),
  );

/** Leaves maintenance mode and clears the record in one update, then deletes the leftover properties. */
export async function end(tools: StackTools, record: MigrationRecord): Promise<void> {
  const { maintenance } = record;
  await tools.setOptions(
    { [MAINTENANCE]: maintenance ?? 'false', [RECORD_PROPERTY]: '' },
    commentOn(record, 'end maintenance'),
  );
  if (maintenance === null) await tools.removeOption(MAINTENANCE, commentOn(record, 'clean up'));
  await tools.removeOption(RECORD_PROPERTY, commentOn(record, 'clean up'));
}

/** Removes the record of an attempt that the operator has ended by hand. */
export async function removeStaleRecord(tools: StackTools): Promise<void> {
  const { status, stdout } = await tools.run('cibadmin', '--query');
  // An interrupted run may have left this node's daemons stopped.
  if (status !== 0) return;
  const cib = parseXml(stdout);
  if (optionIn(cib, RECORD_PROPERTY) !== undefined && !readMigrationRecord(cib))
    await tools.removeOption(RECORD_PROPERTY, 'remove the record of an abandoned upgrade or migration');
}

export const optionIn = (cib: Element, name: string): string | undefined =>
  [...(cib.child('configuration')?.child('crm_config')?.walk() ?? [])]
    .find((pair) => pair.get('name') === name)
    ?.get('value');

/** Whether there is a record, even a stale one. */
export const hasRecord = (cib: Element): boolean => Boolean(optionIn(cib, RECORD_PROPERTY));

/** False if no migration has begun, or if an operator has changed maintenance mode since. */
export const isInProgress = (cib: Element): boolean =>
  hasRecord(cib) && optionIn(cib, MAINTENANCE) === MIGRATION_MAINTENANCE_VALUE;

export const readMigrationRecord = (cib: Element): MigrationRecord | undefined =>
  isInProgress(cib) ? (JSON.parse(optionIn(cib, RECORD_PROPERTY) as string) as MigrationRecord) : undefined;

/** The CIB of the running stack, or else the one on disk; undefined if there is none. */
export async function liveOrStoredCib(setup: Setup, stacks: readonly StackTools[]): Promise<Element | undefined> {
  for (const tools of stacks) {
    const { status, stdout } = await tools.run('cibadmin', '--query');
    if (status === 0) return parseXml(stdout);
  }
  return cibOnDisk(setup, undefined);
}

export async function cibOnDisk({ runner }: Setup, node: Host): Promise<Element | undefined> {
  const text = await runner.read(node, join(CIB_DIRECTORY, CIB_FILE));
  return text && parseXml(text.toString());
}

/** `begin` changes one nvpair. If that had no effect, stopping the daemons would stop the resources. */
export function checkMaintenanceSettable(cib: Element): void {
  const sets = cib.child('configuration')?.child('crm_config')?.elements() ?? [];
  const definingSets = sets.filter((set) => set.elements('nvpair').some((pair) => pair.get('name') === MAINTENANCE));
  if (definingSets.length === 0) definingSets.push(...sets.filter(({ id }) => id === BOOTSTRAP_SET_ID));
  if (definingSets.length < 2 && !definingSets[0]?.child('rule')) return;
  const problem = `${MAINTENANCE} depends on a rule or is set more than once (${definingSets.map(({ id }) => id).join(', ')})`;
  throw new CibError('ENOTSUP', `${problem}: keep at most one value, without a rule`);
}
