/** What commands tell the operator of a cluster that cannot fence. */
import { hasMetronomeDc } from '../document/release.js';
import { clusterOptions, sectionEntries } from '../view/cluster.js';
import type { Element } from '../xml/element.js';
import { booleanValue } from './boolean.js';

export const FENCING_CHOICES =
  'add a fence device with `crm configure primitive ID stonith:TYPE ...`, or SBD with `crm cluster init sbd`; a test cluster can opt out with `crm configure property fencing-enabled=false`';

export const WITHOUT_FENCING =
  'after a network split, or while a node hangs, resources can run twice and corrupt their data';

/** A single node has no peer that could start its resources again. */
export function disabledFencingWarnings(cib: Element): string[] {
  const isDisabled = booleanValue(clusterOptions(cib).usual('fencing-enabled')) === false;
  if (!isDisabled || !hasMetronomeDc(cib) || sectionEntries(cib, 'nodes', 'node').length < 2) return [];
  return [`Fencing is disabled (fencing-enabled=false): ${WITHOUT_FENCING}`];
}
