import { level } from '../define.js';
import { FENCE_DEMO } from './fence-demo.js';
import { LOGS, SH, STATUS } from './look.js';
import { CUT, HEAL } from './network.js';
import { FREEZE, KILL, START, STOP, THAW } from './nodes.js';
import { PAGE } from './page.js';
import { ADD, DOWN, UP } from './whole.js';

export const LAB = level({
  name: 'lab',
  summary: 'A test cluster on this host',
  help: 'The nodes of a lab are ordinary processes, and need no privileges. They can be killed, frozen and started again without harm to anything else. Where the lab is, METRONOME_LAB says; else it is in the home directory.',
  entries: [ADD, CUT, DOWN, FENCE_DEMO, FREEZE, HEAL, KILL, LOGS, PAGE, SH, START, STATUS, STOP, THAW, UP],
});
