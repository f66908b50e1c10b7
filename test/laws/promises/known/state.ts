/** Questions about a run, which are answered from what really ran, the configuration's XML and the case. */
import type { Element } from '../../../../cib/xml/element.js';
import { type Condition, type Constraint, type Intent, primitivesOf, REMOTE_NODE, SERVICES } from '../cases/case.js';
import { edited } from '../cases/forms.js';
import { factsOf } from '../oracles/facts.js';
import type { State } from '../play/play.js';
import type { Observed } from './entry.js';

export const intentsOf = <Kind extends Intent['kind']>({ given }: Observed, ...kinds: Kind[]) =>
  given.change.filter((intent): intent is Intent & { kind: Kind } => kinds.some((kind) => kind === intent.kind));

export const does = (run: Observed, ...kinds: Intent['kind'][]): boolean => intentsOf(run, ...kinds).length > 0;

/** The primitives that the intents of these kinds name. */
export const targetsOf = (run: Observed, ...kinds: Intent['kind'][]): string[] =>
  intentsOf(run, ...kinds).flatMap((intent) => ('target' in intent ? primitivesOf(intent.target) : []));

export const goesBy = ({ way }: Observed, ...routes: string[]): boolean => routes.includes(way.route);

export const goesByFile = ({ way }: Observed): boolean => /file|transaction|crm_shadow|--/.test(way.route);

export const isTrial = ({ way }: Observed): boolean => way.follow === 'rollback' || way.follow === 'soak';

/** The CIB as the change would leave it. */
export const intendedBy = ({ before, given, way }: Observed): Element => edited(before.cib, given.change, way.spelling);

/** Those of the case's configuration, and those that its change adds. */
export const constraintsOf = (run: Observed): Constraint[] => [
  ...run.given.configuration.constraints,
  ...intentsOf(run, 'constrain').map(({ constraint }) => constraint),
];

export const nodesOf = ({ places }: State, name: string): readonly string[] => places.get(name) ?? [];

/** It runs on no node that is in the cluster. */
export const isDown = (state: State, name: string): boolean =>
  nodesOf(state, name).every((node) => node === state.absentNode);

/** Whether it is down, and a resource that lacked capacity runs instead. */
export const isDisplaced = ({ given, before, after }: Observed, name: string): boolean =>
  given.configuration.capacities !== undefined &&
  !after.places.has(name) &&
  [...after.places.keys()].some((each) => !before.places.has(each));

/** An operator has stopped or moved it without the cluster, so the status may still have it on any node. */
export const isHandled = ({ given }: Observed, name: string): boolean =>
  given.circumstances.some((each) => each.kind === 'by hand' && each.target === name);

/** The nodes on which the status can have a primitive. */
const recordedNodes = (run: Observed, name: string): readonly string[] =>
  isHandled(run, name) ? ['node1', 'node2', 'node3', REMOTE_NODE] : nodesOf(run.before, name);

export const mayRun = (run: Observed, name: string): boolean => recordedNodes(run, name).length > 0;

/** By its own setting, or the maintenance mode of the cluster or of a node on which it runs. */
/** By its own setting, or that of the cluster. */
export const isInMaintenance = (run: Observed, name: string, cib = run.before.cib): boolean =>
  [name, 'the cluster'].some((each) => factsOf(cib).has(`${each} is in maintenance mode`));

export const isUnmanaged = (run: Observed, name: string, cib = run.before.cib): boolean =>
  isInMaintenance(run, name, cib) ||
  recordedNodes(run, name).some((node) => factsOf(cib).has(`${node} is in maintenance mode`)) ||
  factsOf(cib).has(`${name} is unmanaged`);

/** The primitives that need one of these, directly or not: by a group, an order, a colocation or a remote node. */
export function dependantsOf(run: Observed, names: readonly string[]): string[] {
  const mandatory = constraintsOf(run).flatMap((each) =>
    each.type === 'order' || (each.type === 'colocation' && each.score === 'INFINITY') ? each : [],
  );
  const members: readonly string[] = SERVICES.shop;
  const directOf = (name: string): string[] => [
    ...mandatory.flatMap(({ target, other }) => (primitivesOf(other).includes(name) ? primitivesOf(target) : [])),
    ...(members.includes(name) ? members.slice(members.indexOf(name) + 1) : []),
    ...[...run.before.places].flatMap(([each, nodes]) => (nodes.includes(name) ? each : [])),
  ];
  const found = new Set(names.flatMap(directOf));
  for (const name of found) for (const next of directOf(name)) found.add(next);
  return [...found];
}

/** The primitives that a rule with this condition keeps off a node, and their dependants. */
export function ruledBy(run: Observed, condition: Condition): string[] {
  const names = constraintsOf(run).flatMap((each) =>
    each.type === 'rule' && each.condition === condition && each.score.startsWith('-') ? primitivesOf(each.target) : [],
  );
  return [...names, ...dependantsOf(run, names)];
}
