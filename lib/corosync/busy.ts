/** The total retry time exceeds the 30 seconds that a quorum device may take to vote. */
const RETRY_INTERVAL_MS = 500;
const MAX_ATTEMPTS = 80;

/**
 * Retries a Corosync tool during a membership change, which lasts until the nodes and the quorum device agree.
 * @param outputOf extracts the tool's output
 * @returns the last run
 */
export async function whileBusy<Run>(
  run: () => Promise<Run>,
  outputOf: (done: Run) => string,
  sleep: (milliseconds: number) => Promise<unknown>,
  busy: RegExp = /CS_ERR_TRY_AGAIN/,
): Promise<Run> {
  for (let attempt = 1; ; attempt++) {
    const done = await run();
    if (attempt === MAX_ATTEMPTS || !busy.test(outputOf(done))) return done;
    await sleep(RETRY_INTERVAL_MS);
  }
}
