/** The interfaces that crm and pcs implement for the shared steps. */

import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import type { RemoteAction } from '../clients/node/certificates.js';
import type { SharedFile } from '../clients/node/shared-files.js';
import type { WipeReason } from '../clients/node/wipe.js';
import type { SbdReport } from '../clients/sbd/node.js';
import type { Component, Unit } from '../corosync/stack.js';
import type { Baseline } from './baseline.js';
import type { SetupContext } from './context.js';
import type { Interruption } from './interruption.js';
import type { LockOwner } from './lock.js';

export type ServiceVerb = 'start' | 'stop' | 'enable' | 'disable';

export interface SbdHosts {
  /** @param disks further disks whose headers to read */
  readSbd(node: string, disks?: readonly string[]): Promise<SbdReport>;
  /** Throws unless the node has sbd and these devices. */
  checkSbd(node: string, needs: { watchdog?: string; disks: readonly string[]; isDiskless: boolean }): Promise<void>;
  writeSbd(node: string, settings: string): Promise<unknown>;
  controlSbd(node: string, verb: 'enable' | 'disable'): Promise<unknown>;
  /** Runs `sbd` on this host. */
  runSbd(args: readonly string[]): Promise<unknown>;
  /** As `cibadmin --modify`, in the cluster of a running node. */
  modifyCib(node: string, xml: string): Promise<unknown>;
}

/** Requests to a node, through SSH or pcsd. Each throws HostError: `ENOTCONN` if the node cannot be reached. */
export interface Hosts extends SbdHosts {
  /** The text of corosync.conf; undefined if there is none. */
  readConfiguration(node: string): Promise<string | undefined>;
  /** Connects to the CIB of this host's cluster. */
  openCib(): Promise<CibClient>;
  /** Replaces corosync.conf atomically on each node. */
  writeConfiguration(nodes: readonly string[], text: string): Promise<void>;
  /** The record of the files that skipped nodes still have; empty or undefined if there is none. */
  readOutdated(node: string): Promise<string | undefined>;
  writeOutdated(node: string, text: string): Promise<unknown>;
  /** Makes all members of the node's partition reload corosync.conf. */
  reload(node: string): Promise<void>;
  /** Reads the CIB from the daemon if it is running, otherwise from disk; undefined if the cluster has never run. */
  readCib(node: string, isRunning: boolean): Promise<Element | undefined>;
  /** The output of `corosync-quorumtool -p -s`. */
  quorumStatus(node: string): Promise<string>;
  /** The output of `corosync-cfgtool -s`: no links if Corosync is stopped; undefined if the node cannot report them. */
  linkStatus(node: string): Promise<string | undefined>;
  /** Both are absent if the node does not report the unit. */
  state(node: string, unit: Unit): Promise<{ readonly running?: boolean; readonly enabled?: boolean }>;
  start(node: string): Promise<void>;
  stop(node: string, component: Component): Promise<void>;
  controlDevice(node: string, verb: ServiceVerb): Promise<void>;
  /**
   * Stops and disables the stack, and deletes its configuration, keys and CIB.
   * @returns where a copy is kept
   */
  wipe(node: string, reason: WipeReason): Promise<string | undefined>;
  installFiles(nodes: readonly string[], files: readonly SharedFile[]): Promise<void>;
  /** See `handleCertificate`. */
  certificate(host: string, action: RemoteAction, input?: string, cluster?: string): Promise<string>;
  /** See `swapCommand`. */
  swapLock(node: string, from: string, to: string): Promise<string>;
  /**
   * @param via the node whose lock names the owner
   * @returns undefined if the owner's host seems to be down
   */
  isRunning(owner: LockOwner, via: string): Promise<boolean | undefined>;
}

export interface HostEngine {
  readonly context: Pick<SetupContext, 'env' | 'gateEnv' | 'host' | 'now' | 'sleep'>;
  readonly hosts: Hosts;
  /** Absent if the command edits a file instead of the cluster. */
  readonly baseline: Baseline | undefined;
  readonly interruption: Interruption;
  readonly isDryRun: boolean;
  /** A loss of quorum is a warning instead of an error. */
  readonly isForced: boolean;
  /** Reports progress. */
  note(text: string): void;
  warn(text: string): void;
}
