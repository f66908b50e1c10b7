/** A connection to a daemon, as a stream of bytes. */
export interface Stream {
  /** `closed` is called once, when the connection ends. */
  listen(data: (chunk: Buffer) => void, closed: () => void): void;
  write(data: Buffer): void;
  /** Flushes, then closes. */
  end(): void;
  destroy(): void;
  /** Whether the stream keeps the process alive. Initially it does. */
  ref(): void;
  unref(): void;
}
