/** The return of a fenced node, as a state machine. */

/** How long a booted node may run no cluster before it counts as staying out. */
const START_GRACE_MS = 15_000;

export interface HostView {
  readonly hasRebooted: boolean;
  /** systemd still has jobs of the boot, such as sbd's start delay. */
  readonly isBooting: boolean;
  readonly runsManager: boolean;
  readonly runsCorosync: boolean;
}

export interface ReturnObservation {
  readonly now: number;
  /** Undefined if the host does not answer. */
  readonly host: HostView | undefined;
  /** The cluster has the node as online. */
  readonly isUp: boolean;
}

export interface ReturnState {
  readonly node: string;
  readonly deadline: number;
  readonly mayStart: boolean;
  /** False for a remote node whose connection still has the failures of the fencing. */
  readonly isConnected: boolean;
  /** Since when the host has answered without making progress. */
  readonly stalledSince?: number | undefined;
}

/** Why a node needs an operator. One that stays out by design is no failure. */
export interface Absence {
  readonly text: string;
  readonly isFailure: boolean;
}

export type ReturnEffect =
  | { readonly kind: 'wait' | 'start' | 'connect'; readonly text: string }
  | { readonly kind: 'end'; readonly absence?: Absence };

export function advanceReturn(
  before: ReturnState,
  { now, host, isUp }: ReturnObservation,
): { state: ReturnState; effect: ReturnEffect } {
  const { node, mayStart, isConnected, deadline } = before;
  const isRunning = host?.hasRebooted === true && host.runsManager;
  const stalledSince = host && !isRunning && !host.isBooting ? (before.stalledSince ?? now) : undefined;
  const state = { ...before, stalledSince };
  const end = (text: string, isFailure = true) => ({
    state,
    effect: { kind: 'end', absence: { text, isFailure } } as const,
  });
  const text = host ? `${node} has not joined the cluster` : `${node} does not answer`;
  if (isRunning && !isConnected) return { state: { ...state, isConnected: true }, effect: { kind: 'connect', text } };
  if (isRunning && isUp) return { state, effect: { kind: 'end' } };
  if (!host || now - (stalledSince ?? now) < START_GRACE_MS)
    return now < deadline
      ? { state, effect: { kind: 'wait', text } }
      : end(`${text}, and the time for its return is up`);
  if (!host.hasRebooted)
    return end(`${node} has not rebooted, although its fence device reported success: switch it off`);
  if (host.runsCorosync)
    return end(
      `${node} has booted into Corosync without the cluster, which blocks the start of resources on all nodes: ` +
        `run 'systemctl stop corosync' there, or start the cluster`,
    );
  if (mayStart)
    return { state: { ...state, mayStart: false, stalledSince: undefined }, effect: { kind: 'start', text } };
  return end(
    `${node} has booted without starting the cluster: there, read 'journalctl -b -u pacemaker', check the data, and run 'crm cluster start'`,
    false,
  );
}
