import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { runTool } from '../../../../shell/tool.js';
import { DaemonProcess } from '../../../daemon/cib/process.js';
import { bench } from '../../../shell/harness.js';

t.test('the log says what each change was', async (t) => {
  const home = mkdtempSync(join(tmpdir(), 'metronome-log-'));
  t.teardown(() => rmSync(home, { recursive: true, force: true }));
  const directory = join(home, 'daemon');
  mkdirSync(directory);
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGTERM'));
  const env = { CIB_file: '', METRONOME_DIR: directory };
  const { run, output, stdout, session } = bench(home, { env });
  t.teardown(() => session.disconnect());
  /** What follows the command in each line. */
  const log = async (words: string) => {
    output();
    stdout();
    await run(`cib log ${words}`);
    return stdout()
      .trimEnd()
      .split('\n')
      .map((line) => line.replace(/^(\S+) .*? crm.*?(?: {2,}|$)/, '$1 '));
  };

  t.ok(await run('configure', 'property stonith-enabled=false', 'commit'));
  t.ok(await run('primitive a Dummy params x=1', 'location l a 1: n1', 'commit force comment "first\tservice"'));
  t.ok(await run('rename a z', 'commit force', 'up'));
  t.ok(await run('cib new s', 'configure primitive b Dummy', 'cib commit comment "<b> & more"', 'cib use live'));
  t.ok(await run('resource param z set x 2', 'configure delete b'));
  t.same(await log('5'), [
    '0.2.0 +a +l  # first service',
    '0.3.0 ~a->z',
    '0.4.0 +b  (shadow copy s)  # <b> & more',
    '0.5.0 ~z',
    '0.6.0 -b',
  ]);
  t.same(await log('z'), ['0.2.0 +a  # first service', '0.3.0 ~a->z', '0.5.0 ~z'], 'an object, across its rename');
  t.same(await log('z 1'), ['0.5.0 ~z']);
  t.equal((await log('b')).length, 2, 'a deleted object');

  await session.disconnect();
  session.env['CIB_comment'] = 'from a script';
  await runTool(session, 'crm_attribute', ['--name', 'batch-limit', '--update', '3']);
  t.match(await log('1'), [/~cib-bootstrap-options {2}# from a script$/]);

  t.notOk(await run('configure', 'delete l', `commit comment ${'x'.repeat(501)}`));
  t.match(output(), 'a comment must not exceed 500 characters');
  t.match(await log('1'), [/^0\.7\.0 /], 'nothing was changed');

  t.ok(await run('refresh', 'node 7: n1', 'commit force', 'node n1 attributes rack=4', 'commit force'));
  t.match(await log('n1'), [/^0\.8\.0 \+/, /^0\.9\.0 ~/], 'a node, by its name');
});
