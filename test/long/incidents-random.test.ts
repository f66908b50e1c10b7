/** The causes of incidents, after random steps on a lab. */
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';
import { seedsOr } from '../simulator/seeds.js';
import { testDays } from './incidents/random/days.js';
import { LabSite } from './incidents/random/lab-site.js';

const MAX_UNKNOWN_SHARE = 0.02;

if (inNamespace(['mount'])) {
  const unknown = await testDays(t, seedsOr(6), (directory) => new LabSite(directory));
  t.ok(unknown <= MAX_UNKNOWN_SHARE, 'few causes are unknown');
}
