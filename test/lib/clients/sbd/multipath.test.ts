import { spawnSync } from 'node:child_process';
import t from 'tap';
import { MULTIPATH_MAPS } from '../../../../lib/clients/sbd/multipath.js';

t.test('the map that holds a disk', async (t) => {
  const link = (target: string) => t.fixture('symlink', target);
  const heldBy = (uuid: string, name: string) => ({ 'dm-0': { dm: { uuid, name: `${name}\n` } } });
  const root = t.testdir({
    dev: { sdb: '', sdb1: '', sdc: '', 'dm-0': '', 'by-path': link('sdb') },
    sys: {
      devices: { sdb: { holders: heldBy('mpath-3600', 'mpatha'), sdb1: { partition: '1', holders: {} } } },
      class: {
        block: {
          sdb: link('../../devices/sdb'),
          sdb1: link('../../devices/sdb/sdb1'),
          sdc: { holders: heldBy('LVM-abc', 'vg-lv') },
          'dm-0': { holders: heldBy('part1-mpath-3600', 'mpatha1') },
        },
      },
    },
  });
  const expected = { sdb: 'mpatha', sdc: '', sdb1: 'mpatha', 'dm-0': '', missing: '', 'by-path': 'mpatha' };
  const disks = Object.keys(expected).map((name) => `${root}/dev/${name}`);
  const { stdout } = spawnSync('sh', ['-c', MULTIPATH_MAPS, 'sh', root, ...disks], { encoding: 'utf8' });
  t.same(stdout.split('\n'), [...Object.values(expected), '']);
});
