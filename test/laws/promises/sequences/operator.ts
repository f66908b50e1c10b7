/** The operator of a sequence, who runs the real front ends and overrides nothing. */
import type { Element } from '../../../../cib/xml/element.js';
import { type Intent, LOCAL_NODE, type Primitive, RENAMED } from '../cases/case.js';
import { AGENT } from '../cases/configuration.js';
import { resourceIn } from '../cases/edits.js';
import { type Forms, formsOf } from '../cases/forms.js';
import type { StackCluster } from '../cluster/stack.js';
import type { World } from '../cluster/world.js';
import type { Home } from '../users/host.js';
import { Failed, User } from '../users/user.js';
import {
  GROUP,
  idsWith,
  isInMaintenance,
  isUnmanaged,
  MONITOR_MS,
  nodesWith,
  primitiveIn,
  stateOf,
} from './configuration.js';
import type { Hosts } from './hosts.js';
import { type Command, familyOf, INVALID, NAMES, type Name, type Sequence, type Step } from './sequence.js';
import type { Services } from './services.js';

export const TRIAL_MS = 30_000;
/** The operator kills a command that waits for longer, as for a fencing that fails. */
const COMMAND_LIMIT_MS = 90_000;

type Route = Step['route'];

/** These ask for no stop. */
const HARMLESS: readonly Command['kind'][] = ['unmanage', 'start', 'cleanup', 'refresh'];

function unmanaging({ scope, node }: Command & { kind: 'unmanage' }, target: Primitive): Intent {
  if (scope === 'node') return { kind: 'maintain node', node, isOn: true };
  if (scope === 'resource') return { kind: 'maintain', target, isOn: true };
  return scope === 'is-managed' ? { kind: 'manage', target, isOn: false } : { kind: 'maintain cluster', isOn: true };
}

/** What ends each state in which something is unmanaged. */
const managing = (cib: Element): Intent[] => [
  ...(isInMaintenance(cib) ? [{ kind: 'maintain cluster', isOn: false } as const] : []),
  ...nodesWith(cib, 'maintenance').map((node): Intent => ({ kind: 'maintain node', node, isOn: false })),
  ...idsWith(cib, 'maintenance', 'true').map((id): Intent => ({ kind: 'maintain', target: id as 'db', isOn: false })),
  ...idsWith(cib, 'is-managed', 'false').map((id): Intent => ({ kind: 'manage', target: id as 'db', isOn: true })),
];

/** Each method returns whether its commands have succeeded. */
export class Operator {
  constructor(
    private readonly world: World<StackCluster>,
    private readonly home: Home,
    private readonly given: Sequence,
    private readonly hosts: Hosts,
    private readonly services: Services,
  ) {}

  private async asUser(work: (user: User) => Promise<unknown>, client = this.world.cluster.client(true)) {
    const { world, home } = this;
    const note = (text: string): void => world.note(text.replaceAll(`${home.directory}/`, ''));
    const succeeded = await world.programs.run(client, async (program) => {
      const cancel = world.cluster.timeline.after(COMMAND_LIMIT_MS, () => {
        note('  (killed)');
        program.kill();
      });
      try {
        await work(new User(program, home, note));
        return true;
      } catch (error) {
        if (error instanceof Failed) return false;
        throw error;
      } finally {
        cancel();
      }
    });
    return succeeded === true;
  }

  private type({ crm, staged, pcs, tool }: Forms, route?: Route): Promise<boolean> {
    return this.asUser((user) => {
      if (route === 'pcs' && pcs) return user.shell(`pcs ${pcs}`);
      const line = crm ?? (staged && `configure ${staged}`);
      return (route === 'tool' && tool) || !line ? user.shell(tool ?? '') : user.crm(line);
    });
  }

  private async carryOut(intents: readonly Intent[], route?: Route): Promise<boolean> {
    let succeeded = intents.length > 0;
    for (const intent of intents) succeeded = (await this.type(formsOf(intent), route)) && succeeded;
    return succeeded;
  }

  async run(command: Command, route?: Route): Promise<boolean> {
    const { services, hosts } = this;
    if (/^(?:move by hand|debug-start|confirm)$/.test(command.kind)) await hosts.settle();
    const cib = await this.world.query();
    if ('target' in command) {
      const id = primitiveIn(cib, command.target)?.id;
      if (!HARMLESS.includes(command.kind)) services.disturb([command.target]);
      return id !== undefined && this.actOn(command, id as Primitive, cib, route);
    }
    switch (command.kind) {
      case 'manage':
        return this.carryOut(managing(cib), route);
      case 'standby':
        services.disturbNode(command.node);
        return this.carryOut([{ kind: 'standby', node: command.node, isOn: true }], route);
      case 'confirm':
        if (hosts.absent.includes(command.node)) hosts.powerOff(command.node);
        return this.type({ tool: `stonith_admin --confirm ${command.node}` });
      case 'create': {
        services.disturb(['extra']);
        const rest = `state=${command.value} op monitor interval=${MONITOR_MS / 1000}s`;
        const forms = {
          staged: `primitive extra ${AGENT} params ${rest}`,
          pcs: `resource create extra ${AGENT} ${rest}`,
        };
        return !primitiveIn(cib, 'extra') && this.type(forms, route);
      }
      case 'delete both': {
        services.disturb(['db', 'app']);
        const ids = resourceIn(cib, GROUP) ? [GROUP] : [primitiveIn(cib, 'app')?.id, primitiveIn(cib, 'db')?.id];
        return this.carryOut(
          ids.flatMap((id): Intent[] => (id ? [{ kind: 'delete', target: id as 'db' }] : [])),
          route,
        );
      }
    }
  }

