import { level } from '../define.js';
import { FENCE_DEMO } from './fence-demo.js';
import { LOGS, SH, STATUS } from './inspect.js';
import { ADD, DOWN, UP } from './lifecycle.js';
import { CUT, HEAL } from './network.js';
import { FREEZE, KILL, START, STOP, THAW } from './nodes.js';
import { PAGE } from './page.js';
import { ACTIONS, FAIL, REPAIR } from './stand-ins.js';

export const LAB = level({
  name: 'lab',
  summary: 'A test cluster on this host',
  help:
    'Lab nodes are ordinary, unprivileged processes that you can safely kill, freeze and restart. METRONOME_LAB ' +
    'sets the lab directory, which is under the home directory by default.',
  entries: [
    ACTIONS,
    ADD,
    CUT,
    DOWN,
    FAIL,
    FENCE_DEMO,
    FREEZE,
    HEAL,
    KILL,
    LOGS,
    PAGE,
    REPAIR,
    SH,
    START,
    STATUS,
    STOP,
    THAW,
    UP,
  ],
});
