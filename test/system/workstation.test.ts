import t from 'tap';
import { toMetronome } from '../harness/debian/from-workstation.js';
import { withDebianHosts } from '../harness/debian/hosts.js';

if (withDebianHosts([], undefined, ['ssh', 'jq'])) t.test('crm --host on metronome', toMetronome);
