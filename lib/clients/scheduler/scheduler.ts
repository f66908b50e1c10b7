/** A CIB to decide on. */
export interface SchedulingRequest {
  /** The whole CIB, as XML. */
  readonly cib: string;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
  /** Number of the transition: the asker's, so that results are never taken for those of another. */
  readonly transition: number;
}

export interface SchedulingReply {
  /** `transition_graph`, as XML. */
  readonly graph: string;
  /** Where the CIB is saved, to be replayed by crm_simulate. */
  readonly inputFile: string | undefined;
}

/** Decides in a process of its own, so that a large cluster holds nothing up. */
export interface Scheduler {
  /** @throws CibError if the CIB is of a newer feature set, or the scheduler has gone */
  schedule(request: SchedulingRequest): Promise<SchedulingReply>;
  onClosed(listener: () => void): void;
  close(): void;
}
