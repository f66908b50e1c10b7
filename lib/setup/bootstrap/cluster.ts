import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { logDirectories } from '../../corosync/document.js';
import { COMPONENTS, unitsToStart } from '../../corosync/stack.js';
import { nodesOf } from '../../editing/edits.js';
import { configurationText, readConfiguration } from '../../hosts/corosync/file.js';
import { rejectionOf } from '../../hosts/corosync/validate.js';
import type { Step } from '../../hosts/driver.js';
import { startsNodes } from '../../hosts/protection/effects.js';
import { lossByStopping, refuseLossInRollback, viewOf } from '../../hosts/quorum.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { startStep } from '../../hosts/steps/stack.js';
import { isActive } from '../../os/processes/services.js';
import { isClusterActive } from './prerequisites.js';

/** Starting the cluster on a node, and waiting for it. */

const ELECTION_TIMEOUT_MS = 120_000;

const isCorosyncActive = ({ services }: Setup): Promise<boolean> => isActive(services, undefined, 'corosync');

/** The local CIB; undefined while its daemon does not answer. */
export async function localCib({ context }: Setup): Promise<Element | undefined> {
  const { status, output } = await context.runTool('cibadmin', ['--query']);
  return status === 0 ? parseXml(output) : undefined;
}

/**
 * Like `localCib`, for callers that must not mistake a failed query for an empty CIB.
 * @throws CibError `ENOTCONN`
 */
export async function requireCib(setup: Setup): Promise<Element> {
  const cib = await localCib(setup);
  if (!cib) throw new CibError('ENOTCONN', 'Cannot read the CIB: the cluster does not answer on this node');
  return cib;
}

/**
 * Starts a new node, now and at boot.
 * @param verifyMembership must pass before Pacemaker starts
 */
export function firstStartSteps(setup: Setup, verifyMembership?: Step['verify']): Step[] {
  const { context, services, hosts } = setup;
  const { host, env } = context;
  return [
    {
      name: 'cluster',
      title: 'Starting corosync',
      effect: startsNodes([host]),
      isDone: () => isClusterActive(setup),
      async run() {
        for (const directory of logDirectories(readConfiguration(env)))
          await runOrThrow(setup, undefined, ['mkdir', '-p', directory]);
        const rejection = await rejectionOf(context, setup.runner, undefined, configurationText(env));
        if (rejection) throw rejection;
        await services.start(undefined, 'corosync');
      },
      verify: async () =>
        (await isCorosyncActive(setup)) ? verifyMembership?.() : "corosync exited after starting: see 'corosync -f'",
      async undo() {
        for (const component of COMPONENTS) {
          refuseLossInRollback(await lossByStopping(setup, [host]));
          await hosts.stop(host, component);
        }
      },
    },
    { ...startStep(setup, [host]), name: 'cluster', title: 'Starting pacemaker' },
    {
      name: 'cluster',
      title: 'Waiting for cluster',
      timeoutMs: ELECTION_TIMEOUT_MS,
      effect: 'none',
      async verify() {
        if ((await context.currentDc()) === undefined) return 'No DC elected: see pacemaker.log';
        const cib = await localCib(setup);
        const view = await viewOf(setup, host);
        const isListed = cib && nodesOf(cib).some((node) => node.id === String(view?.self) && node.get('uname'));
        return isListed ? undefined : `${host} has no entry in the CIB: see pacemaker.log`;
      },
    },
    {
      name: 'cluster',
      effect: 'none',
      async run() {
        for (const unit of unitsToStart(readConfiguration(env))) await services.enable(undefined, unit);
      },
    },
  ];
}

/** @throws CibError `ENOTCONN` unless Corosync runs on this node */
export async function checkRunning(setup: Setup, problem: string): Promise<void> {
  if (!(await isCorosyncActive(setup))) throw new CibError('ENOTCONN', problem);
}
