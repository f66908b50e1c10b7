/** The entry point of the executable. */
import './daemons.js';
import './large-input.js';
import './reservations.js';
import '../../main.ts';
