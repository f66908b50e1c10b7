import type { Refusal } from '../../../cib/document/blocks.js';
import { LogFile } from './log-file.js';
import { LogOutput } from './output.js';

/**
 * What people ask about after an incident, as data. Each node writes what its own daemons do and see;
 * what all see alike (`member`, `lost`, `quorum`, `fenced`) stands in the log of each.
 */
export type ClusterEvent =
  /** One that left had been told to stop, or was fenced already. */
  | { readonly kind: 'member' | 'lost' | 'left'; readonly target: string }
  | { readonly kind: 'quorum'; readonly quorate: boolean }
  /** This node coordinates the cluster from now on. */
  | { readonly kind: 'coordinator'; readonly target: string }
  | (TransitionOf & {
      readonly kind: 'transition';
      /** File name of the scheduler's input, which `crm_simulate` replays. */
      readonly input: string;
      /** What had happened since the last one. */
      readonly reasons: readonly string[];
    })
  | (TransitionOf & {
      readonly kind: 'transition-end';
      readonly outcome: 'complete' | 'stopped' | 'terminated';
      /** Why it was not carried out whole. */
      readonly reason?: string | undefined;
    })
  /** An action of a resource has ended on a node; of a recurring one, the first result and those that differ. */
  | {
      readonly kind: 'action';
      /** Absent if no transition asked for it. */
      readonly transition?: number | undefined;
      readonly coordinator?: string | undefined;
      readonly resource: string;
      readonly action: string;
      /** Milliseconds; 0: once. */
      readonly interval: number;
      /** Where the agent ran: this node, or a remote one behind it. */
      readonly target: string;
      /** `ok`, `not running`, `Timed out after 20s` … */
      readonly result: string;
      /** It is not what the transition expected. */
      readonly failed: boolean;
      /** What the agent, or the executor, gave for a reason. */
      readonly reason?: string | undefined;
      /** What the agent printed, if it failed. */
      readonly output?: string | undefined;
      /** Milliseconds. */
      readonly took: number;
    }
  | IgnoredFailure
  | {
      readonly kind: 'fencing';
      readonly target: string;
      readonly action: string;
      /** Program that asked, on this node. */
      readonly client: string;
    }
  | {
      readonly kind: 'fenced';
      readonly target: string;
      readonly action: string;
      readonly succeeded: boolean;
      /** Who carried it out, if anybody did. */
      readonly delegate?: string | undefined;
      readonly client: string;
      readonly origin: string;
      readonly reason?: string | undefined;
      /** Of the operation, in the fencing history. */
      readonly id: string;
      /** Only in the delegate's log: the milliseconds that its device took, delays included. */
      readonly took?: number | undefined;
    }
  /** The interlock has refused a start or promotion. */
  | (Refusal & { readonly kind: 'refusal' })
  /** A transient attribute of a node was changed from this node; fail counts are such. */
  | { readonly kind: 'attribute'; readonly name: string; readonly target: string; readonly value: string | undefined }
  /** Somebody has changed the configuration. */
  | {
      readonly kind: 'configuration';
      /** `admin_epoch.epoch.num_updates`, by which `crm cib` knows the change. */
      readonly version: string;
      readonly user: string;
      readonly client: string;
      /** Its first words. */
      readonly command?: string | undefined;
      readonly comment?: string | undefined;
      /** The ids of the changed elements. Absent for a large change, and in the logs of older builds. */
      readonly changed?: readonly string[] | undefined;
    }
  /** The cluster on this node. */
  | { readonly kind: 'started' | 'stopping' | 'stopped' }
  /** A daemon of this node has ended when it should not. */
  | { readonly kind: 'daemon'; readonly daemon: string; readonly end: string }
  /** What is no other event, and was logged as a warning or worse. */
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
  /** How many there are in it. */
  readonly actions: number;
  /** Numbers begin anew with each coordinator: the UUID by which actions know theirs. */
  readonly coordinator: string;
}

/** A line of the log of events. */
export type EventRecord = ClusterEvent & {
  /** ISO 8601, UTC, with milliseconds. */
  readonly time: string;
  /** Who wrote it. */
  readonly node: string;
  readonly program: string;
};

/** Beside the log for people. */
export const EVENTS_FILE = 'events.jsonl';

/** It tells more than some users may read in the CIB: nobody but the file's owner sees it. */
const MODE = 0o600;

export type RecordEvent = (event: ClusterEvent) => void;

/**
 * Appends lines of JSON to a file that all daemons of a node share. Losing events is no reason to fail.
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
