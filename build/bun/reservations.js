/** Limits the executable's memory reservations. Import it after the other modules that may restart the process. */
import { boundReservations } from './restart.js';

boundReservations();
