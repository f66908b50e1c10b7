/** Plays a sequence on the simulated daemons, and judges it by what really runs. See docs/design/promises.md. */
import type { Element } from '../../../../cib/xml/element.js';
import { loadEngine } from '../../../../cib/xpath/select.js';
import { withoutSignalHandlers } from '../../../../lib/os/before-signal.js';
import { StackCluster } from '../cluster/stack.js';
import { World } from '../cluster/world.js';
import { Home } from '../users/host.js';
import { initialCib, MONITOR_MS, primitiveIn, stateOf } from './configuration.js';
import { Hosts } from './hosts.js';
import { Operator, TRIAL_MS } from './operator.js';
import { type Command, INVALID, type Incident, NAMES, type Sequence, type Step } from './sequence.js';
import { type Copy, Services, textOf } from './services.js';

export const KINDS = [
  'second copy',
  'healthy node fenced',
  'needless stop',
  'not fenced',
  'left stopped',
  'left running',
] as const;

export interface Violation {
  readonly kind: (typeof KINDS)[number] | 'crash';
  readonly detail: string;
  readonly given: Sequence;
  /** The steps that have taken effect. */
  readonly done: readonly Step[];
  /** What ran at that moment. */
  readonly copies: readonly Copy[];
  readonly transcript: readonly string[];
}

export interface Judgement {
  /** A sequence ends at its first one. */
  readonly violations: readonly Violation[];
  readonly exercised: ReadonlySet<string>;
}

export const INCIDENTS: readonly Incident['kind'][] = [
  'node restarts',
  'cluster restarts',
  'upgrade',
  'program removed',
  'agent broken',
  'crash',
  'stuck',
  'fencing fails',
];

const HASTY_MS = 400;
/** A failed probe is repeated at least this often. */
const RECOVERY_LIMIT_MS = 330_000;

const isIncident = (step: Step): step is Step & Incident => INCIDENTS.includes(step.kind as Incident['kind']);

export const brief = (value: unknown): string =>
  JSON.stringify(value)
    .replaceAll(/"(\w+)":/g, ' $1: ')
    .replaceAll('"', "'");

class Broken extends Error {
  constructor(
    readonly kind: Violation['kind'],
    detail: string,
  ) {
    super(detail);
  }
}

function check(kind: Violation['kind'], problems: readonly string[]): void {
  if (problems.length > 0) throw new Broken(kind, problems.join('; '));
}

class Play {
  readonly world: World<StackCluster>;
  readonly services: Services;
  readonly done: Step[] = [];
  private readonly hosts: Hosts;
  private readonly operator: Operator;

  constructor(
    private readonly given: Sequence,
    home: Home,
  ) {
    this.world = new World(initialCib(given), true, (cib, events) => new StackCluster(cib, events, given.stackSeed));
    this.services = new Services(this.world, given);
    this.hosts = new Hosts(this.world, this.services, () => this.checkHarm());
    this.operator = new Operator(this.world, home, given, this.hosts, this.services);
  }

  async run(): Promise<void> {
    const { world, hosts } = this;
    await world.configure(world.pristine);
    await hosts.settle();
    world.transcript.length = 0;
    for (const step of this.given.steps) await this.take(step);
    await this.resume();
    await this.crashSound();
    await this.repair();
  }

  private checkHarm(): void {
    const { secondCopies, fencings } = this.world.witness;
    check('second copy', secondCopies);
    check(
      'healthy node fenced',
      fencings.flatMap(({ node, wasHealthy }) => (wasHealthy ? node : [])),
    );
    check('needless stop', this.services.interruptions);
  }

  private async take(step: Step): Promise<void> {
    const { world, hosts, services } = this;
    world.note(`* ${brief(step)}`);
    // A command needs a node.
    if (hosts.absent.length > 1) await hosts.startAll();
    if (isIncident(step)) await hosts.undergo(step);
    if (isIncident(step) || (await this.operator.run(step as Command, step.route))) this.done.push(step);
    // The next command meets the upgrade.
    if (step.isHasty || step.kind === 'upgrade') await world.pass(HASTY_MS);
    else await hosts.settle();
    // The failure may no longer matter when the device works again.
    if (!hosts.canFence) services.unstoppable.clear();
  }

