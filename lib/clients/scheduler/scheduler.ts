export interface SchedulingRequest {
  /** The whole CIB, as XML. */
  readonly cib: string;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
  /** The transition's number. The DC assigns it, so that it is unique within the term. */
  readonly transition: number;
}

export interface SchedulingReply {
  /** `transition_graph`, as XML. */
  readonly graph: string;
  /** Where the CIB is saved, to be replayed by crm_simulate. */
  readonly inputFile: string | undefined;
}

/** The scheduler runs in its own process, so that a large cluster does not block the controller. */
export interface Scheduler {
  /** @throws CibError if the CIB is of a newer feature set, or the scheduler has gone */
  schedule(request: SchedulingRequest): Promise<SchedulingReply>;
  onClosed(listener: () => void): void;
  close(): void;
}