  private async actOn(command: Command & { target: Name }, target: Primitive, cib: Element, route: Route) {
    const { services } = this;
    switch (command.kind) {
      case 'unmanage': {
        if (command.scope !== 'trial') return this.carryOut([unmanaging(command, target)], route);
        const lines = ['configure', 'property maintenance-mode=true', `commit confirm ${TRIAL_MS / 1000}s`];
        return this.asUser((user) => user.script(lines, ''));
      }
      case 'move by hand':
        return this.moveByHand(command.target, command.node, cib);
      case 'debug-start':
        return this.debugStart(command.target, command.node, cib, route);
      case 'report failure': {
        const [instance] = services.instancesOf(command.target);
        return !!instance && this.type({ tool: `crm_resource --fail --resource ${target} --node ${instance.node}` });
      }
      case 'cleanup':
      case 'refresh':
        services.disturbUnclear();
        services.disturb(NAMES.filter((name) => this.given.habits[name].deniesProbes));
        return this.carryOut([{ kind: command.kind, target }], route);
      default:
        if (command.kind === 'rename' && target.endsWith(RENAMED)) return false;
        return this.carryOut([{ ...command, target } as Intent], route);
    }
  }

  private moveByHand(name: Name, node: string, cib: Element): boolean {
    const { services } = this;
    const moved = familyOf(this.given, name).flatMap((each) => services.instancesOf(each));
    const isPossible = moved.every(
      (each) =>
        each.node !== node &&
        isUnmanaged(cib, each.name, each.node) &&
        !services.defectsOf(each.name, each.node).includes('stuck') &&
        services.defectsOf(each.name, node).length === 0,
    );
    if (!isPossible || moved.length === 0 || this.hosts.absent.includes(node)) return false;
    for (const instance of moved) services.end(instance);
    for (const instance of moved) services.startByHand({ ...instance, node });
    return true;
  }

  /** The agent that the command runs only records its start, so the service begins at the command's next step. */
  private async debugStart(name: Name, node: string, cib: Element, route: Route): Promise<boolean> {
    const { world, home, services } = this;
    const machine = world.cluster.site.machineOf(node);
    const state = stateOf(cib, name);
    const hasBase = name !== 'app' || this.given.link === 'none' || services.instancesOf('db')[0]?.node === node;
    if (!machine || !hasBase || state === INVALID || services.defectsOf(name, node).length > 0) return false;
    const takeStart = async (): Promise<void> => {
      if (home.takeAgentRuns().length > 0)
        services.startByHand({ name, node, service: services.serviceOf(name, state) });
    };
    const { pcs, tool = '' } = formsOf({ kind: 'start by hand', target: primitiveIn(cib, name)?.id as Primitive });
    const start = (user: User) => {
      user.program.beforeStep = takeStart;
      return user.shell(route === 'pcs' ? `pcs ${pcs}` : tool, node === LOCAL_NODE ? {} : { METRONOME_NODE: node });
    };
    return this.asUser(start, world.cluster.clientOn(machine)).finally(takeStart);
  }

  /** Ends each maintenance mode, standby and stop. */
  async resume(): Promise<void> {
    const cib = await this.world.query();
    await this.carryOut([
      ...managing(cib),
      ...nodesWith(cib, 'standby').map((node): Intent => ({ kind: 'standby', node, isOn: false })),
      ...idsWith(cib, 'target-role', 'Stopped').map((id): Intent => ({ kind: 'start', target: id as 'db' })),
    ]);
  }

  /** Corrects the invalid parameters, and cleans up the failures that need it. */
  async correct(): Promise<void> {
    const cib = await this.world.query();
    for (const target of NAMES)
      if (stateOf(cib, target) === INVALID) await this.run({ kind: 'parameter', target, value: 'corrected' });
    await this.hosts.settle();
    // A deleted resource that could not stop waits for the stop of its former dependant.
    if (this.services.failed.has('db') && !primitiveIn(cib, 'db')) await this.run({ kind: 'restart', target: 'app' });
    for (const target of [...this.services.failed]) await this.run({ kind: 'cleanup', target });
  }
}
