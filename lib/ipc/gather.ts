/** A larger frame is written at once instead of being copied. */
const MAX_GATHERED_BYTES = 16 * 1024;

/**
 * Joins the frames that are written in one turn of the event loop. Each write wakes the other process, which costs
 * more than a small message does.
 */
export class FrameGatherer {
  private frames: Buffer[] = [];

  constructor(private readonly write: (bytes: Buffer) => void) {}

  add(frame: Buffer): void {
    if (frame.length > MAX_GATHERED_BYTES) {
      this.flush();
      this.write(frame);
    } else if (this.frames.push(frame) === 1) queueMicrotask(this.flush);
  }

  readonly flush = (): void => {
    const { frames } = this;
    if (frames.length === 0) return;
    this.frames = [];
    this.write(frames.length === 1 ? (frames[0] as Buffer) : Buffer.concat(frames));
  };
}
