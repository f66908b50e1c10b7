/** Our crm and pcs on a cluster that Debian 13's Pacemaker 3.0 runs. */
import './release.js';
import t from 'tap';
import { withDebianHosts } from '../../harness/debian/hosts.js';
import { onPacemaker, PACKAGES } from '../../harness/debian/pacemaker.js';

if (withDebianHosts(PACKAGES)) t.test('on Pacemaker', onPacemaker);
