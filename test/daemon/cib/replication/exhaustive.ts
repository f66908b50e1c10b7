/** The exhaustive check of replication: three nodes, up to two faults, and one delayed queue. */
import assert from 'node:assert/strict';
import { type Choices, explore } from '../../../harness/choices.js';
import { Model, type Node, type Step } from './model.js';

/** More steps than most reactions to a fault have. */
export const QUICK_STRIDE = 20;
const MAX_FAULTS = 2;
/** A silent peer, another one after it, and the disks. */
const MAX_TICKS = 30;

const FAULTS: readonly ((model: Model, node: Node) => void)[] = [
  (model, node) => model.isolate(node),
  (model, node) => model.powerOff(node),
  (model, node) => {
    model.powerOff(node);
    model.powerOn(node);
  },
  (_, node) => node.replica?.hang(),
  (_, node) => {
    node.isDiskFull = true;
  },
];

/**
 * @param stride a fault can strike before every so many steps, and whenever the cluster has settled
 * @returns the number of runs
 * @throws at the first violation
 */
export const exploreReplication = (stride: number): number => explore((choices) => new Run(choices, stride).play());

class Run {
  private readonly model = new Model();
  /** The first of these that is enabled happens. */
  private order: readonly Step[] = this.model.steps;
  private faultsLeft = 0;
  private changes = 0;

  constructor(
    private readonly choices: Choices,
    private readonly stride: number,
  ) {}

  play(): void {
    const { model, choices } = this;
    model.powerOn(...model.nodes);
    this.settle();
    // One node's messages, or its disk, may lag behind all else.
    const late = choices.pick([undefined, ...model.steps]);
    if (late) this.order = [...model.steps.filter((step) => step !== late), late];
    this.faultsLeft = MAX_FAULTS;
    this.change(1);
    this.settle();
    this.faultsLeft = 0;
    this.repair(choices.pick([undefined, ...model.nodes]));
    this.checkOutcome();
  }

  private change(count: number): void {
    for (const replica of this.model.responsive.slice(-count)) replica.submit(`c${++this.changes}`);
  }

  private maybeInjectFault(): boolean {
    const { model, choices } = this;
    if (this.faultsLeft === 0 || !choices.flip()) return false;
    this.faultsLeft--;
    choices.pick(FAULTS)(model, choices.pick(model.nodes));
    this.change(model.nodes.length);
    return true;
  }

  /** Time passes only when nothing else can happen. */
  private settle(): void {
    const { model } = this;
    for (let steps = 0, ticks = 0; ; ) {
      const step = this.order.find((candidate) => model.isEnabled(candidate));
      const isSettled = !step && model.responsive.every(({ core, open }) => core.isSynchronised && open.size === 0);
      const mayStrike = step ? steps++ % this.stride === 0 : isSettled;
      if (mayStrike && this.maybeInjectFault()) {
        steps = 0;
        ticks = 0;
      } else if (isSettled) return;
      else if (step) model.take(step);
      else {
        assert(++ticks <= MAX_TICKS, 'every responsive daemon synchronises, and performs or refuses its changes');
        for (const replica of model.responsive) replica.tick();
      }
    }
  }

  /** @param last if given, all nodes lose power, and the others make a change before this one returns */
  private repair(last: Node | undefined): void {
    const { model } = this;
    if (last) model.powerOff(...model.nodes);
    for (const node of model.nodes) {
      node.isDiskFull = false;
      node.replica?.resume();
    }
    model.isolate(undefined);
    for (const nodes of [model.nodes.filter((node) => node !== last), model.nodes]) {
      model.powerOn(...nodes);
      this.change(1);
      this.settle();
    }
  }

  private checkOutcome(): void {
    const { acknowledged, responsive } = this.model;
    const [changes = [], ...others] = responsive.map(({ memory }) => memory.document.changes);
    for (const other of others) assert.equal(other.join(), changes.join(), 'all nodes have the same CIB');
    assert.equal(new Set(changes).size, changes.length, 'no change is applied twice');
    for (const change of acknowledged) assert(changes.includes(change), `acknowledged change ${change} is not lost`);
    assert(acknowledged.includes(`c${this.changes}`), 'a repaired cluster acknowledges changes');
  }
}
