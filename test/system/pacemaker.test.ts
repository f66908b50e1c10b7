/** Our crm and pcs on a cluster that Pacemaker runs. */
import t from 'tap';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { onPacemaker, PACKAGES } from '../harness/debian/pacemaker.js';

if (withDebianHosts(PACKAGES)) t.test('on Pacemaker', onPacemaker);
