/** One sbd watches Pacemaker, then metronome, then Pacemaker again. */
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';
import { BIN } from './site.js';
import { PROGRAMS, WatchedSite } from './watched.js';

if (inNamespace([...PROGRAMS, 'pacemakerd', 'pcs']))
  t.test('a migration resets nobody', { bail: true }, async (t) => {
    const site = new WatchedSite('pacemaker');
    t.teardown(() => site.end());
    await site.setUpByPcs(t);
    site.must(t, 'node1', 'crm_resource --wait');
    const look = () => site.on('node3', 'cat /run/sbd.pid; stat --format "%i %z" /run/Dummy-web.state');
    const before = look();
    for (const options of ['-y', '--back -y']) {
      site.must(t, 'node1', `${BIN}/crm cluster migrate ${options}`);
      t.same(await site.casualties(), []);
      await site.whole(t);
      t.equal(look(), before, 'nothing was restarted');
    }
  });
