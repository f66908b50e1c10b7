/** What a host runs on: a container or a virtual machine. */
export interface Machine {
  readonly isOn: boolean;
  /** Resolves once it has booted. */
  powerOn(): Promise<void>;
  /** Cuts the power, so that no connection is closed. `isOn` follows shortly. */
  powerOff(): void;
  /** Suspends all its processes until it loses power. Its kernel still accepts connections. */
  freeze?(): void;
  /** The command line that runs a program on it as root. */
  commandLine(words: readonly string[]): [string, ...string[]];
  /** Drops the packets of these hosts, and of no others, also after the next boot. */
  block(senders: readonly string[]): void;
  /** Removes its disk. */
  discard(): void;
}
