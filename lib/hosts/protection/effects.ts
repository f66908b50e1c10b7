/** How steps change a `ClusterSetup`. */
import { emptyCib } from '../../../cib/document/empty.js';
import type { Element } from '../../../cib/xml/element.js';
import type { NodeSbd } from '../../clients/sbd/description.js';
import { parseLeniently } from '../../corosync/document.js';
import { quorumOption } from '../../corosync/votes.js';
import type { ProtectionCode } from '../../protection/findings.js';
import type { ClusterSetup } from './setup.js';

export type Effect = (setup: ClusterSetup) => ClusterSetup;

/** A node's fence device is usually configured after the node, so operations that add one only warn of these. */
export const UNFENCED: readonly ProtectionCode[] = ['fencing-impossible', 'fencing-heuristics-alone'];
/** A cluster grows one node at a time, and so passes through two. */
export const WHILE_GROWING: readonly ProtectionCode[] = [...UNFENCED, 'sbd-two-node'];

const NO_SBD: NodeSbd = { configured: undefined, running: undefined, headers: [] };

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
  (setup) => ({
    ...setup,
    sbd: new Map([...setup.sbd, ...nodes.map((node) => [node, change(setup.sbd.get(node) ?? NO_SBD, node)] as const)]),
  });

export const stopsNodes =
  (nodes: readonly string[]): Effect =>
  (setup) => {
    const known = nodes.filter((node) => setup.sbd.has(node));
    const running = new Set([...setup.running].filter((node) => !nodes.includes(node)));
    return changesSbd(known, (sbd) => ({ ...sbd, running: undefined }))({ ...setup, running });
  };

export const startsNodes =
  (nodes: readonly string[]): Effect =>
  (setup) => {
    const stopped = nodes.filter((node) => setup.sbd.has(node) && !setup.running.has(node));
    const runsTieBreaker =
      setup.running.size > 0
        ? setup.runsTieBreaker
        : quorumOption(parseLeniently(setup.configuration), 'auto_tie_breaker') === '1';
    const running = new Set([...setup.running, ...nodes]);
    return changesSbd(stopped, (sbd) => ({ ...sbd, running: sbd.configured }))({ ...setup, running, runsTieBreaker });
  };
