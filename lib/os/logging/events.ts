import type { Refusal } from '../../../cib/document/blocks.js';
import { tryParseJson } from '../json.js';
import { LogFile } from './log-file.js';
import { LogOutput } from './output.js';

/**
 * A structured event, for incident analysis. Each node logs the events of its own daemons, so cluster-wide ones
 * (`member`, `lost`, `quorum`, `fenced`) are in every node's log.
 */
export type ClusterEvent =
  /** `left` means that the node was shutting down, or had been fenced. */
  | { readonly kind: 'member' | 'lost' | 'left'; readonly target: string }
  | { readonly kind: 'quorum'; readonly quorate: boolean }
  /** This node has become DC. */
  | { readonly kind: 'coordinator'; readonly target: string }
  | (TransitionOf & {
      readonly kind: 'transition';
      /** File name of the scheduler's input, which `crm_simulate` replays. */
      readonly input: string;
      /** The changes that triggered it. */
      readonly reasons: readonly string[];
    })
  | (TransitionOf & {
      readonly kind: 'transition-end';
      readonly outcome: 'complete' | 'stopped' | 'terminated';
      /** Why it did not complete. */
      readonly reason?: string | undefined;
    })
  /** The result of a resource action. A recurring action logs only its first result and changes. */
  | {
      readonly kind: 'action';
      /** Absent if no transition asked for it. */
      readonly transition?: number | undefined;
      readonly coordinator?: string | undefined;
      readonly resource: string;
      readonly action: string;
      /** Milliseconds; 0 for a non-recurring action. */
      readonly interval: number;
      /** Where the agent ran: this node, or a remote node that it connects to. */
      readonly target: string;
      /** `ok`, `not running`, `Timed out after 20s` … */
      readonly result: string;
      /** The result differs from the expected one. */
      readonly failed: boolean;
      /** The exit reason. */
      readonly reason?: string | undefined;
      /** If it failed: the agent's output and logged errors, or the unit's journal. */
      readonly output?: string | undefined;
      /** A failure's `last-rc-change`, in seconds by the target's clock. Absent in the logs of older builds. */
      readonly changedAt?: number | undefined;
      /** Only in the controllers' memory of a failed stop: the `time` of the failure that it was to recover from. */
      readonly recovers?: string | undefined;
      /** Milliseconds. */
      readonly took: number;
    }
  /** A non-recurring action is still running on this node, and has new output. */
  | {
      readonly kind: 'slow';
      readonly resource: string;
      readonly action: string;
      /** Milliseconds so far. */
      readonly took: number;
      readonly output: string;
    }
  | IgnoredFailure
  | {
      readonly kind: 'fencing';
      readonly target: string;
      readonly action: string;
      /** The local client that requested it. */
      readonly client: string;
    }
  | {
      readonly kind: 'fenced';
      readonly target: string;
      readonly action: string;
      readonly succeeded: boolean;
      /** The node that executed it, if any. */
      readonly delegate?: string | undefined;
      /** The last device that it ran. Absent in the logs of older builds, as is `output`. */
      readonly device?: string | undefined;
      readonly client: string;
      readonly origin: string;
      readonly reason?: string | undefined;
      /** If it failed: the last lines of that device's agent. */
      readonly output?: string | undefined;
      /** The operation's id in the fencing history. */
      readonly id: string;
      /** Only in the delegate's log: the milliseconds that its device took, delays included. */
      readonly took?: number | undefined;
      /** The same for the last run of its agent. */
      readonly agentTook?: number | undefined;
    }
  /** The interlock has refused a start or promotion. */
  | (Refusal & { readonly kind: 'refusal' })
  /** This node has changed a transient attribute, such as a fail count. */
  | { readonly kind: 'attribute'; readonly name: string; readonly target: string; readonly value: string | undefined }
  /** A configuration change. */
  | {
      readonly kind: 'configuration';
      /** `admin_epoch.epoch.num_updates`, which identifies the change in `crm cib`. */
      readonly version: string;
      readonly user: string;
      readonly client: string;
      /** The start of the client's command line. */
      readonly command?: string | undefined;
      readonly comment?: string | undefined;
      /** The ids of the changed elements. Absent for a large change, and in the logs of older builds. */
      readonly changed?: readonly string[] | undefined;
      /** As in the journal. Absent for a very large change. */
      readonly renames?: string | undefined;
    }
  /** The state of the cluster services on this node. */
  | { readonly kind: 'started' | 'stopping' | 'stopped' }
  /** A local daemon has exited unexpectedly. */
  | { readonly kind: 'daemon'; readonly daemon: string; readonly end: string }
  /** Any other message that was logged as a warning or worse. */
  | { readonly kind: 'problem'; readonly level: string; readonly text: string };

/** A monitor on this node has failed for the `count`-th time in a row, within its `max-fail-ignore`. */
export interface IgnoredFailure {
  readonly kind: 'ignored';
  readonly resource: string;
  /** Milliseconds, as is `took`. */
  readonly interval: number;
  readonly took: number;
  readonly result: string;
  readonly count: number;
  readonly limit: number;
}

export const describeIgnored = ({ resource, result, count, limit }: IgnoredFailure): string =>
  `monitor failure of ${resource} ignored (${count} of max-fail-ignore=${limit}): ${result}`;

interface TransitionOf {
  readonly transition: number;
  /** The number of actions. */
  readonly actions: number;
  /** The DC's transition UUID. Each DC numbers its transitions from the start. */
  readonly coordinator: string;
}

/** A line of the event log. */
export type EventRecord = ClusterEvent & {
  /** ISO 8601, UTC, with milliseconds. */
  readonly time: string;
  /** The node that logged it. */
  readonly node: string;
  readonly program: string;
};

/** In the directory of the detail log. */
export const EVENTS_FILE = 'events.jsonl';

/** Private, because events can reveal what ACLs hide. */
const MODE = 0o600;

export type RecordEvent = (event: ClusterEvent) => void;

/**
 * Appends JSON lines to a file that all daemons of a node share. Write errors are ignored.
 * @param now milliseconds since 1970
 */
export function openEvents(file: string, node: string, program: string, now: () => number): RecordEvent {
  const lineOf = (event: ClusterEvent): string => {
    const record: EventRecord = { time: new Date(now()).toISOString(), node, program, ...event };
    return `${JSON.stringify(record)}\n`;
  };
  const lossLine = (text: string): string => lineOf({ kind: 'problem', level: 'warning', text });
  const output = new LogOutput({ file: new LogFile(file, MODE), now, lossLine });
  return (event) => output.append(lineOf(event));
}

/** Parses an event log, skipping lines that a crash or a full disk truncated. */
export function readEvents(text: string): EventRecord[] {
  return text.split('\n').flatMap((line): EventRecord[] => {
    const record = tryParseJson(line) as EventRecord | null | undefined;
    return typeof record?.kind === 'string' && !Number.isNaN(Date.parse(record.time)) ? [record] : [];
  });
}
