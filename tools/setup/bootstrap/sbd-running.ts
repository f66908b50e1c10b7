import { CibError } from '../../../cib/result/error.js';
import { devicesOf, readSettings, settingOf, withSettings } from '../../../daemon/clients/sbd/sysconfig.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { everywhere } from '../../hosts/fanout.js';
import { clusterNodes } from '../../hosts/members.js';
import type { Setup } from '../../hosts/setup.js';
import { DEFAULTS, dump, timeoutsIn } from '../sbd/disk.js';
import { checkSbd, configureSbd, type SbdOptions, setUpSbd, watchdogTime } from './sbd.js';

/**
 * Adds SBD to a running cluster, in two runs. sbd starts only with the cluster, and the cluster may count on it only
 * once it runs on every node. So the first run prepares the nodes, and the run after the restart enables fencing.
 */
export async function addSbd(setup: Setup, options: SbdOptions, hasQdevice: boolean): Promise<void> {
  const nodes = await clusterNodes(setup.context);
  const active = await Promise.all(nodes.map((node) => isActive(setup.services, node, 'sbd')));
  const inactive = nodes.filter((_, at) => !active[at]);
  if (inactive.length === nodes.length) return prepareNodes(setup, nodes, options, hasQdevice);
  if (inactive.length > 0)
    throw new CibError(
      'ENOTCONN',
      `sbd is not running on ${inactive.join(', ')}: enable it and restart the cluster there`,
    );
  if (!(await isAsRequested(setup, options, hasQdevice)))
    throw new CibError('EEXIST', "SBD already runs with other devices or timeouts: change them with 'crm sbd'");
  setup.note('sbd runs on all nodes: enabling fencing');
  await configureSbd(setup, options, hasQdevice);
}

/** The same setup, with `node` as the local host of its commands. */
const commandsOn = (setup: Setup, node: string): Setup => ({
  ...setup,
  runner: { ...setup.runner, run: (host, ...rest) => setup.runner.run(host ?? node, ...rest) },
});

async function prepareNodes(setup: Setup, nodes: readonly string[], options: SbdOptions, hasQdevice: boolean) {
  const { context, runner, services, note } = setup;
  const others = nodes.filter((node) => node !== context.host);
  await everywhere(others, (node) => checkSbd(commandsOn(setup, node), options));
  await setUpSbd(setup, options, hasQdevice);
  const local = await readSettings(runner, undefined);
  await everywhere(others, async (node) => {
    const own = await readSettings(runner, node);
    // SBD_OPTS can hold the name of its node
    await runner.write(node, own.path, withSettings(local.text, { SBD_OPTS: settingOf(own, 'SBD_OPTS') }));
    await services.enable(node, 'sbd');
  });
  note("sbd is enabled on all nodes, but does not fence yet: run 'crm cluster restart --all', then this command again");
}

/** The cluster's timeouts follow from the request, so they are safe only if sbd uses the requested ones. */
async function isAsRequested({ runner }: Setup, options: SbdOptions, hasQdevice: boolean): Promise<boolean> {
  const settings = await readSettings(runner, undefined);
  if (devicesOf(settings).join(';') !== options.devices.join(';')) return false;
  const [device] = options.devices;
  if (device === undefined)
    return settingOf(settings, 'SBD_WATCHDOG_TIMEOUT') === String(watchdogTime(options, hasQdevice));
  return timeoutsIn(await dump(runner, device), device).msgwait === DEFAULTS.msgwait;
}
