import {
  addSection,
  removeSection,
  type Section,
  sectionsAt,
  sectionsIn,
  setValue,
  valuesIn,
} from '../../../lib/corosync/document.js';
import { deleteDevice, ensureSections, replaceDevice, setValues } from '../../../lib/hosts/corosync/edit.js';
import { updateTwoNode, updateVotes } from '../../../lib/hosts/corosync/voters.js';
import { sortedPairs } from '../output/text.js';
import type { Options } from '../validation/checks.js';
import { deviceModel } from './facts.js';

/** Set options; an empty value removes one. */
export const setOptions = (sections: readonly Section[], options: Options): void =>
  setValues(sections, sortedPairs(options));

/** Removes empty sections, and interfaces that have only a link number. */
export function prune(parent: Section): void {
  const sections = parent.entries.filter((entry): entry is Section => entry.kind === 'section');
  for (const section of sections) {
    prune(section);
    const names = [...valuesIn(section).keys()];
    const isEmpty = names.length === 0 && !section.entries.some(({ kind }) => kind === 'section');
    if (isEmpty || (section.name === 'interface' && names.join() === 'linknumber')) removeSection(parent, section);
  }
}

export function setQuorumOptions(root: Section, options: Options): void {
  setOptions(ensureSections(root, 'quorum'), options);
  updateTwoNode(root, 'minimal');
  prune(root);
}

/** The three option groups of a quorum device. */
export interface DeviceOptions {
  readonly generic: Options;
  readonly model: Options;
  readonly heuristics: Options;
}

/** Options that a cluster with a quorum device cannot have. */
export const INCOMPATIBLE_WITH_DEVICE = ['auto_tie_breaker', 'last_man_standing', 'last_man_standing_window'];

/**
 * Adds a quorum device.
 * @returns whether this requires a stopped cluster
 */
export function addDevice(root: Section, model: string, options: DeviceOptions): boolean {
  const quorums = ensureSections(root, 'quorum');
  const needsStop = quorums.some((quorum) =>
    INCOMPATIBLE_WITH_DEVICE.some((name) => Number(valuesIn(quorum).get(name) ?? 0) !== 0),
  );
  setOptions(quorums, new Map([...INCOMPATIBLE_WITH_DEVICE, 'allow_downscale', 'two_node'].map((name) => [name, ''])));
  for (const node of sectionsAt(root, ['nodelist', 'node'])) setValue(node, 'quorum_votes', undefined);
  replaceDevice(root, [...sortedPairs(options.generic), ['model', model]], {
    [model]: sortedPairs(options.model),
    heuristics: sortedPairs(options.heuristics),
  });
  updateDeviceVotes(root);
  return needsStop;
}

export function updateDevice(root: Section, { generic, model, heuristics }: DeviceOptions): void {
  const devices = sectionsAt(root, ['quorum', 'device']);
  const parts = (name: string): Section[] => {
    const found = devices.flatMap((device) => sectionsIn(device, name));
    return found.length > 0 ? found : [addSection(devices.at(-1) as Section, name)];
  };
  const modelSections = parts(deviceModel(root) ?? '');
  const heuristicsSections = parts('heuristics');
  setOptions(devices, generic);
  setOptions(modelSections, model);
  setOptions(heuristicsSections, heuristics);
  updateDeviceVotes(root);
}

/** ffsplit needs exactly one vote; with other algorithms the device calculates its votes. */
function updateDeviceVotes(root: Section): void {
  const devices = sectionsAt(root, ['quorum', 'device']);
  const algorithm = sectionsAt(root, ['quorum', 'device', 'net']).map((net) => valuesIn(net).get('algorithm'));
  if (deviceModel(root) === 'net') {
    setOptions(devices, new Map([['votes', algorithm.findLast(Boolean) === 'ffsplit' ? '1' : '']]));
  }
  updateVotes(root, 'minimal');
  prune(root);
}

export function removeDevice(root: Section): void {
  deleteDevice(root);
  updateVotes(root, 'minimal');
  prune(root);
}

export function removeHeuristics(root: Section): void {
  for (const device of sectionsAt(root, ['quorum', 'device'])) {
    for (const heuristics of sectionsIn(device, 'heuristics')) removeSection(device, heuristics);
  }
  prune(root);
}
