import { CibError } from '../cib/result/error.js';
import { loadConfiguration } from '../daemon/director/driver.js';
import {
  findInstance,
  type Instance,
  READY,
  signalInstance,
  startInstance,
  stateOf,
  stopInstance,
} from '../daemon/director/instance.js';
import { type CommandResult, command } from '../lib/command/command.js';
import { flag } from '../lib/os/arguments/option.js';

const ORDERS = ['start', 'stop', 'restart', 'try-restart', 'reload', 'force-reload', 'status'] as const;
type Order = (typeof ORDERS)[number];

/** Exit statuses that agents and init scripts know. */
const STATUS = { failed: 1, misconfigured: 2, stopped: 3 } as const;

export const ldirectord = command({
  name: 'ldirectord',
  summary: 'monitor real servers and manage the virtual server table',
  usage: '[CONFIGURATION] start|stop|restart|try-restart|reload|status',
  description:
    'CONFIGURATION is a path, or a file name in /etc/ha.d (default: ldirectord.cf). The real servers are checked ' +
    'periodically, and only healthy ones receive new connections.',
  positional: { title: 'CONFIGURATION', complete: 'file', many: true },
  options: {
    debug: flag('With start: stay in the foreground, and log to standard output', { short: 'd' }),
    background: flag('With start: run as the background process', { hidden: true }),
    version: flag('Display version information, then exit', { short: 'v' }),
  },
  async run(args, context): Promise<CommandResult<undefined>> {
    const order = ORDERS.find((word) => word === args.positional.at(-1));
    if (order === undefined || args.positional.length > 2)
      return {
        exit: 'USAGE',
        errors: [`${context.program}: expected one of ${ORDERS.join(', ')} after the configuration`],
      };
    const given = args.positional.slice(0, -1);
    const instance = findInstance(given[0]);
    const state = stateOf(instance);
    let shown = args.has('debug');
    // A slip in the file does not make a director that runs a failed resource, nor one that can't be stopped
    if (order !== 'stop' && !(order === 'status' && state.kind === 'running'))
      try {
        if ((await loadConfiguration(instance.file)).configuration.supervised) shown = true;
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        return { exit: STATUS.misconfigured, errors: [`${context.program}: ${error.located}`, ...error.details] };
      }
    if (!shown && !args.has('background')) return carryOut(order, instance, () => startInstance(given));
    return carryOut(order, instance, async () => {
      const { runDirector } = await import('../daemon/director/main.js');
      await runDirector(instance, shown, () => {
        if (!shown) context.write(READY);
      });
    });
  },
  render: { text: () => '', xml: () => [] },
});

async function carryOut(
  order: Order,
  instance: Instance,
  start: () => Promise<void>,
): Promise<CommandResult<undefined>> {
  const state = stateOf(instance);
  const { file, pidFile } = instance;
  const isRunning = state.kind === 'running';
  switch (order) {
    case 'status':
      if (isRunning) return { errors: [`ldirectord for ${file} is running with pid: ${state.pid}`] };
      return {
        printed: `ldirectord is stopped for ${file}\n`,
        ...(state.kind === 'died'
          ? { exit: STATUS.failed, errors: [`ldirectord stale pid file ${pidFile} for ${file}`] }
          : { exit: STATUS.stopped }),
      };
    case 'reload':
    case 'force-reload':
      if (!isRunning) return { exit: STATUS.failed, errors: [`ldirectord is stopped for ${file}`] };
      signalInstance(state.pid, 'SIGHUP');
      return {};
    case 'stop':
      if (isRunning) await stopInstance(state.pid);
      return {};
    case 'start':
      if (!isRunning) await start();
      return {};
    default:
      if (isRunning) await stopInstance(state.pid);
      if (isRunning || order === 'restart') await start();
      return {};
  }
}
