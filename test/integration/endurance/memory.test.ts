import t from 'tap';
import { checkGrowth } from './growth.js';

t.test('the memory of the daemons levels off', (t) => checkGrowth(t, 'quick'));
