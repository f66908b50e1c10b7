/** `Hosts` through commands, which run locally or over SSH. */

import { CibError } from '../../cib/result/error.js';
import { CIB_DIRECTORY, CIB_FILE } from '../../cib/store/disk.js';
import { parseXml } from '../../cib/xml/parse.js';
import { NODE_PATHS, type NodeAccess } from '../clients/node/access.js';
import { handleCertificate } from '../clients/node/certificates.js';
import { releaseNode } from '../clients/node/release.js';
import { installSharedFiles } from '../clients/node/shared-files.js';
import { wipe } from '../clients/node/wipe.js';
import { skipStartDelay } from '../clients/sbd/node.js';
import { whileBusy } from '../corosync/busy.js';
import { logDirectories, parseLeniently } from '../corosync/document.js';
import { COMPONENTS, QDEVICE, unitsToStart, unitsToStop } from '../corosync/stack.js';
import { mayBeRunning, processCommand, swapCommand } from '../os/cluster-lock.js';
import { HostError } from '../os/processes/host-error.js';
import { isActive, isStopped, type Services } from '../os/processes/services.js';
import type { SetupContext } from './context.js';
import { configurationFile } from './corosync/file.js';
import { checkChange } from './corosync/validate.js';
import { everywhere, onEach } from './fanout.js';
import { closeFirewall } from './firewall.js';
import type { Hosts } from './hosts.js';
import type { LockOwner } from './lock.js';
import { type Host, type Runner, sshCommand } from './runner.js';
import { sshSbd } from './sbd/ssh.js';
import { runOrThrow } from './setup.js';
import { accessTo } from './ssh-access.js';

export const SETUP_DIRECTORY: string = NODE_PATHS.records;

export function sshHosts(context: SetupContext, runner: Runner, services: Services): Hosts {
  const path = configurationFile(context.env);
  const run = (node: string, argv: readonly string[]): Promise<string> => runOrThrow({ runner }, node, argv);
  const accessFor = (node: string): NodeAccess => accessTo({ context, runner, services }, node);
  const read = async (node: string): Promise<string | undefined> => (await runner.read(node, path))?.toString('utf8');
  return {
    async readCib(node, isLive) {
      if (isLive && node === context.host) return (await (await context.cib()).call({ operation: 'query' })).output;
      const text = await (isLive
        ? run(node, ['cibadmin', '--query'])
        : runner.read(node, `${CIB_DIRECTORY}/${CIB_FILE}`));
      try {
        return text === undefined ? undefined : parseXml(text.toString());
      } catch (error) {
        throw new HostError('EIO', node, `cannot parse the CIB: ${(error as Error).message}`);
      }
    },
    ...sshSbd(runner, services, accessFor),
    openCib: () => context.cib(),
    readConfiguration: read,
    async writeConfiguration(nodes, text) {
      await everywhere(nodes.slice(0, 1), (node) => checkChange(context, runner, node, text, nodes));
      await everywhere(nodes, (node) => runner.write(node, path, text));
    },
    readOutdated: async (node) => (await runner.read(node, NODE_PATHS.outdated))?.toString('utf8'),
    writeOutdated: (node, text) => runner.write(node, NODE_PATHS.outdated, text, 0o600),
    reload: (node) => reload(context, node),
    async quorumStatus(node) {
      const { stdout, stderr } = await runner.run(node, ['corosync-quorumtool', '-p', '-s']);
      return stdout + stderr;
    },
    async linkStatus(node) {
      const { status, stdout, stderr } = await runner.run(node, ['corosync-cfgtool', '-s']);
      // corosync-cfgtool also exits nonzero when a link is down, but then still lists the links.
      if (status === 0 || stdout.includes('LINK ID') || !(await this.state(node, 'corosync')).running) return stdout;
      throw new CibError('EIO', `Cannot read the state of the links on ${node}: ${stderr.trim()}`);
    },
    state: (node, unit) => accessFor(node).state(unit),
    async start(node) {
      const root = parseLeniently(await read(node));
      for (const directory of logDirectories(root)) await run(node, ['mkdir', '-p', directory]);
      await skipStartDelay(accessFor(node));
      await releaseNode(accessFor(node));
      // Without systemd, starting a daemon twice fails.
      for (const unit of unitsToStart(root))
        if (!(await isActive(services, node, unit))) await services.start(node, unit);
    },
    async stop(node, component) {
      const units = await unitsToStop(async (unit) => !isStopped(await services.state(node, unit)), component);
      for (const unit of units) await services.stop(node, unit);
    },
    controlDevice: (node, verb) => services[verb](node, QDEVICE),
    async wipe(node, reason) {
      for (const component of COMPONENTS) await this.stop(node, component);
      if (reason === 'leave') await closeFirewall({ runner }, node);
      return wipe(accessFor(node), reason, context.now().getTime());
    },
    installFiles: (nodes, files) => everywhere(nodes, (node) => installSharedFiles(accessFor(node), files)),
    certificate: (host, ...request) => handleCertificate(accessFor(host), ...request),
    swapLock: async (node, from, to) => (await run(node, swapCommand(from, to))).trim(),
    isRunning: (owner, via) => isRunning(runner, owner, via),
  };
}

/** Failures of ssh that do not suggest that the host is down. */
const NO_ACCESS = /Permission denied|Host key|resolve hostname|Connection (reset|closed)|no_ssh|sudo|login|not found/;

async function isRunning(
  runner: Runner,
  { host, pid, startTime }: LockOwner,
  via: string,
): Promise<boolean | undefined> {
  const command = processCommand(pid, startTime);
  const [result] = await onEach([host], () => runner.run(host, command));
  if (result?.ok) return mayBeRunning(result.value.status);
  if (!NO_ACCESS.test(result?.error.message ?? '')) return undefined;
  // Two joining nodes have no keys for each other, but a member has keys for both.
  const { status } = await runner.run(via, sshCommand(host, command));
  return mayBeRunning(status);
}

/**
 * Reloads corosync.conf on all members.
 * @param host the node that sends the request
 * @throws CibError `EIO`
 */
async function reload(context: SetupContext, host: Host): Promise<void> {
  const runner = await context.runner();
  const { status, stdout, stderr } = await whileBusy(
    () => runner.run(host, ['corosync-cfgtool', '-R']),
    (done) => done.stdout + done.stderr,
    (milliseconds) => context.sleep(milliseconds),
  );
  if (status === 0) return;
  const reason = (stderr.trim() || stdout.trim()).split('\n').at(-1) || `exit status ${status}`;
  throw new HostError('EIO', host, `Corosync cannot reload its configuration: ${reason}`);
}
