/** How steps change a `ClusterSetup`. */

import { emptyCib } from '../../../cib/document/empty.js';
import type { Element } from '../../../cib/xml/element.js';
import type { NodeSbd } from '../../clients/sbd/description.js';
import { parseLeniently } from '../../corosync/document.js';
import { quorumOption } from '../../corosync/votes.js';
import type { ProtectionCode } from '../../protection/findings.js';
import { namesByAddress } from '../corosync/names.js';
import type { ClusterSetup } from './setup.js';

export type Effect = (setup: ClusterSetup) => ClusterSetup;

/** Only warnings when a node is added, because its fence device is usually configured afterwards. */
export const UNFENCED: readonly ProtectionCode[] = ['fencing-impossible', 'fencing-heuristics-alone'];
/** Nodes join one at a time, so every larger cluster temporarily has two nodes. */
export const TOLERATED_DURING_BOOTSTRAP: readonly ProtectionCode[] = [...UNFENCED, 'sbd-two-node'];

const NO_SBD: NodeSbd = { configured: undefined, running: undefined, headers: [] };

/** A setup identifies a node as corosync.conf does, which may be by its address. */
const labelOf = ({ configuration, cib }: ClusterSetup, node: string): string =>
  [...namesByAddress(parseLeniently(configuration), cib)].find(([, name]) => name === node)?.[0] ?? node;

export const writesConfiguration =
  (configuration: string): Effect =>
  (setup) => ({ ...setup, configuration });

export const editsCib =
  (edit: (cib: Element) => void): Effect =>
  (setup) => {
    const cib = setup.cib?.clone() ?? emptyCib();
    edit(cib);
    return { ...setup, cib };
  };

export const changesSbd =
  (nodes: readonly string[], change: (sbd: NodeSbd, node: string) => NodeSbd): Effect =>
  (setup) => {
    const sbd = new Map(setup.sbd);
    for (const node of nodes) {
      const label = labelOf(setup, node);
      sbd.set(label, change(sbd.get(label) ?? NO_SBD, node));
    }
    return { ...setup, sbd };
  };

export const stopsNodes =
  (nodes: readonly string[]): Effect =>
  (setup) => {
    const labels = nodes.map((node) => labelOf(setup, node));
    const known = labels.filter((node) => setup.sbd.has(node));
    const running = new Set([...setup.running].filter((node) => !labels.includes(node)));
    return changesSbd(known, (sbd) => ({ ...sbd, running: undefined }))({ ...setup, running });
  };

export const startsNodes =
  (nodes: readonly string[]): Effect =>
  (setup) => {
    const labels = nodes.map((node) => labelOf(setup, node));
    const stopped = labels.filter((node) => setup.sbd.has(node) && !setup.running.has(node));
    const runsTieBreaker =
      setup.running.size > 0
        ? setup.runsTieBreaker
        : quorumOption(parseLeniently(setup.configuration), 'auto_tie_breaker') === '1';
    const running = new Set([...setup.running, ...labels]);
    return changesSbd(stopped, (sbd) => ({ ...sbd, running: sbd.configured }))({ ...setup, running, runsTieBreaker });
  };
