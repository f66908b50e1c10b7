/** Steps that give nodes their SBD settings. */

import { readTargets } from '../../../cib/cluster/host-list.js';
import { WATCHDOG_AGENT } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { setupIn } from '../../clients/sbd/node.js';
import { effectiveSetting, settingOf, withSbdSettings } from '../../clients/sbd/sysconfig.js';
import { includesName } from '../../fencing/device.js';
import { SBD_AGENTS } from '../../protection/sbd-devices.js';
import type { Step } from '../driver.js';
import { ifReachable } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { changesSbd, editsCib } from '../protection/effects.js';
import { refuseUnlessForced } from '../refusal.js';
import { currentCib } from '../running.js';
import { fenceDevices, fencingDisks, parametersOf } from '../steps/cib.js';
import { checkNewDisks, checkSameDisks, headersOf, slotsStep } from './disks.js';

export const WATCHDOG = '/dev/watchdog';

/** @param options `SBD_OPTS`, which may name another node */
export const withNodeName = (options: string | undefined, name: string | undefined): string =>
  `${options?.replace(/(?:^|\s)-n\s*\S+/g, '') ?? ''} ${name ? `-n ${name}` : ''}`.trim();

/**
 * Checks that a new node can run SBD like the members. Run the returned steps before adding it to corosync.conf.
 * @param own the node's devices; by default the paths that a member uses
 */
export async function newNodeSbdSteps(
  engine: HostEngine,
  members: readonly string[],
  node: string,
  own?: { readonly watchdog: string | undefined; readonly disks: readonly string[] },
): Promise<Step[]> {
  const { hosts, context } = engine;
  const reports = await Promise.all(members.map((member) => ifReachable(hosts.readSbd(member))));
  const reference = reports.find((report) => report?.configured);
  if (!reference?.configured) {
    if (!own?.watchdog && !own?.disks.length) return [];
    throw new CibError('EINVAL', `Cannot set a watchdog or device for node '${node}': the cluster does not use SBD`);
  }
  const isDiskless = reference.configured.disks.length === 0;
  const { disks } = own ?? reference.configured;
  if (!isDiskless && disks.length === 0) throw new CibError('EINVAL', `No SBD device specified for node '${node}'`);
  if (isDiskless && disks.length > 0)
    throw new CibError('EINVAL', `Cannot set a device for node '${node}': the cluster uses diskless SBD`);
  const watchdog = (own ? own.watchdog : effectiveSetting(reference, 'SBD_WATCHDOG_DEV')) ?? WATCHDOG;
  await hosts.checkSbd(node, { watchdog, disks, isDiskless });
  const active = members.find((_, at) => reports[at]?.running);
  const source = active ?? (members[reports.indexOf(reference)] as string);
  const written = isDiskless ? [] : fencingDisks((await currentCib({ hosts, context }, [source])).cib);
  const found = await hosts.readSbd(node, [...disks, ...written]);
  checkNewDisks(engine, node, found, disks);
  checkSameDisks(node, headersOf(found, disks), headersOf(reference, reference.configured.disks));
  await checkRemovedDisks(engine, members[reports.indexOf(reference)] as string, written, node);
  // Fencing may still write to a removed disk, on which the node would never allocate its slot.
  const unread = headersOf(found, written)?.filter(({ path }) => !disks.includes(path)) ?? [];
  const slots = unread.map(({ path }) => slotsStep({ hosts }, [node], path));
  // sbd defaults to the host name.
  const isHostName = node === context.host && includesName([node], found.hostName ?? node);
  const name = reference.configured.name || !isHostName ? node : undefined;
  const text = withSbdSettings(reference.text, {
    SBD_OPTS: withNodeName(settingOf(reference, 'SBD_OPTS'), name),
    SBD_WATCHDOG_DEV: watchdog,
    ...(own && { SBD_DEVICE: disks.join(';') }),
  });
  const step: Step = {
    name: 'sbd',
    title: `Configuring SBD on ${node}`,
    run: () => hosts.writeSbd(node, text).then(() => hosts.controlSbd(node, 'enable')),
    effect: changesSbd([node], () => ({ ...found, configured: setupIn(text, found.headers) })),
  };
  return [step, ...slots, ...(active === undefined ? [] : [hostListStep({ hosts }, active, members, node)])];
}

/**
 * A new node never gets a slot on a removed disk that has failed.
 * @param written the disks of the fence devices
 */
async function checkRemovedDisks(
  engine: HostEngine,
  member: string,
  written: readonly string[],
  node: string,
): Promise<void> {
  if (written.length === 0) return;
  const { configured, headers, isPartial } = await engine.hosts.readSbd(member, written);
  const lost = written.filter(
    (disk) => !configured?.disks.includes(disk) && !headers.some(({ path }) => path === disk),
  );
  if (isPartial || 2 * lost.length < written.length) return;
  const problem = `Fencing ${node} would need a slot on ${lost.join(', ')}, which ${member} cannot read`;
  refuseUnlessForced(engine, problem, 'finish the removal of the disk first');
}

/** Adds the new node to the `pcmk_host_list` of each SBD device that lists all current members. */
function hostListStep(
  { hosts }: Pick<HostEngine, 'hosts'>,
  via: string,
  members: readonly string[],
  node: string,
): Step {
  const extend = (cib: Element | undefined): Element[] =>
    fenceDevices(cib, [...SBD_AGENTS, WATCHDOG_AGENT])
      .flatMap((device) => parametersOf(device, 'pcmk_host_list'))
      .flatMap(({ pair }) => {
        const listed = readTargets(pair.get('value') ?? '');
        if (includesName(listed, node) || !members.every((member) => includesName(listed, member))) return [];
        pair.set('value', [...listed, node].join(' '));
        return pair;
      });
  const run = async (): Promise<void> => {
    for (const pair of extend((await hosts.readCib(via, true))?.clone())) await hosts.modifyCib(via, serialize(pair));
  };
  return { name: 'sbd', run, effect: editsCib(extend) };
}
