/** `history why` on a cluster that this machine's release of Pacemaker runs: 2.1 on Debian 12. */
import t from 'tap';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { PACKAGES } from '../harness/debian/pacemaker.js';
import { incidentsOnPacemaker } from './incidents/on-pacemaker.js';

if (withDebianHosts(PACKAGES)) t.test('incidents on Pacemaker', incidentsOnPacemaker);
