/** The prompt, plans, tickets, ACLs and the web UI on a cluster that Pacemaker runs. */
import t from 'tap';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { PACKAGES, shellOnPacemaker } from '../harness/debian/pacemaker-shell.js';

if (withDebianHosts(PACKAGES)) t.test('the shell on Pacemaker', shellOnPacemaker);
