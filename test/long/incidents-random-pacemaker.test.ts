/** The causes of incidents, after random steps on Debian's Pacemaker. DEBIAN_RELEASE=trixie selects 3.0. */
import t from 'tap';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { PACKAGES } from '../harness/debian/pacemaker.js';
import { seedsOr } from '../simulator/seeds.js';
import { testDays } from './incidents/random/days.js';
import { PacemakerSite } from './incidents/random/pacemaker-site.js';

if (withDebianHosts(PACKAGES)) {
  const unknown = await testDays(t, seedsOr(2), (directory) => new PacemakerSite(directory));
  t.comment(`${(100 * unknown).toFixed(1)} % of the causes are unknown`);
}
