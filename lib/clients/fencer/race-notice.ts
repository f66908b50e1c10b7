/** Tells the user of a command why its fencing waits. */
import { ignoreCibError } from '../../../cib/result/error.js';
import { systemClock } from '../../os/time/clock.js';
import { reportDelay } from '../cib/unstored.js';
import { isSameName } from '../membership/registry.js';
import type { Fencer } from './fencer.js';

const NOTICE_AFTER_MS = 500;

export const reportingRaces = (fencer: Fencer): Fencer => ({
  ...fencer,
  fence(request) {
    const { target } = request;
    const report = async (): Promise<void> => {
      const pending = await fencer.pending().catch(ignoreCibError);
      const race = pending?.find((each) => each.race && isSameName(each.target, target))?.race;
      if (race)
        reportDelay(
          `waiting ${race.seconds}s from the fence device's answer, in case ${target} fences this node first`,
        );
    };
    const cancel = systemClock.after(NOTICE_AFTER_MS, () => void report());
    return fencer.fence(request).finally(cancel);
  },
});
