import '../system/debian-13/release.js';
import { testWayBack } from './recovery/way-back.js';

testWayBack('3.0.0');
