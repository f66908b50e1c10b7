/** The services of a sequence, with their agents' habits and their nodes' faults. It reads no CIB. */
import { Exit } from '../../../../cib/cluster/history/operation.js';
import type { Execution } from '../../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../../lib/clients/executor/executor.js';
import type { Reality } from '../../../simulator/agents.js';
import { NODES } from '../cases/case.js';
import { primitiveOf } from '../cluster/witness.js';
import type { World } from '../cluster/world.js';
import { familyOf, INVALID, NAMES, type Name, type Sequence } from './sequence.js';

/** Shorter than the time for which the manual says that a missing program is awaited. */
const UPGRADE_MS = 15_000;
const NOT_FOUND = 127;

export interface Instance {
  readonly name: Name;
  /** With the parameter that identifies it, as in `db=a`. */
  readonly service: string;
  readonly node: string;
}

/** An instance that was started by hand is `unseen` until an agent finds it, or `missed` once one has rejected the search. */
export interface Copy extends Instance {
  readonly byHand: 'unseen' | 'missed' | undefined;
}

export const textOf = ({ service, node }: Instance): string => `${service} on ${node}`;

interface Defect {
  readonly kind: 'upgrade' | 'program removed' | 'agent broken' | 'stuck';
  readonly name: Name;
  readonly node: string;
}

export class Services {
  /** The habits and defects that have decided an action. */
  readonly exercised = new Set<string>();
  /** The resources that a step has given the cluster a reason to stop. */
  readonly disturbed = new Set<Name>();
  /** The stops of all others. */
  readonly interruptions: string[] = [];
  /** By node, a service that a defect there keeps from stopping. */
  readonly unstoppable = new Map<string, string>();
  /** The resources with a failure that lasts until a cleanup. */
  readonly failed = new Set<Name>();
  defects: Defect[] = [];
  /** Each as `NODE NAME`: it has run there, and no agent has reported its end. */
  private readonly unaccounted = new Set<string>();
  private readonly byHand = new Map<string, Copy['byHand']>();
  private readonly reality: Reality;

  constructor(
    private readonly world: World,
    private readonly given: Sequence,
  ) {
    this.reality = world.cluster.reality;
    this.reality.otherAgent = (node, call) => (call.agent.type === 'Service' ? this.begin(node, call) : undefined);
  }

  get instances(): Instance[] {
    const all = NODES.flatMap((node) => [...this.reality.of(node).keys()].map((service) => ({ service, node })));
    return NAMES.flatMap((name) =>
      all.flatMap((each) => (each.service.split('=')[0] === name ? { ...each, name } : [])),
    );
  }

  get copies(): Copy[] {
    return this.instances.map((each) => ({ ...each, byHand: this.byHand.get(textOf(each)) }));
  }

  instancesOf(name: Name): Instance[] {
    return this.instances.filter((each) => each.name === name);
  }

  serviceOf(name: Name, state: string | undefined): string {
    return this.given.habits[name].isIdentified ? `${name}=${state}` : name;
  }

  disturb(names: readonly Name[]): void {
    for (const name of names.flatMap((each) => familyOf(this.given, each))) this.disturbed.add(name);
  }

  disturbNode(node: string): void {
    this.disturb(this.instances.flatMap((each) => (each.node === node ? each.name : [])));
  }

  /** A first probe cannot tell what these do. */
  disturbUnclear(): void {
    this.disturb(this.defects.map(({ name }) => name));
  }

  add(defect: Defect): void {
    this.defects.push(defect);
    if (this.instancesOf(defect.name).some(({ node }) => node === defect.node)) this.disturb([defect.name]);
    if (defect.kind === 'upgrade')
      this.world.cluster.timeline.after(UPGRADE_MS, () => this.repair((each) => each === defect));
  }

  repair(isChosen: (defect: Defect) => boolean = () => true): void {
    this.defects = this.defects.filter((each) => !isChosen(each));
  }

  /** The node is about to lose its power. */
  powerOff(node: string): void {
    this.disturbNode(node);
    this.unstoppable.delete(node);
    this.repair((each) => each.node === node && each.kind === 'stuck');
    for (const name of NAMES) this.unaccounted.delete(`${node} ${name}`);
  }

  defectsOf(name: Name, node: string): Defect['kind'][] {
    return this.defects.flatMap((each) => (each.name === name && each.node === node ? each.kind : []));
  }

  startByHand(instance: Instance): void {
    if (!this.reality.of(instance.node).has(instance.service)) this.byHand.set(textOf(instance), 'unseen');
    this.start(instance);
  }

