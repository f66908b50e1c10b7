import t from 'tap';
import { PACKAGES, toPacemaker } from '../harness/debian/from-workstation.js';
import { withDebianHosts } from '../harness/debian/hosts.js';

if (withDebianHosts(PACKAGES, undefined, ['ssh', 'jq'])) t.test('crm --host on Pacemaker', toPacemaker);
