/** What the executable begins with. */
import './daemons.js';
import './large-input.js';
import './reservations.js';
import '../../main.ts';
