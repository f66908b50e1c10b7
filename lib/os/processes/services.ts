import type { CibError } from '../../../cib/result/error.js';
import { NODE_MARK } from '../lab.js';
import { HostError } from './host-error.js';
import { commandFor } from './subdaemon.js';

/** A host name; undefined for the local host. */
export type ServiceHost = string | undefined;

interface RunResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program on a host, without shell expansion. */
export interface ProgramRunner {
  run(host: ServiceHost, argv: readonly string[]): Promise<RunResult>;
}

export interface ServiceState {
  /** `active`, `inactive`, `failed` …; `unknown` if there is no such service. */
  readonly active: string;
  /** `running`, `dead` … */
  readonly sub: string;
  /** Whether it starts with the system: `enabled`, `disabled` …; empty if there is no such service. */
  readonly enabled: string;
}

/**
 * Controls the services of nodes. Every method throws a CibError that names the node and service: `ENOTCONN` if the
 * node is unreachable, `EIO` if the operation fails.
 */
export interface Services {
  state(host: ServiceHost, service: string): Promise<ServiceState>;
  start(host: ServiceHost, service: string): Promise<void>;
  stop(host: ServiceHost, service: string): Promise<void>;
  enable(host: ServiceHost, service: string): Promise<void>;
  disable(host: ServiceHost, service: string): Promise<void>;
}

export const isActive = async (services: Services, host: ServiceHost, service: string): Promise<boolean> =>
  (await services.state(host, service)).active === 'active';

/** A service that is starting or stopping is neither active nor stopped. */
export const isStopped = ({ active }: ServiceState): boolean => ['inactive', 'failed', 'unknown'].includes(active);

/** Prints a lab node's directory, and fails on a real host. */
const PRINT_LAB_DIRECTORY = ['printenv', 'METRONOME_DIR'];

const JOURNAL_LINES = 8;

const ABSENT: ServiceState = { active: 'unknown', sub: '', enabled: '' };

/**
 * Uses systemd if it runs, or else an init script. Without either, as in most containers, and on lab nodes, it runs the
 * daemons directly.
 */
export function servicesBy(runner: ProgramRunner): Services {
  const units = systemd(runner);
  const scripts = initScripts(runner);
  const direct = daemons(runner);
  const inLab = new Map<ServiceHost, Promise<Services | undefined>>();
  const withSystemd = new Map<ServiceHost, Promise<boolean>>();
  const test = async (host: ServiceHost, ...words: string[]): Promise<boolean> =>
    (await runner.run(host, ['test', ...words])).status === 0;
  /** A host that could not be reached is probed again the next time. */
  const managerOf = (host: ServiceHost, service: string): Promise<Services> =>
    findManager(host, service).catch((error) => {
      inLab.delete(host);
      withSystemd.delete(host);
      throw error;
    });
  async function findManager(host: ServiceHost, service: string): Promise<Services> {
    let lab = inLab.get(host);
    if (!lab) {
      lab = runner
        .run(host, PRINT_LAB_DIRECTORY)
        .then(({ status, stdout }) => (status === 0 ? daemonsOfNode(runner, stdout.trim()) : undefined));
      inLab.set(host, lab);
    }
    const services = await lab;
    if (services) return services;
    let hasSystemd = withSystemd.get(host);
    if (!hasSystemd) withSystemd.set(host, (hasSystemd = test(host, '-d', '/run/systemd/system')));
    if (await hasSystemd) return units;
    return (await test(host, '-x', `/etc/init.d/${service}`)) ? scripts : direct;
  }
  return {
    state: async (host, service) => (await managerOf(host, service)).state(host, service),
    start: async (host, service) => (await managerOf(host, service)).start(host, service),
    stop: async (host, service) => (await managerOf(host, service)).stop(host, service),
    enable: async (host, service) => (await managerOf(host, service)).enable(host, service),
    disable: async (host, service) => (await managerOf(host, service)).disable(host, service),
  };
}

/** systemctl does not name a failed dependency. It is often sbd, which Debian enables although it is not configured. */
async function failedDependency(
  runner: ProgramRunner,
  host: ServiceHost,
  service: string,
): Promise<string | undefined> {
  const { stdout } = await runner.run(host, ['systemctl', 'show', '--property=Requires', '--value', unit(service)]);
  for (const name of stdout.match(/\S+\.service\b/g) ?? [])
    if ((await runner.run(host, ['systemctl', 'is-failed', '--quiet', name])).status === 0) return name;
  return undefined;
}

/** The last lines that match. With `--since`, some releases of journalctl give the first ones for `--lines`. */
async function journalOf(runner: ProgramRunner, host: ServiceHost, since: string, match: string): Promise<string[]> {
  await runner.run(host, ['journalctl', '--sync']);
  const { stdout } = await runner.run(host, ['journalctl', '--quiet', '--output=cat', `--since=${since}`, match]);
  return stdout.split('\n').filter(Boolean).slice(-JOURNAL_LINES);
}

