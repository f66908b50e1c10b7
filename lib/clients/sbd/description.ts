/** The SBD configuration of a node, as plain data. Times are in seconds. */

/** The settings of one sbd daemon. */
export interface SbdSetup {
  /** The option `-n`: the slot that the daemon reads. Defaults to the host name. */
  readonly name: string | undefined;
  /** Empty for diskless SBD. */
  readonly disks: readonly string[];
  /** The watchdog timeout. Disk-based sbd reads it from the disk headers at startup. */
  readonly watchdog: number;
  /** How often `-Z` is given. */
  readonly debugLevel: number;
}

export interface SbdDisk {
  readonly path: string;
  /** Identifies a disk that has several paths. Old headers have none. */
  readonly uuid?: string | undefined;
  readonly watchdog: number;
  readonly msgwait: number;
}

/** A disk that is only one path of a multipath map. */
export interface SinglePath {
  readonly path: string;
  /** The name in `/dev/mapper`. */
  readonly map: string;
}

export interface NodeSbd {
  /** The settings for the next start; undefined if sbd is disabled. */
  readonly configured: SbdSetup | undefined;
  /** Undefined if sbd does not run. */
  readonly running: SbdSetup | undefined;
  /** The headers of the configured and running disks that the node can read. */
  readonly headers: readonly SbdDisk[];
  /** Among the disks that were read. Absent if there is none. */
  readonly singlePaths?: readonly SinglePath[] | undefined;
  /** In lower case, as sbd uses it. Upstream's pcsd does not report it. */
  readonly hostName?: string | undefined;
}
