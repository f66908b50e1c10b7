/** The fence devices and properties that must match the nodes' SBD. */
import type { Element } from '../../../cib/xml/element.js';
import { plainPairs } from '../../configuration/settings/assign.js';

export const SBD_AGENTS = ['fence_sbd', 'external/sbd'];

export const fenceDevices = (cib: Element | undefined, agents?: readonly string[]): Element[] =>
  [...(cib?.child('configuration')?.child('resources')?.walk() ?? [])].filter(
    (each) => each.get('class') === 'stonith' && (agents?.includes(each.get('type') ?? '') ?? true),
  );

export const parametersOf = (device: Element, name: string): Element[] =>
  plainPairs(device, 'instance_attributes', name);
