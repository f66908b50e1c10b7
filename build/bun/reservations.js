/** In the executable only, after the modules that may restart the process for their own reasons. */
import { boundReservations } from './restart.js';

boundReservations();
