import type { Element } from '../../../cib/xml/element.js';
import { WAIT_DEPRECATED } from '../output/messages.js';
import { listed, plural } from '../output/text.js';
import { askTool, runTool } from '../system/tool.js';
import { currentRole } from '../validation/schema.js';
import { secondsIn } from '../validation/values.js';
import type { PcsContext } from './context.js';
import { CommandLineError, Refused } from './errors.js';

/** `--wait`: a command that ends when the cluster has done what follows from its change. */
export interface Wait {
  /** @throws Refused if there is no cluster to wait for, or the time is none */
  check(): void;
  /**
   * Wait, if that is asked for, and tell where resources run.
   * @param running whether they should, if that matters
   * @throws Refused if it takes too long, or they do what they should not
   */
  done(resources?: readonly string[], running?: boolean): Promise<void>;
}

/** Status of crm_resource after the time is over. */
const TIMEOUT = 124;

/** @param isLeaving whether the command will lose the option one day */
export function prepareWait(context: PcsContext, isLeaving = true): Wait {
  const { reports } = context;
  if (!context.has('wait')) return { check: () => {}, done: async () => {} };
  if (isLeaving) reports.deprecation(WAIT_DEPRECATED);
  const given = context.value('wait') ?? '';
  return {
    check() {
      if (!context.isLive) throw new Refused("Cannot use '-f' together with '--wait'");
      if (given !== '' && secondsIn(given) === undefined) {
        throw new Refused(`'${given}' is not a valid number of seconds to wait`);
      }
    },
    async done(resources = [], running) {
      await settle(context, given === '' ? undefined : secondsIn(given));
      if (resources.length === 0) return;
      const { elements } = await askTool(context, 'crm_mon', ['-1', '-r']);
      for (const id of resources) {
        const roles = rolesOf(elements, id, running ?? true);
        const text =
          roles.size === 0
            ? `resource '${id}' is not running on any node`
            : `resource '${id}' is ${whereabouts(roles)}`;
        if (running === undefined || running === roles.size > 0) reports.info(text);
        else reports.error(text);
      }
      reports.check();
    },
  };
}

/** Wait until the cluster has nothing more to do. @throws Refused if that takes longer than so many seconds */
export async function settle(context: PcsContext, seconds?: number): Promise<void> {
  const time = seconds === undefined || seconds === 0 ? [] : [`--timeout=${seconds}`];
  const limit = time.length === 0 ? '' : ` (timeout: ${seconds} ${plural(seconds as number, 'second')})`;
  context.reports.info(`Waiting for the cluster to apply configuration changes${limit}...`);
  const { status, output, complaints } = await runTool(context, 'crm_resource', ['--wait', ...time]);
  if (status === 0) return;
  const text = [complaints, output]
    .map((each) => each.trim())
    .filter(Boolean)
    .join('\n');
  throw new Refused(status === TIMEOUT ? `waiting timeout\n\n${text}` : text);
}

/** `pcs status wait` */
export async function waitNow([time, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  const seconds = time === undefined ? 0 : secondsIn(time);
  if (seconds === undefined) throw new Refused(`'${time}' is not a valid number of seconds to wait`);
  await settle(context, seconds);
}

/** Those of the resources that are not completely stopped: failed, blocked and stopping ones count. */
export async function runningAmong(context: PcsContext, ids: readonly string[]): Promise<string[]> {
  const { activeResources, currentState } = await import('../../configuration/state.js');
  const active = activeResources((await currentState(await context.cib(), context.world.now())).cluster);
  return ids.filter((id) => active.has(id));
}

/** Where a resource runs: `running on node 'a'`; '' if it does not. */
export async function rolesAmong(context: PcsContext, id: string): Promise<string> {
  const { elements } = await askTool(context, 'crm_mon', ['-1', '-r']);
  return whereabouts(rolesOf(elements, id, true));
}

/** On which nodes a resource has which role. */
type Roles = ReadonlyMap<string, ReadonlySet<string>>;
const ACTIVE = new Set(['Started', 'Promoted', 'Unpromoted']);

/** @param last of a group the last member counts, which is started last, else the first */
function rolesOf(status: readonly Element[], id: string, last: boolean): Roles {
  const found = new Map<string, Set<string>>();
  const isIt = (element: Element): boolean => element.id === id || element.id?.startsWith(`${id}:`) === true;
  const instances = (element: Element): Element[] => {
    if (element.name === 'resource') return [element];
    const members = element.elements().filter(({ name }) => ['resource', 'group', 'replica'].includes(name));
    return element.name === 'group' ? members.slice(last ? -1 : 0, last ? undefined : 1) : members.flatMap(instances);
  };
  const all = status.flatMap((element) => [...element.walk()]);
  for (const instance of all.filter((element) => element.name !== 'node' && isIt(element)).flatMap(instances)) {
    const role = currentRole(instance.get('role') ?? '');
    if (instance.get('failed') === 'true' || !ACTIVE.has(role)) continue;
    const nodes = found.get(role) ?? new Set();
    for (const node of instance.elements('node')) nodes.add(node.get('name') ?? '');
    found.set(role, nodes);
  }
  return found;
}

const whereabouts = (roles: Roles): string =>
  [...roles]
    .map(
      ([role, nodes]) =>
        `${role === 'Started' ? 'running' : role.toLowerCase()} on ${plural(nodes.size, 'node')} ${listed(nodes)}`,
    )
    .sort()
    .join('; ');