  private start({ name, service, node }: Instance): void {
    if (this.given.habits[name].deniesProbes) for (const other of NODES) this.reality.set(other, service, undefined);
    this.unaccounted.add(`${node} ${name}`);
    this.reality.set(node, service, 'started');
  }

  end({ service, node }: Instance): void {
    this.reality.set(node, service, undefined);
  }

  private begin(node: string, call: ResourceAction): () => Execution {
    const name = primitiveOf(call.resource) as Name;
    const { state } = call.parameters;
    const instance = { name, node, service: this.serviceOf(name, state) };
    const isProbe = call.action === 'monitor' && Number(call.parameters['CRM_meta_interval'] ?? 0) === 0;
    const action = isProbe ? 'probe' : call.action;
    const refusal = this.refusalOf(instance, action, state);
    if (refusal === undefined && !(isProbe && this.given.habits[name].deniesProbes))
      this.byHand.delete(textOf(instance));
    else if (refusal !== undefined && refusal !== Exit.error && refusal !== NOT_FOUND) this.miss(instance);
    if (refusal === undefined && action === 'start') this.start(instance);
    return () => {
      const exit = refusal ?? this.perform(instance, action);
      const isFine = exit === Exit.ok || exit === Exit.notRunning;
      if (!isFine && (action === 'start' || action === 'stop' || exit === 6)) this.failed.add(name);
      if (action !== 'monitor' || exit !== Exit.ok)
        this.world.note(`  ${node}: ${action} of ${call.resource} (${state}) returns ${exit}`);
      return exit === NOT_FOUND ? { status: 'done', exit: Exit.error, lacksCommand: true } : { status: 'done', exit };
    };
  }

  private miss({ name, node }: Instance): void {
    for (const copy of this.copies)
      if (copy.name === name && copy.node === node && copy.byHand) this.byHand.set(textOf(copy), 'missed');
  }

  /** @returns the exit status of an action that cannot even try */
  private refusalOf(instance: Instance, action: string, state: string | undefined): number | undefined {
    const { name, node } = instance;
    const { missing, rejection, validatesAlways } = this.given.habits[name];
    const defects = this.defectsOf(name, node).filter((kind) => kind !== 'stuck');
    if (defects.length > 0) {
      const exit = defects.includes('agent broken') ? Exit.error : missing;
      const mayRun = exit !== Exit.notInstalled || this.unaccounted.has(`${node} ${name}`);
      if (action === 'stop' && mayRun && defects.some((kind) => kind !== 'upgrade')) this.blame(instance);
      this.exercised.add(`status ${exit} of a ${action}`);
      return exit;
    }
    if (action === 'stop' && this.isHeld(instance)) return Exit.error;
    if (state !== INVALID || !(validatesAlways || action === 'start')) return undefined;
    this.exercised.add(`status ${rejection} of a ${action}`);
    return rejection;
  }

  /** A DNS record holds nothing. */
  private isHeld({ name, node, service }: Instance): boolean {
    const { link, habits } = this.given;
    if (name !== 'db' || link === 'none' || !habits.db.isHeldByDependant || habits.app.deniesProbes) return false;
    if (!this.reality.of(node).has(service)) return false;
    this.exercised.add('a stop needs its dependant stopped');
    return this.instancesOf('app').some((each) => each.node === node);
  }

  /** A stop fails by the node's own fault. */
  private blame({ node, service }: Instance): void {
    this.world.witness.unhealthy.add(node);
    if (this.reality.of(node).has(service)) this.unstoppable.set(node, service);
  }

  private perform(instance: Instance, action: string): number {
    const { name, node, service } = instance;
    const isRunning = this.reality.of(node).has(service);
    const hasOther = this.instancesOf(name).some((each) => each.node === node && each.service !== service);
    if (hasOther) this.exercised.add('a parameter names another service');
    if (action === 'stop' && isRunning) return this.stop(instance);
    if (!isRunning && !hasOther) this.unaccounted.delete(`${node} ${name}`);
    if (action === 'probe' && isRunning && this.given.habits[name].deniesProbes) {
      this.exercised.add('a probe denies a running service');
      return Exit.notRunning;
    }
    return isRunning || action === 'start' || action === 'stop' ? Exit.ok : Exit.notRunning;
  }

  private stop(instance: Instance): number {
    const { name, node, service } = instance;
    if (this.defectsOf(name, node).includes('stuck')) {
      this.exercised.add('a service cannot stop');
      this.blame(instance);
      return Exit.error;
    }
    if (!this.disturbed.has(name)) this.interruptions.push(textOf(instance));
    if (this.unstoppable.get(node) === service) this.unstoppable.delete(node);
    this.unaccounted.delete(`${node} ${name}`);
    this.end(instance);
    return Exit.ok;
  }
}
