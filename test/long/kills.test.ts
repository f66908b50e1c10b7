import t from 'tap';
import { exploreKills } from '../simulator/stack/kills.js';

t.test('any daemon can die at any step of a start, a failover, a commit or a shutdown', { timeout: 0 }, async (t) => {
  const runs = await exploreKills(1);
  t.ok(runs > 1000 || process.env['CHOICES'], `${runs} runs`);
});
