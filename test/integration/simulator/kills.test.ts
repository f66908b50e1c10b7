import t from 'tap';
import { exploreKills, QUICK_STRIDE } from '../../simulator/stack/kills.js';

t.test('the cluster survives a sample of the kills that long/kills enumerates', { timeout: 0 }, async (t) => {
  const runs = await exploreKills(QUICK_STRIDE);
  t.ok(runs > 20 || process.env['CHOICES'], `${runs} runs`);
});
