/** The services of a cluster node and their order. Everything that starts or stops them reads this table. */
import { type Section, valuesAt } from './document.js';

/** Pacemaker stops on all nodes before Corosync stops on any, so that resources stop while there is quorum. */
export const COMPONENTS = ['pacemaker', 'corosync'] as const;
export type Component = (typeof COMPONENTS)[number];

export const QDEVICE = 'corosync-qdevice';

/** The transient unit that runs instead of the others while `fencing-loop-limit` holds a node. It may start them. */
export const HOLD = 'metronome-hold';

/** In start order. sbd refuses manual control: if it is enabled, it starts and stops with Corosync. */
const STACK = [
  { unit: 'sbd', component: 'corosync', controlledBy: 'corosync' },
  { unit: 'corosync', component: 'corosync', controlledBy: 'corosync' },
  { unit: QDEVICE, component: 'corosync', controlledBy: QDEVICE },
  { unit: 'pacemaker', component: 'pacemaker', controlledBy: 'pacemaker' },
] as const;

export type Unit = (typeof STACK)[number]['unit'] | typeof HOLD;
export const UNITS: readonly Unit[] = STACK.map(({ unit }) => unit);

export const hasDevice = (root: Section): boolean => valuesAt(root, 'quorum.device.model').length > 0;

/** The units to start or enable for a corosync.conf, in order. */
export const unitsToStart = (root: Section): Unit[] =>
  STACK.filter(({ unit, controlledBy }) => unit === controlledBy && (unit !== QDEVICE || hasDevice(root))).map(
    ({ unit }) => unit,
  );

/**
 * The units to stop, in order.
 * @param only one component instead of both
 */
export async function unitsToStop(isUp: (unit: Unit) => Promise<boolean>, only?: Component): Promise<Unit[]> {
  const units = new Set<Unit>();
  if (only !== 'corosync' && (await isUp(HOLD))) units.add(HOLD);
  for (const { unit, component, controlledBy } of STACK.toReversed())
    if (component === (only ?? component) && !units.has(controlledBy) && (await isUp(unit))) units.add(controlledBy);
  return [...units];
}

/** How long a command waits for pacemaker.service: a node stops only after its resources, which can take many minutes. */
export const STOP_TIMEOUT_SECONDS = 1800;
