import t from 'tap';
import { primitive } from '../../harness/cib.js';
import { cibOf } from '../../lib/scheduler/placed.js';
import { bench } from '../harness.js';

const CIB = cibOf({
  resources: `<group id="g">${primitive('fs')}${primitive('db')}</group>${primitive('web')}<clone id="c">${primitive('ping')}</clone>`,
  transient: {
    n1: { 'fail-count-db#monitor_1000': '1', 'fail-count-ping:1#start_0': '1', 'fail-count-gone#stop_0': '1' },
  },
});

t.test('a cleanup is a change only if a resource that it covers has failed', async (t) => {
  for (const [resource, force, changed] of [
    [undefined, false, true],
    ['web', false, false],
    ['db', true, true],
    ['g', true, true],
    ['fs', false, true],
    ['fs', true, false],
    ['c', false, true],
    ['ping:1', true, true],
  ] as const) {
    const directory = t.testdir({ 'shadow.copy': CIB });
    const shell = bench(directory, {
      cib: CIB,
      options: { format: 'json' },
      env: { CIB_file: '', CIB_shadow: 'copy' },
    });
    await shell.run(`resource cleanup ${resource ?? ''} ${force ? 'force' : ''}`);
    t.equal(JSON.parse(shell.stdout()).changed, changed, `${resource} ${force}`);
  }
});
