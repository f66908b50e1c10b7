import { existsSync } from 'node:fs';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { valuesAt } from '../../../lib/corosync/document.js';
import { COMPONENTS } from '../../../lib/corosync/stack.js';
import { configurationFile, readConfiguration } from '../../../lib/hosts/corosync/file.js';
import { type ServiceState, servicesBy } from '../../../lib/os/processes/services.js';
import { byName, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { nothing, optional } from '../../grammar/argument.js';
import { duration } from '../../grammar/time.js';
import { typed } from '../../grammar/value-type.js';
import { type Command, command } from '../../level.js';
import { linesText } from '../../result.js';
import type { Session } from '../../session.js';
import { wholeCib } from '../schedule.js';

const STATE_OUTPUT = object({
  name: maybe(text('Cluster name, if configured')),
  services: byName(object({ active: text(), sub: text(), enabled: text() }, 'State reported by systemd')),
  links: maybe(text('Links of this node, as corosync-cfgtool prints them')),
});
type ClusterState = ValueOf<typeof STATE_OUTPUT>;

function clusterName({ env }: Session): string | undefined {
  if (!existsSync(configurationFile(env))) return undefined;
  return valuesAt(readConfiguration(env), 'totem.cluster_name')[0];
}

export const STATUS: Command = command({
  name: 'status',
  summary: 'Show the status of the cluster services and membership',
  effect: 'inspects',
  grammar: nothing,
  async run(_, session) {
    const runner = await session.runner();
    const services = servicesBy(runner);
    const names = COMPONENTS.toReversed();
    const states = await Promise.all(names.map((service) => services.state(undefined, service)));
    const { status, stdout } = await runner.run(undefined, ['corosync-cfgtool', '-s']);
    const value: ClusterState = {
      name: clusterName(session),
      services: Object.fromEntries(names.map((service, at) => [service, states[at] as ServiceState])),
      ...(status === 0 ? { links: stdout } : {}),
    };
    return { value };
  },
  output: STATE_OUTPUT,
  render: {
    text: ({ name, services, links }: ClusterState) =>
      linesText([
        `Name: ${name ?? 'None'}\n`,
        'Services:',
        ...Object.entries(services).map(([service, state]) => `${service.padEnd(16)} ${stateText(state)}`),
        links === undefined ? 'Failed to get corosync status' : `\n${links}`,
      ]),
  },
});

const stateText = ({ active, sub, enabled }: ServiceState): string =>
  active === 'unknown' ? 'unknown' : [active, sub, enabled].filter(Boolean).join('/');

const DEFAULT_TIMEOUT_SECONDS = 10;

/** Whether the CIB is readable and a DC is elected. */
async function isUp(session: Session): Promise<boolean> {
  if (await wholeCib(session).catch(ignoreCibError)) return (await session.currentDc()) !== undefined;
  // The session caches a failed connection.
  await session.disconnect();
  return false;
}

export const WAIT_FOR_STARTUP = command({
  name: 'wait_for_startup',
  summary: 'Wait until the cluster has started',
  help: `Waits on this node until a DC is elected or the timeout expires (default: ${DEFAULT_TIMEOUT_SECONDS} seconds).`,
  examples: ['wait_for_startup', 'wait_for_startup 5min'],
  effect: 'inspects',
  grammar: optional(typed(duration('seconds'))),
  async run(timeout = 1000 * DEFAULT_TIMEOUT_SECONDS, session) {
    const deadline = session.now().getTime() + timeout;
    while (!(await isUp(session))) {
      if (session.now().getTime() >= deadline) throw new CibError('ETIME', 'Timed out waiting for cluster');
      await session.sleep(1000);
    }
  },
});
