import { testWayBack } from './recovery/way-back.js';

testWayBack('2.1.5');
