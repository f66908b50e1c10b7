/** Pacemaker's own libraries ask through libqb: its tools go by the name of sbd here, and reset nothing. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, lstatSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';

const SERVER = `
  import { SbdDriver } from '${new URL('../../daemon/launcher/sbd/driver.js', import.meta.url)}';
  import { systemClock as clock } from '${new URL('../../lib/os/time/clock.js', import.meta.url)}';
  const env = { SBD_OPTS: '-n bob' };
  const world = { env, clock, node: 'alice', log() {}, post() {}, state: () => 'running', isQuorate: () => true };
  world.hasLeftCleanly = () => false;
  await new SbdDriver(world).serve();
  console.log('serving');`;
const NOBODY = 65534;
// Our own commands are links
const skip = !lstatSync('/usr/sbin/crmadmin', { throwIfNoEntry: false })?.isFile() && 'Pacemaker is missing';

if (inNamespace([]))
  t.test("root's sbd is answered, and nobody else", { skip }, async (t) => {
    const directory = mkdtempSync(`${tmpdir()}/metronome-sbd-`);
    chmodSync(directory, 0o755);
    const server = spawn(process.execPath, ['--input-type=module', '-e', SERVER], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    t.teardown(() => {
      server.kill();
      rmSync(directory, { recursive: true });
    });
    await Promise.race([once(server.stdout, 'data'), once(server, 'exit')]);
    const run = (name: string, uid: number, tool: string, ...words: string[]) => {
      const link = `${directory}/${name}`;
      rmSync(link, { force: true });
      symlinkSync(`/usr/sbin/${tool}`, link);
      const { stdout, stderr } = spawnSync(link, words, { uid, encoding: 'utf8' });
      return stdout + stderr;
    };
    t.match(run('other', 0, 'crmadmin', '--pacemakerd'), /not connect/);
    t.match(run('sbd', NOBODY, 'crmadmin', '--pacemakerd'), /not connect/);
    t.match(run('sbd', 0, 'crmadmin', '--pacemakerd'), /Status of pacemakerd: .*running/);
    t.match(run('sbd', 0, 'crm_mon', '-1', '--exclude=fencing'), /Current DC: NONE.*OFFLINE: \[ alice bob \]/s);
  });
