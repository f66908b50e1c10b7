/** Milliseconds between two attempts, and how many outlast the 30 seconds that a quorum device may take to vote. */
const [PAUSE, ATTEMPTS] = [500, 80];

/**
 * Run one of Corosync's tools until Corosync has time for it. It has none from when a node comes or goes until all
 * agree on that, the quorum device included.
 * @param said what the tool has printed
 * @returns the last run
 */
export async function whileBusy<Run>(
  run: () => Promise<Run>,
  said: (done: Run) => string,
  sleep: (milliseconds: number) => Promise<unknown>,
  busy: RegExp = /CS_ERR_TRY_AGAIN/,
): Promise<Run> {
  for (let attempt = 1; ; attempt++) {
    const done = await run();
    if (attempt === ATTEMPTS || !busy.test(said(done))) return done;
    await sleep(PAUSE);
  }
}
