import t from 'tap';
import { checkGrowth } from '../integration/endurance/growth.js';

t.test("the memory of the daemons stays level through a year's work", { timeout: 0 }, (t) => checkGrowth(t, 'year'));
