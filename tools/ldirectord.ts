import { CibError } from '../cib/result/error.js';
import { loadConfiguration } from '../daemon/director/driver.js';
import {
  findInstance,
  type Instance,
  READY,
  signalInstance,
  startInstance,
  stateOf,
} from '../daemon/director/instance.js';
import { stopInstance } from '../daemon/director/stop.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { flag } from '../lib/os/arguments/option.js';

const ACTIONS = ['start', 'stop', 'restart', 'try-restart', 'reload', 'force-reload', 'status'] as const;
type Action = (typeof ACTIONS)[number];

/** The exit statuses that agents and init scripts expect. */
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
    const action = ACTIONS.find((word) => word === args.positional.at(-1));
    if (action === undefined || args.positional.length > 2)
      return {
        exit: 'USAGE',
        errors: [`${context.program}: expected one of ${ACTIONS.join(', ')} after the configuration`],
      };
    const given = args.positional.slice(0, -1);
    const instance = findInstance(given[0]);
    const state = stateOf(instance);
    let foreground = args.has('debug');
    // An invalid file must not fail the monitor or the stop of a running director
    if (action !== 'stop' && !(action === 'status' && state.kind === 'running'))
      try {
        if ((await loadConfiguration(instance.file)).configuration.supervised) foreground = true;
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        return { exit: STATUS.misconfigured, errors: [`${context.program}: ${error.located}`, ...error.details] };
      }
    if (!foreground && !args.has('background')) return perform(action, instance, context, () => startInstance(given));
    return perform(action, instance, context, async () => {
      const { runDirector } = await import('../daemon/director/main.js');
      await runDirector(instance, foreground, () => {
        if (!foreground) context.write(READY);
      });
    });
  },
  render: { text: () => '', xml: () => [] },
});

async function perform(
  action: Action,
  instance: Instance,
  context: Context,
  start: () => Promise<void>,
): Promise<CommandResult<undefined>> {
  const state = stateOf(instance);
  const { file, pidFile } = instance;
  const isRunning = state.kind === 'running';
  switch (action) {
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
      await stopInstance(instance, context);
      return {};
    case 'start':
      if (!isRunning) await start();
      return {};
    default:
      await stopInstance(instance, context);
      if (isRunning || action === 'restart') await start();
      return {};
  }
}
