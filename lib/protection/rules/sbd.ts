/** Checks that sbd would reset each node whose fencing relies on it. */

import type { NodeSbd, SbdSetup } from '../../clients/sbd/description.js';
import { singlePathText } from '../../clients/sbd/multipath.js';
import { type Device, includesName } from '../../fencing/device.js';
import { type FencingPlan, usesSbd } from '../fencing-plan.js';
import { finding, type ProtectionFinding } from '../findings.js';
import { crm, fencingProperty, onNode, setParameter, setProperty } from '../fixes.js';
import { type Protection, setupsOf } from '../protection.js';
import { diskParameter, joinDisks, splitDisks } from '../sbd-devices.js';

export function* checkSbd(protection: Protection, plans: readonly FencingPlan[]): Iterable<ProtectionFinding> {
  for (const { target: node, levels, watchdog } of plans) {
    const sbd = protection.sbd.get(node);
    const devices = levels.flat().flatMap(({ device }) => (usesSbd(device) ? device : []));
    if (!sbd || (watchdog === undefined && devices.length === 0)) continue;
    yield* checkService(protection, node, sbd);
    yield* checkPaths(node, sbd);
    for (const setup of setupsOf(sbd)) {
      yield* checkOptions(node, sbd, setup, devices);
      for (const device of devices) yield* checkDisks(protection, node, setup, device);
      if (watchdog === undefined || setup.disks.length === 0) continue;
      const property = fencingProperty(protection.cluster, 'watchdog-timeout');
      const text = `${property} is set, but sbd has disks: it does not reset a node that loses quorum and still reads them`;
      yield finding('sbd-disk-with-watchdog-timeout', text, { node, fix: setProperty(property, '0') });
    }
  }
}

function* checkService({ running }: Protection, node: string, sbd: NodeSbd): Iterable<ProtectionFinding> {
  const inspect = onNode(node, 'systemctl', 'status', 'sbd');
  if (running.has(node) && !sbd.running) {
    const text = 'fencing relies on SBD, but sbd is not running: the node would not reset';
    yield finding('sbd-inactive', text, { node, inspect });
  } else if (!sbd.configured) {
    const text = 'fencing relies on SBD, but sbd is disabled: after its next start, the node would not reset';
    yield finding('sbd-disabled', text, { node, inspect });
  }
}

function* checkPaths(node: string, sbd: NodeSbd): Iterable<ProtectionFinding> {
  for (const each of sbd.singlePaths ?? []) {
    if (!setupsOf(sbd).some(({ disks }) => disks.includes(each.path))) continue;
    const text = `${singlePathText(each)}: use /dev/mapper/${each.map} or its partition`;
    yield finding('sbd-single-path', text, { node, inspect: onNode(node, 'multipath', '-ll', each.map) });
  }
}

function* checkOptions(
  node: string,
  { hostName }: NodeSbd,
  { name, debugLevel }: SbdSetup,
  devices: readonly Device[],
): Iterable<ProtectionFinding> {
  const inspect = crm('sbd', 'configure', 'show');
  const slotOf = ({ parameters, aliases }: Device): string =>
    [parameters['plug'], parameters['port'], aliases.get(node.toLowerCase())].find(
      (each) => each && each !== 'dynamic',
    ) ?? node;
  const slots = devices.length > 0 ? devices.map(slotOf) : [node];
  if (name !== undefined && !includesName(slots, name)) {
    const text = `SBD_OPTS has "-n ${name}", so fencing ${node} would not reset it: change the name to ${slots[0]}`;
    yield finding('sbd-wrong-name', text, { node, inspect });
  } else if (name === undefined && hostName && devices.length > 0 && !includesName(slots, hostName)) {
    const text = `sbd reads the slot of the host name ${hostName}, so fencing ${node} would not reset it: add "-n ${slots[0]}" to SBD_OPTS`;
    yield finding('sbd-wrong-name', text, { node, inspect });
  }
  if (debugLevel > 1)
    yield finding('sbd-debug-mode', 'SBD_OPTS repeats -Z, so sbd would not reset the node', { node, inspect });
}

/** The sender reports success once a majority of its disks hold the message. It gets no acknowledgement. */
function* checkDisks(
  { sbd, fencers }: Protection,
  node: string,
  setup: SbdSetup,
  device: Device,
): Iterable<ProtectionFinding> {
  const parameter = diskParameter(device.agent);
  const listed = splitDisks(device.parameters[parameter]);
  const uuidOf = (host: string, path: string): string | undefined =>
    (sbd.get(host) ?? sbd.get(node))?.headers.find((disk) => disk.path === path)?.uuid;
  const isRead = (sender: string, path: string): boolean =>
    setup.disks.some((own) => {
      const theirs = uuidOf(sender, path);
      const ours = uuidOf(node, own);
      return theirs && ours ? theirs === ours : path === own;
    });
  const remedy =
    setup.disks.length > 0 && setupsOf(sbd.get(node)).every(({ disks }) => disks.join() === setup.disks.join())
      ? { fix: setParameter(device.id, parameter, joinDisks(device.agent, setup.disks)) }
      : { inspect: crm('sbd', 'status') };
  const details = { node, resource: device.id, ...remedy };
  const reads = `${setup === sbd.get(node)?.running ? 'reads' : 'is configured for'} ${setup.disks.join(', ') || 'no disk'}`;
  for (const sender of [...fencers.keys()].filter((name) => name !== node)) {
    // Without the parameter, the agent takes SBD_DEVICE of its own node.
    for (const written of listed.length > 0 ? [listed] : setupsOf(sbd.get(sender)).map(({ disks }) => disks)) {
      const unread = written.filter((path) => !isRead(sender, path));
      const text = `${device.id} writes to ${written.join(', ') || 'no disk'}, but sbd ${reads}`;
      if (written.length === 0 || 2 * unread.length > written.length)
        yield finding(
          'sbd-wrong-disk',
          `${text}: fencing would fail, or report success without resetting the node`,
          details,
        );
      else if (unread.length > 0 || written.length !== setup.disks.length)
        yield finding('sbd-disks-differ', `${text}: fencing does not survive the loss of a disk`, details);
    }
  }
}