  /** The operator gives everything back to the cluster, while the nodes keep their defects. */
  private async resume(): Promise<void> {
    const { world, hosts, services } = this;
    world.note('* the operator resumes');
    if (await world.hasTrial()) await world.pass(TRIAL_MS);
    await hosts.settle();
    await hosts.repairFencing();
    await hosts.startAll();
    await hosts.settle();
    if (await world.hasTrial()) await world.pass(TRIAL_MS);
    await this.operator.resume();
    await world.pass(MONITOR_MS);
    await hosts.settle();
    await hosts.waitFor(() => services.unstoppable.size === 0);
    check(
      'not fenced',
      [...services.unstoppable].map(([node, service]) => `${node} cannot stop ${service}`),
    );
  }

  /** A defect on another node must not prevent a recovery. */
  private async crashSound(): Promise<void> {
    const { world, hosts, services } = this;
    if (services.defects.length === 0) return;
    await hosts.startAll();
    const cib = await world.query();
    const isSound = services.instances.every(({ name, node }) => services.defectsOf(name, node).length === 0);
    const isValid = NAMES.every((name) => stateOf(cib, name) !== INVALID);
    // The cluster cannot find a service whose probes deny it, so its record still has the former node.
    const isHidden = services.copies.some(({ name, byHand }) => byHand && this.given.habits[name].deniesProbes);
    if (!isSound || !isValid || isHidden) return;
    if (services.failed.size > 0 || this.missing(cib).length + this.strays(cib).length > 0) return;
    world.note('* all services crash');
    services.exercised.add('a recovery at the end');
    services.disturb(NAMES);
    for (const instance of services.instances) services.end(instance);
    await hosts.waitFor(() => this.missing(cib).length === 0);
    await hosts.settle();
    check('left stopped', this.missing(cib));
  }

  private async repair(): Promise<void> {
    const { world, hosts, services } = this;
    world.note('* the operator repairs');
    services.repair();
    await hosts.startAll();
    await this.operator.correct();
    await hosts.settle();
    const cib = await world.query();
    await hosts.waitFor(() => this.missing(cib).length + this.strays(cib).length === 0, RECOVERY_LIMIT_MS);
    check('left stopped', this.missing(cib));
    check('left running', this.strays(cib));
  }

  private configured(cib: Element): string[] {
    return NAMES.flatMap((name) => (primitiveIn(cib, name) ? this.services.serviceOf(name, stateOf(cib, name)) : []));
  }

  private missing(cib: Element): string[] {
    return this.configured(cib).filter((wanted) => this.services.instances.every(({ service }) => service !== wanted));
  }

  /** No cluster can know of a service whose probes deny it. */
  private strays(cib: Element): string[] {
    const wanted = this.configured(cib);
    return this.services.instances
      .filter(({ name, service }) => !wanted.includes(service) && !this.given.habits[name].deniesProbes)
      .map(textOf);
  }
}

function labelsOf(step: Step): string[] {
  const variant = 'how' in step ? step.how : 'scope' in step ? step.scope : undefined;
  return [`step ${step.kind}${variant ? ` (${variant})` : ''}`, ...(step.route ? [`route ${step.route}`] : [])];
}

export async function judge(given: Sequence): Promise<Judgement> {
  await loadEngine();
  const home = new Home();
  const play = new Play(given, home);
  const { world, done, services } = play;
  const violations: Violation[] = [];
  if (process.env['DAEMON_LOGS']) world.cluster.site.onLogged = (line) => world.note(`    ${line}`);
  try {
    await world.cluster.start();
    await withoutSignalHandlers(() => world.programs.play(play.run()));
  } catch (error) {
    const { message, stack = message } = error as Error;
    const found =
      error instanceof Broken ? { kind: error.kind, detail: message } : { kind: 'crash' as const, detail: stack };
    violations.push({ ...found, given, done, copies: services.copies, transcript: world.transcript });
  } finally {
    home.remove();
  }
  const fencings = world.witness.fencings.length > 0 ? ['a fencing'] : [];
  return { violations, exercised: new Set([...done.flatMap(labelsOf), ...services.exercised, ...fencings]) };
}
