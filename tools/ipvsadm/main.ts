import { spawnSync } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { CibError } from '../../cib/result/error.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { CHANGES, serviceOf, writeTable } from '../../lib/ipvs/commands.js';
import { ipvsEngine } from '../../lib/ipvs/ipvs.js';
import type { NftablesEngine } from '../../lib/ipvs/nftables.js';
import { findIpvs, openNftables, PROBE } from '../../lib/ipvs/open.js';
import { CHANGE_OPTIONS } from '../../lib/ipvs/options.js';
import { changesBetween, type ServiceId, serviceKey, type Table } from '../../lib/ipvs/table.js';
import { flag, value } from '../../lib/os/arguments/option.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { readChange, readChanges, resolveNames } from './changes.js';
import { differences, elementOf, type Listing, sorted, textOf } from './listing.js';

const RATE_SAMPLE_MS = 1000;

/** The exit statuses of upstream's ipvsadm. */
const STATUS = { absent: 1, misused: 2, refused: 255 } as const;

const ACTIONS = [...CHANGES, 'list', 'save', 'restore', 'clear', 'zero'];

const group = 'ipvs';
/** Options without an nftables equivalent. */
const IPVS_ONLY = {
  connection: flag('With --list: the connections', { short: 'c', group }),
  'persistent-conn': flag('With --list: persistent connection counts', { group }),
  'tun-info': flag('With --list: the tunnels', { group }),
  timeout: flag('With --list: idle connection timeouts', { group }),
  set: flag('Set idle connection timeouts in seconds: TCP TCPFIN UDP', { group }),
  daemon: flag('With --list: status of the sync daemon', { group }),
  'start-daemon': value('ROLE', 'Start the sync daemon, as master or backup', { group }),
  'stop-daemon': value('ROLE', 'Stop the sync daemon', { group }),
  syncid: value('NUMBER', 'Sync ID of this group of directors', { group }),
  'sync-maxlen': value('BYTES', 'Maximum length of a sync message', { group }),
  'mcast-interface': value('NAME', 'Multicast interface for sync messages', { group }),
  'mcast-group': value('ADDRESS', 'Multicast group for sync messages', { group }),
  'mcast-port': value('PORT', 'Port for sync messages', { group }),
  'mcast-ttl': value('HOPS', 'TTL of sync messages', { group }),
};

export const ipvsadm = command({
  name: 'ipvsadm',
  summary: 'show and edit the virtual server table',
  description: 'Manages IPVS, the kernel load balancer, or equivalent nftables rules if IPVS is not available.',
  formats: ['text', 'xml', 'json'],
  groups: [
    { id: 'service', title: 'Services:', help: 'Show virtual service options' },
    { id: 'server', title: 'Servers:', help: 'Show real server options' },
    { id: group, title: 'Only with IPVS:', help: 'Show IPVS-only options' },
  ],
  script: { misuse: 'INVALID_PARAM' },
  options: {
    list: flag('List virtual services and their real servers', { short: 'L', aliases: ['l'] }),
    save: flag('Print the table as commands for --restore', { short: 'S' }),
    restore: flag('Read commands from standard input, one per line', { short: 'R' }),
    clear: flag('Remove all services', { short: 'C' }),
    zero: flag('Reset the counters', { short: 'Z' }),
    ...CHANGE_OPTIONS,
    numeric: flag('Show numeric addresses and ports (always the case without IPVS)', { short: 'n' }),
    stats: flag('With --list: statistics'),
    rate: flag('With --list: rates per second'),
    thresholds: flag('With --list: connection thresholds'),
    exact: flag('Do not shorten large numbers', { short: 'X' }),
    sort: flag('Sort the output (the default)', { hidden: true }),
    nosort: flag('Allow unsorted output', { hidden: true }),
    ...IPVS_ONLY,
    version: flag('Display version information, then exit', { short: 'v' }),
  },
  async run(args, context): Promise<CommandResult<Listing>> {
    const { env, format, argv, program } = context;
    if (env[PROBE.variable]) return { exit: PROBE.status };
    const ipvs = await findIpvs(env);
    try {
      if (ipvs === undefined) return await runWithNftables(openNftables(env), args, context);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return {
        exit: error.code === 'EINVAL' ? STATUS.misused : STATUS.refused,
        errors: [`${program}: ${error.located}`],
      };
    }
    if (format !== 'text' && args.has('list')) {
      const table = select(await ipvsEngine(ipvs, env).read(), serviceOf(await resolveNames(args)));
      return { value: { table, traffic: {}, view: 'connections' } };
    }
    // Delegate to the distribution's ipvsadm
    return { exit: spawnSync(ipvs, argv, { env, stdio: 'inherit' }).status ?? 'ERROR' };
  },
  render: { text: textOf, xml: ({ table }) => table.map(elementOf) },
});

/** @throws CibError */
async function runWithNftables(engine: NftablesEngine, args: Args, context: Context): Promise<CommandResult<Listing>> {
  const unsupported = args.last('pe', ...Object.keys(IPVS_ONLY));
  if (unsupported)
    throw new CibError('EINVAL', `--${unsupported.name} requires IPVS, but this host uses the nftables fallback`);
  const [action, secondAction] = ACTIONS.filter((name) => args.has(name));
  if (secondAction) throw new CibError('EINVAL', `--${action} cannot be combined with --${secondAction}`);
  if (action === 'clear' && serviceOf(await resolveNames(args)))
    throw new CibError('EINVAL', '--clear removes all services: use -D to delete one');
  if (args.last(...CHANGES)) await engine.apply([await readChange(args)]);
  else if (args.has('restore')) await engine.apply(await readChanges(await context.stdin()));
  else if (args.has('clear')) await engine.apply(changesBetween(await engine.read(), []));
  else return runServiceAction(engine, args, context);
  return {};
}

/** Zero, save or list the selected service, or all services. */
async function runServiceAction(engine: NftablesEngine, args: Args, context: Context): Promise<CommandResult<Listing>> {
  const serviceId = serviceOf(await resolveNames(args));
  const table = select(sorted(await engine.read()), serviceId);
  if (serviceId && table.length === 0) return { exit: STATUS.absent, errors: [`${context.program}: No such service`] };
  if (args.has('zero')) {
    await engine.zero(table);
    return {};
  }
  if (args.has('save'))
    return {
      printed: writeTable(table)
        .map((words) => `${words.join(' ')}\n`)
        .join(''),
    };
  const view = args.last('stats', 'rate', 'thresholds')?.name ?? 'connections';
  let traffic = await engine.traffic();
  if (view === 'rate') {
    await (context.sleep ?? pause)(RATE_SAMPLE_MS);
    traffic = differences(traffic, await engine.traffic());
  }
  return { value: { table, view, traffic, exact: args.has('exact'), single: serviceId !== undefined } };
}

const select = (table: Table, serviceId: ServiceId | undefined): Table =>
  table.filter((service) => !serviceId || serviceKey(service) === serviceKey(serviceId));