/**
 * systemctl reports success for a unit that it has skipped.
 * @throws CibError
 */
async function checkStartCondition(runner: ProgramRunner, host: ServiceHost, service: string): Promise<void> {
  const properties = '--property=ActiveState,Result,ConditionResult,ConditionTimestamp';
  const { stdout } = await runner.run(host, ['systemctl', 'show', properties, unit(service)]);
  const lines = stdout.split('\n');
  if (!lines.includes('ActiveState=inactive')) return;
  if (!lines.includes('Result=exec-condition') && !lines.includes('ConditionResult=no')) return;
  const since = /^ConditionTimestamp=\w+ (\S+ \S+)/m.exec(stdout)?.[1] ?? '-10s';
  const message = (await journalOf(runner, host, since, `_SYSTEMD_UNIT=${unit(service)}`)).at(-1);
  const reason = `cannot start ${service}: a start condition of its unit is not met`;
  throw new HostError('EIO', host, message === undefined ? reason : `${reason}: ${message}`);
}

function systemd(runner: ProgramRunner): Services {
  const control = (verb: string) => async (host: ServiceHost, service: string) => {
    const result = await runner.run(host, ['systemctl', verb, unit(service)]);
    if (result.status === 0) return verb === 'start' ? checkStartCondition(runner, host, service) : undefined;
    const error = serviceError(host, verb, service, {
      ...result,
      stderr: result.stderr.replace(/\nSee "systemctl.*/, ''),
    });
    if (verb !== 'start') throw error;
    // systemctl only refers to the journal, which has the daemon's own error.
    const dependency = result.stderr.includes('dependency') ? await failedDependency(runner, host, service) : undefined;
    const reason = dependency
      ? `cannot start ${service}: it requires ${dependency}, which failed. Repair that, or disable it if the cluster does not use it`
      : error.reason;
    throw new HostError(
      'EIO',
      host,
      reason,
      await journalOf(runner, host, '-2min', `--unit=${dependency ?? unit(service)}`),
    );
  };
  return {
    async state(host, service) {
      const properties = ['ActiveState', 'SubState', 'UnitFileState', 'LoadState'].flatMap((name) => ['-p', name]);
      const result = await runner.run(host, ['systemctl', 'show', ...properties, unit(service)]);
      if (result.status !== 0) throw serviceError(host, 'query', service, result);
      const value = (name: string) => new RegExp(`^${name}=(.*)$`, 'm').exec(result.stdout)?.[1] ?? '';
      if (['', 'not-found'].includes(value('LoadState'))) return ABSENT;
      return { active: value('ActiveState'), sub: value('SubState'), enabled: value('UnitFileState') };
    },
    start: control('start'),
    stop: control('stop'),
    async enable(host, service) {
      const result = await runner.run(host, ['systemctl', 'enable', unit(service)]);
      if (result.status === 0) return;
      // Debian's booth@.service has an alias that systemd refuses; it enables the unit, and fails all the same.
      const { stdout } = await runner.run(host, ['systemctl', 'is-enabled', unit(service)]);
      if (stdout.trim() !== 'enabled') throw serviceError(host, 'enable', service, result);
    },
    disable: control('disable'),
  };
}

/** With init scripts, the state is only whether a service runs and whether it is enabled. */
function initScripts(runner: ProgramRunner): Services {
  const control = (verb: 'start' | 'stop') => async (host: ServiceHost, service: string) => {
    const result = await runner.run(host, ['service', service, verb]);
    if (result.status !== 0) throw serviceError(host, verb, service, result);
  };
  const setAtBoot = (verb: 'enable' | 'disable') => async (host: ServiceHost, service: string) => {
    const result = await runner.run(host, ['update-rc.d', service, verb]);
    const other = result.status === 127 ? ['chkconfig', service, verb === 'enable' ? 'on' : 'off'] : undefined;
    const last = other ? await runner.run(host, other) : result;
    if (last.status !== 0) throw serviceError(host, verb, service, last);
  };
  return {
    async state(host, service) {
      const reported = await runner.run(host, ['service', service, 'status']);
      // The script does not detect a daemon that was started directly.
      const daemon = reported.status === 0 ? undefined : DAEMONS[service];
      const { status } = daemon ? await runner.run(host, daemon.statusCommand) : reported;
      const linked = await runner.run(host, ['sh', '-c', `ls /etc/rc[2-5].d/S??${service} >/dev/null 2>&1`]);
      const [active, sub] = status === 0 ? ['active', 'running'] : ['inactive', 'dead'];
      return { active, sub, enabled: linked.status === 0 ? 'enabled' : 'disabled' };
    },
    start: control('start'),
    stop: control('stop'),
    enable: setAtBoot('enable'),
    disable: setAtBoot('disable'),
  };
}

const NOT_INSTALLED = 127;
/** A shell script that runs the remaining arguments if the program in the first is installed. */
export const IF_INSTALLED = `command -v "$1" >/dev/null || exit ${NOT_INSTALLED}; shift; exec "$@"`;

/** The commands that start, query and stop a daemon without a service manager. */
interface Daemon {
  readonly program: string;
  /** @param command runs the program */
  start(command: readonly string[]): readonly string[];
  readonly statusCommand: readonly string[];
  readonly stop: readonly string[];
}

const inBackground = (command: readonly string[]): readonly string[] => [
  'sh',
  '-c',
  'setsid "$@" </dev/null >/dev/null 2>&1 &',
  'sh',
  ...command,
];

const DAEMONS: Readonly<Record<string, Daemon>> = {
  corosync: {
    program: 'corosync',
    start: (command) => command,
    statusCommand: ['corosync-cfgtool', '-s'],
    stop: ['corosync-cfgtool', '-H', '--force'],
  },
  pacemaker: {
    program: 'pacemakerd',
    start: inBackground,
    statusCommand: ['crmadmin', '--pacemakerd', '--timeout=5s'],
    stop: ['pacemakerd', '--shutdown'],
  },
};

/**
 * Runs the cluster's daemons without a service manager. They cannot be enabled at boot.
 * @param commandOf the command for a program; by default its name
 */
export function daemons(
  runner: ProgramRunner,
  commandOf: (program: string) => readonly string[] = (program) => [program],
): Services {
  const control =
    (verb: 'start' | 'stop'): Services['start'] =>
    async (host, service) => {
      const daemon = DAEMONS[service];
      const argv = verb === 'start' ? daemon?.start(commandOf(daemon.program)) : daemon?.stop;
      const result = argv && (await runner.run(host, argv));
      if (result?.status !== 0) throw serviceError(host, verb, service, result ?? NO_MANAGER);
    };
  const setAtBoot =
    (verb: 'enable' | 'disable'): Services['enable'] =>
    async (host, service) => {
      if (verb === 'enable') throw serviceError(host, verb, service, NO_MANAGER);
    };
  return {
    async state(host, service) {
      const daemon = DAEMONS[service];
      if (!daemon) return ABSENT;
      const { status } = await runner.run(host, [
        'sh',
        '-c',
        IF_INSTALLED,
        'sh',
        daemon.program,
        ...daemon.statusCommand,
      ]);
      if (status === NOT_INSTALLED) return ABSENT;
      const [active, sub] = status === 0 ? ['active', 'running'] : ['inactive', 'dead'];
      return { active, sub, enabled: 'disabled' };
    },
    start: control('start'),
    stop: control('stop'),
    enable: setAtBoot('enable'),
    disable: setAtBoot('disable'),
  };
}

/** The daemons of a lab node. They start with the lab, and carry `NODE_MARK` so that they are killed with the node. */
export function daemonsOfNode(runner: ProgramRunner, directory: string): Services {
  const direct = daemons(runner);
  const mark = ['env', `${NODE_MARK}=${directory}`];
  // All nodes have to run the same build.
  const marked = daemons({ run: (host, argv) => runner.run(host, [...mark, ...argv]) }, commandFor);
  const refuse = (host: ServiceHost, verb: string, service: string, stderr: string): CibError =>
    serviceError(host, verb, service, { ...NO_MANAGER, stderr });
  // A lab client's directory lists several nodes. Refuse the operation rather than act on the first node.
  const isClient = directory.includes(':');
  const checkNode = (host: ServiceHost, verb: string, service: string): void => {
    if (isClient) throw refuse(host, verb, service, 'running as a lab client, not on a node: specify a node');
    if (!DAEMONS[service]) throw refuse(host, verb, service, 'service not available on lab nodes');
  };
  return {
    ...direct,
    async state(host, service) {
      const state = await direct.state(host, service);
      return state === ABSENT ? ABSENT : { ...state, enabled: 'enabled' };
    },
    async start(host, service) {
      checkNode(host, 'start', service);
      if (!(await isActive(direct, host, service))) await marked.start(host, service);
    },
    async stop(host, service) {
      checkNode(host, 'stop', service);
      await direct.stop(host, service);
    },
    async enable(host, service) {
      checkNode(host, 'enable', service);
    },
    async disable(host, service) {
      checkNode(host, 'disable', service);
      throw refuse(host, 'disable', service, "'crm lab up' starts all nodes of a lab");
    },
  };
}

const NO_MANAGER = { status: 1, stdout: '', stderr: 'no service manager found (systemd or /etc/init.d)' };

const unit = (service: string): string => (/\.(service|socket|timer)$/.test(service) ? service : `${service}.service`);

const serviceError = (
  host: ServiceHost,
  verb: string,
  service: string,
  { status, stderr, stdout }: RunResult,
): HostError => {
  const reason = (stderr.trim() || stdout.trim()).split('\n').at(-1) || `exit status ${status}`;
  return new HostError('EIO', host, `cannot ${verb} ${service}: ${reason}`);
};
