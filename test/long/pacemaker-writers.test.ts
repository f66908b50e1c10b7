/** Our crm and pcs and Pacemaker's own tools make 400 changes at once, on a cluster that Pacemaker runs. */
import t from 'tap';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { installAndStart, PACKAGES, writeConcurrently } from '../harness/debian/pacemaker.js';
import { runStages } from '../harness/debian/scenario.js';

const STAGES = { 'Pacemaker runs': installAndStart, 'no change is lost': writeConcurrently(50) };

if (withDebianHosts(PACKAGES)) t.test('eight writers', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
