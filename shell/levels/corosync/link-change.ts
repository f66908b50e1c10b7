/** Checks a change of the links against the nodes, and applies it to all of them. */

import { isIP, isIPv6, SocketAddress } from 'node:net';
import { CibError } from '../../../cib/result/error.js';
import { type Section, writeDocument } from '../../../lib/corosync/document.js';
import { readConfiguration, writeConfiguration } from '../../../lib/hosts/corosync/file.js';
import type { Addresses } from '../../../lib/hosts/corosync/links.js';
import { checkChange } from '../../../lib/hosts/corosync/validate.js';
import { runOperation, type Step } from '../../../lib/hosts/driver.js';
import { nodeError, onEach } from '../../../lib/hosts/fanout.js';
import { namesIn } from '../../../lib/hosts/members.js';
import { writesConfiguration } from '../../../lib/hosts/protection/effects.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { checkVotes, configurationStep } from '../../../lib/hosts/steps/configuration.js';
import { isLinkHalfApplied, peersDependingOn } from '../../../lib/hosts/steps/links.js';
import { isLab } from '../../../lib/os/lab.js';
import { localAddresses } from '../../../lib/setup/bootstrap/network.js';
import type { CommandResult } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { engineFor, withThisHost } from './operation.js';

export interface LinkEdit {
  readonly setup: Setup;
  /** The nodes that get the change. */
  readonly nodes: readonly string[];
  readonly root: Section;
}

/**
 * If a node is unreachable, only the local file changes: the links may be the reason.
 * @param edit returns the success message
 */
export async function changeLinks(
  session: Session,
  { dryRun, needsRestart = false }: { readonly dryRun: boolean; readonly needsRestart?: boolean },
  edit: (target: LinkEdit) => Promise<string>,
): Promise<CommandResult<never>> {
  const setup = await engineFor(session, dryRun);
  const all = withThisHost(session, namesIn(readConfiguration(session.env)));
  const failure = (await onEach(all, setup.hosts.readConfiguration)).find((result) => !result.ok);
  const nodes = failure ? [] : all;
  let message = '';
  const plan = async (): Promise<Step[]> => {
    const root = readConfiguration(session.env);
    message = await edit({ setup, nodes, root });
    const text = writeDocument(root);
    await checkChange(session, setup.runner, undefined, text);
    if (failure) {
      setup.warn(nodeError(failure.node, failure.error));
      const run = async (): Promise<void> => writeConfiguration(text, session.env);
      const effect = writesConfiguration([session.host], text);
      return [{ name: 'corosync', title: 'Changing only the local corosync.conf', effect, run }];
    }
    if (!needsRestart) await checkVotes(setup, nodes, text);
    return [configurationStep(setup, nodes, text, !needsRestart)];
  };
  await runOperation(setup, { name: 'reconfiguration', nodes, plan });
  if (dryRun) return {};
  if (needsRestart)
    setup.warn("A new address, port or transport takes effect when Corosync restarts: run 'crm cluster restart --all'");
  return remarks(message, ...(failure ? ['Run `corosync push` to copy the configuration to the other nodes'] : []));
}

/** Whether the addition or removal of a link was interrupted. */
export async function isUnfinished({ setup, nodes, root }: LinkEdit, link: number): Promise<boolean> {
  const { stdout } = await setup.runner.run(undefined, ['corosync-cmapctl', 'nodelist.']);
  return isLinkHalfApplied(setup, nodes, root, link, stdout);
}

/** @throws CibError `EINVAL` if a node lacks its address, unless --force is given */
export async function checkAddresses(setup: Setup, addresses: Addresses): Promise<void> {
  if (setup.isForced || isLab(setup.context.env)) return;
  for (const [node, given] of Object.entries(addresses).filter(([, address]) => isIP(address))) {
    const normalized = new SocketAddress({ address: given, family: isIPv6(given) ? 'ipv6' : 'ipv4' }).address;
    const [result] = await onEach([node], () => localAddresses(setup, isIPv6(given), node));
    if (!result?.ok) setup.warn(`Cannot check the address ${given}: ${result?.error.message}`);
    else if (!result.value.some(({ address }) => address === normalized))
      throw new CibError(
        'EINVAL',
        `${given} is not a configured interface address on ${node}: add it first, or use 'crm --force'`,
      );
  }
}

/** @throws CibError `EBUSY` if two members have no other connected link, unless --force is given */
export async function checkRedundant({ setup, nodes }: LinkEdit, link: number): Promise<void> {
  if (setup.isForced) return;
  for (const node of nodes) {
    const [peer] = peersDependingOn([link], (await setup.hosts.linkStatus(node)) ?? '');
    if (peer !== undefined)
      throw new CibError(
        'EBUSY',
        `Link ${link} is the only connected link from ${node} to node ${peer}: repair another first, or use 'crm --force'`,
      );
  }
}
