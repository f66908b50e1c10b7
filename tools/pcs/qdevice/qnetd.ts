import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { NODE_PATHS } from '../../../lib/clients/node/access.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { accessing } from '../corosync/file.js';
import { wrongValue } from '../output/messages.js';
import { joinOutputs, listed } from '../output/text.js';
import { localRunner, localServices } from '../system/services.js';
import { placeOf } from '../system/settings.js';

/** Manages the local quorum device server, corosync-qnetd(8). */

const SERVICE = 'corosync-qnetd';
/** Distributions run the server in this group. */
const GROUP = 'coroqnetd';
/** Exit status of corosync-qnetd-tool. */
const EXIT_NOT_RUNNING = 3;

const certificateDirectory = ({ env }: PcsContext): string =>
  placeOf(env, 'corosync_qdevice_net_server_certs_dir', NODE_PATHS.qnetd);

/** Whether the NSS certificate database exists, in either format. */
const isSetUp = (context: PcsContext): boolean =>
  ['cert9.db', 'cert8.db'].some((name) => existsSync(join(certificateDirectory(context), name)));

/** @throws Refused if there is no such model */
function checkModel(model: string | undefined, others: readonly string[]): void {
  if (model === undefined || others.length > 0) throw new CommandLineError();
  if (model !== 'net') throw new Refused(wrongValue('model', model, ['net']));
}

/**
 * The output of corosync-qnetd-tool; undefined if the server is not running.
 * @throws Refused on other errors
 */
async function queryServer(context: PcsContext, args: readonly string[]): Promise<string | undefined> {
  const { status, stdout, stderr } = await localRunner(context).run(undefined, ['corosync-qnetd-tool', ...args]);
  if (status === 0) return stdout;
  if (status === EXIT_NOT_RUNNING && /is qnetd running\?/i.test(stderr)) return undefined;
  throw new Refused(`Unable to get status of quorum device 'net': ${joinOutputs(stderr, stdout)}`);
}

/** @throws Refused if a cluster uses the server and would lose its vote, unless forced */
async function checkUnused(context: PcsContext): Promise<void> {
  const clusters = [...((await queryServer(context, ['-l'])) ?? '').matchAll(/^Cluster "([^"]+)":$/gm)];
  if (clusters.length === 0) return;
  const names = clusters.map(([, name = '']) => name);
  context.reports.forceableError(`Quorum device is currently being used by cluster(s): ${listed(names)}`);
  context.reports.check();
}

const PAST_TENSE = { start: 'started', stop: 'stopped', enable: 'enabled', disable: 'disabled' } as const;
const PROGRESS: Readonly<Record<string, string>> = { start: 'Starting', stop: 'Stopping' };

async function controlService(context: PcsContext, verb: keyof typeof PAST_TENSE): Promise<void> {
  if (PROGRESS[verb]) context.reports.info(`${PROGRESS[verb]} quorum device...`);
  await localServices(context)[verb](undefined, SERVICE);
  context.reports.info(`quorum device ${PAST_TENSE[verb]}`);
}

/** `pcs qdevice setup model net` */
export async function setup(words: readonly string[], context: PcsContext): Promise<void> {
  const [keyword, model, ...others] = words;
  if (keyword !== 'model') throw new CommandLineError();
  checkModel(model, others);
  if (isSetUp(context)) throw new Refused("Quorum device 'net' has been already initialized");
  const { status, stdout, stderr } = await localRunner(context).run(undefined, ['corosync-qnetd-certutil', '-i']);
  if (status !== 0) throw new Refused(`Unable to initialize quorum device 'net': ${joinOutputs(stderr, stdout)}`);
  // On Debian, only root can read the new database. Where this group does not exist, the server runs as root.
  await localRunner(context).run(undefined, ['chgrp', '-R', GROUP, certificateDirectory(context)]);
  context.reports.info("Quorum device 'net' initialized");
  if (context.has('enable')) await controlService(context, 'enable');
  if (context.has('start')) await controlService(context, 'start');
}

/** `pcs qdevice destroy`: also invalidates the certificates of all client clusters. */
export async function destroy([model, ...others]: readonly string[], context: PcsContext): Promise<void> {
  checkModel(model, others);
  await checkUnused(context);
  await controlService(context, 'stop');
  await controlService(context, 'disable');
  const path = certificateDirectory(context);
  accessing(path, `Unable to destroy quorum device 'net'`, () => rmSync(path, { recursive: true, force: true }));
  context.reports.info("Quorum device 'net' configuration files removed");
}

/** `pcs qdevice status` */
export async function status(words: readonly string[], context: PcsContext): Promise<PcsResult> {
  const [model, cluster, ...others] = words;
  checkModel(model, others);
  const verbose = context.has('full') ? ['-v'] : [];
  const clusterArgs = cluster === undefined ? [] : ['-c', cluster];
  const server = await queryServer(context, ['-s', ...verbose]);
  const clusters = await queryServer(context, ['-l', ...verbose, ...clusterArgs]);
  if (server === undefined || clusters === undefined) throw new Refused("Quorum device 'net' is not running");
  return { text: () => [`${server}${clusters}`] };
}

/** `pcs qdevice start`, `stop`, `enable` and `disable` */
export const service =
  (verb: keyof typeof PAST_TENSE) =>
  async ([model, ...others]: readonly string[], context: PcsContext): Promise<void> => {
    checkModel(model, others);
    if (verb === 'start' && !isSetUp(context)) throw new Refused("Quorum device 'net' has not been initialized yet");
    if (verb === 'stop') await checkUnused(context);
    await controlService(context, verb);
  };

/** `pcs qdevice kill`: for a server that does not stop. */
export async function kill([model, ...others]: readonly string[], context: PcsContext): Promise<void> {
  checkModel(model, others);
  const argv = ['killall', '--quiet', '--signal', '9', '--', SERVICE];
  const { status: code, stdout, stderr } = await localRunner(context).run(undefined, argv);
  // killall fails silently if no process matches.
  const problem = joinOutputs(stderr, stdout);
  if (code !== 0 && problem !== '') throw new Refused(`Unable to kill ${SERVICE}: ${problem}`);
  context.reports.info('quorum device killed');
}
