/** Updates the fence devices and cluster properties to match the nodes' SBD settings. */

import { matchedTargets, readAliases } from '../../../cib/cluster/host-list.js';
import { watchdogOption } from '../../../cib/options/self-fencing.js';
import {
  fencingTimeoutFor,
  fencingWatchdogSeconds,
  selfFencingTime,
  WATCHDOG_AGENT,
  watchdogSeconds,
  withMargin,
} from '../../../cib/options/watchdog.js';
import { assign, optionValue, unusedId } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { SbdSetup } from '../../clients/sbd/description.js';
import { remove, updateThrough } from '../../editing/edits.js';
import { type DraftObject, primitive, properties } from '../../editing/objects.js';
import { ConfigurationEditor } from '../../editing/workspace.js';
import { includesName } from '../../fencing/device.js';
import { diskParameter, joinDisks, SBD_AGENTS } from '../../protection/sbd-devices.js';
import { agentOf, fenceDevices, parametersOf } from '../steps/cib.js';
import type { SbdChange } from './change.js';

export interface SbdFit {
  readonly nodes: readonly string[];
  /** Each node's settings after its restart. */
  readonly target: readonly SbdSetup[];
  /** The settings that a node may still run with. */
  readonly former: readonly SbdSetup[];
  /** The disks whose header some node can read. */
  readonly readable: readonly string[];
  readonly msgwait: number;
  readonly dumpSeconds: number;
  readonly now: number;
}

/** Older Pacemaker releases count a device's delay against the timeout. */
export const DELAY_ALLOWANCE_SECONDS = 30;

const put = (cib: Element, draft: DraftObject): unknown =>
  updateThrough(new ConfigurationEditor(cib), [{ ...draft, line: 1 }], [], { method: 'add' });

/** sbd reports success once a majority of the disks hold the message, so each node must read half of them. */
function disksToWrite({ target, former, readable }: SbdFit): readonly string[] | undefined {
  const [{ disks: wanted = [] } = {}] = target;
  if (wanted.length === 0 || target.some(({ disks }) => disks.join() !== wanted.join())) return undefined;
  const setups = [...former, ...target].filter(({ disks }) => disks.length > 0);
  const all = [...new Set(setups.flatMap(({ disks }) => disks))];
  all.sort((a, b) => Number(readable.includes(b)) - Number(readable.includes(a)));
  const pairs = all.flatMap((first, at) => all.slice(at + 1).map((second) => [first, second]));
  return [wanted, ...pairs].find((written) =>
    setups.every(({ disks }) => 2 * written.filter((path) => disks.includes(path)).length >= written.length),
  );
}

/** Remote nodes keep their SBD settings, so a device that targets only remote nodes must not be changed. */
function targetsAny(device: Element, nodes: readonly string[]): boolean {
  const values = (name: string): string[] => parametersOf(device, name).map(({ value }) => value);
  const mapped = values('pcmk_host_map').flatMap((map) => [...readAliases(map)].flat());
  const listed = [...values('pcmk_host_list').flatMap(matchedTargets), ...mapped];
  return listed.length === 0 || nodes.some((node) => includesName(listed, node));
}

function updateDevice(device: Element, disks: readonly string[] | undefined, crashdump: boolean | undefined): void {
  const agent = agentOf(device);
  for (const { pair } of parametersOf(device, diskParameter(agent)))
    if (disks) pair.set('value', joinDisks(agent, disks));
  if (crashdump === undefined) return;
  assign(device, 'instance_attributes', 'crashdump', crashdump ? '1' : undefined, {
    set: () => new Element('instance_attributes', { id: `${device.id}-parameters` }),
    pair: ({ id }) => new Element('nvpair', { id: `${id}-crashdump`, name: 'crashdump', value: '1' }),
    position: 0,
  });
}

export function updateSbdFencing(cib: Element, change: SbdChange, fit: SbdFit): void {
  const { target, former, msgwait, dumpSeconds, now } = fit;
  const set = (name: string, value: string): unknown => put(cib, properties({ [`stonith-${name}`]: value }));
  const disks = change.skipsNodes ? undefined : disksToWrite(fit);
  const devices = fenceDevices(cib, SBD_AGENTS).filter((device) => targetsAny(device, fit.nodes));
  for (const device of devices) updateDevice(device, disks, change.fencesWithCrashdump);
  if (change.fences === false) {
    remove(
      new ConfigurationEditor(cib),
      [...devices, ...fenceDevices(cib, [WATCHDOG_AGENT])].flatMap(({ id }) => id ?? []),
      () => {},
    );
    // The remaining SBD devices cannot fence a cluster node.
    if (fenceDevices(cib).length === fenceDevices(cib, SBD_AGENTS).length) set('enabled', 'false');
  } else if (change.fences) {
    if (disks && devices.length === 0)
      put(
        cib,
        primitive(unusedId([cib], 'stonith-sbd'), 'stonith:fence_sbd', { parameters: { devices: disks.join() } }),
      );
    set('enabled', 'true');
  }
  const longest = (setups: readonly SbdSetup[]): number => Math.max(1, ...setups.map(({ watchdog }) => watchdog));
  const present = fencingWatchdogSeconds(watchdogOption(cib, now), longest(former));
  const needed = selfFencingTime(longest([...former, ...target])) + dumpSeconds;
  const isDiskless = target.length > 0 && target.every((setup) => setup.disks.length === 0);
  const needsLongerWait = former.length > 0 && longest(target) > longest(former) && needed > (present ?? needed);
  // With a negative value, a restarted node would wait for its peers by its own, shorter timeout.
  const needsExplicitWait = watchdogOption(cib, now).trim().startsWith('-') && longest(target) < longest(former);
  const updatesWait = isDiskless && (change.setsWait || needsLongerWait || needsExplicitWait);
  if (updatesWait && needed !== watchdogSeconds(watchdogOption(cib, now))) set('watchdog-timeout', `${needed}s`);
  else if (!isDiskless && (present || change.fences === false)) set('watchdog-timeout', '0');
  const timeout = watchdogSeconds(optionValue(cib, 'fencing-timeout', now));
  const wait = updatesWait ? needed : msgwait && msgwait + DELAY_ALLOWANCE_SECONDS;
  if ((timeout ?? fencingTimeoutFor(0)) < withMargin(wait)) set('timeout', `${fencingTimeoutFor(wait)}s`);
}
