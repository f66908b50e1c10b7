import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, statSync } from 'node:fs';
import t from 'tap';
import { openReport } from '../../../../../lib/history/timeline/report.js';
import { cibWith } from '../../../../harness/cib.js';

t.test('an archive is extracted without its permissions', async (t) => {
  const folder = t.testdir({
    packed: {
      report: {
        'description.txt': 'Date: today\nBy: nobody\n',
        shell: '',
        node1: { 'cib.xml': cibWith({}), 'ha-log.txt': 'x\n' },
      },
    },
    // What lies beside the archive is not its affair.
    victim: 'mine',
  });
  chmodSync(`${folder}/packed/report`, 0o777);
  chmodSync(`${folder}/packed/report/shell`, 0o4755);
  const tar = (...args: string[]) => spawnSync('tar', args, { cwd: `${folder}/packed` }).status;
  t.equal(
    tar(
      '-czf',
      '../report.tar.gz',
      'report',
      '--transform=s,report/node1/ha-log.txt,victim,',
      'report/node1/ha-log.txt',
    ),
    0,
  );
  const { nodes, directory, creator } = openReport(`${folder}/report.tar.gz`);
  t.same([nodes, creator], [['node1'], 'nobody']);
  t.equal(directory, `${folder}/report`);
  t.equal(statSync(directory).mode & 0o7777, 0o700, 'nobody else gets in');
  t.equal(statSync(`${directory}/shell`).mode & 0o7000, 0, 'nothing runs as its owner');
  t.equal(statSync(`${folder}/victim`).size, 4);
  t.ok(existsSync(`${directory}/node1/cib.xml`));
});
