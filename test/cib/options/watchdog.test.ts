import t from 'tap';
import { fencingWatchdogSeconds, judgeWatchdogTimeout, watchdogSeconds } from '../../../cib/options/watchdog.js';

t.test('times have units', async (t) => {
  t.same(['30', '30s', '1min', '0', '', 'soon'].map(watchdogSeconds), [30, 30, 60, undefined, undefined, undefined]);
  t.same(
    [5, 0].map((sbd) => fencingWatchdogSeconds('-1', sbd)),
    [10, undefined],
  );
});

t.test('a timeout is judged against that of sbd', async (t) => {
  t.same(
    [4, 5, 14, 15].map((seconds) => judgeWatchdogTimeout(seconds, 5)),
    ['too-short', 'no-margin', 'tight', 'safe'],
  );
  t.same(
    [59, 60].map((seconds) => judgeWatchdogTimeout(seconds, 30)),
    ['tight', 'safe'],
  );
});
