import type { Section } from '../../corosync/document.js';
import { quorumOption } from '../../corosync/votes.js';
import { deleteDevice, replaceDevice } from './edit.js';
import { updateVotes } from './voters.js';

/** The settings of a quorum device (qdevice). */
export interface Device {
  readonly host: string;
  readonly port: string;
  readonly algorithm: 'ffsplit' | 'lms';
  /** `lowest`, `highest` or the id of a node. */
  readonly tieBreaker: string;
  readonly tls: 'on' | 'off' | 'required';
  /** The commands have absolute paths. */
  readonly heuristics?: { readonly commands: readonly string[]; readonly mode: string };
}

/** Configures the quorum device, replacing any other. */
export function setDevice(root: Section, { host, port, algorithm, tieBreaker, tls, heuristics }: Device): void {
  const scripts = heuristics?.commands.map((line, at) => [`exec_script${at + 1}`, line] as const) ?? [];
  replaceDevice(root, Object.entries({ model: 'net', votes: '1' }), {
    net: Object.entries({ tls, host, port, algorithm, tie_breaker: tieBreaker }),
    ...(heuristics && { heuristics: [['mode', heuristics.mode], ...scripts] }),
  });
  updateVotes(root);
}

export function removeDevice(root: Section): void {
  deleteDevice(root);
  updateVotes(root);
}

/** Whether the nodes need a certificate for qnetd. It is issued for the cluster's name. */
export const deviceUsesTls = (root: Section): boolean =>
  quorumOption(root, 'device.model') === 'net' && quorumOption(root, 'device.net.tls') !== 'off';
