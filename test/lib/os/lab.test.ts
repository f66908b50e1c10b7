import t from 'tap';
import { labRestriction, nodeFile } from '../../../lib/os/lab.js';

const NODE = { METRONOME_DIR: '/labs/a/n1', COROSYNC_MAIN_CONFIG_FILE: '/labs/a/corosync.conf' };
/** Where a node of a lab has what hosts have there. */
const FILES: Readonly<Record<string, string>> = {
  '/var/lib/pcsd/known-hosts': '/labs/a/n1/var/lib/pcsd/known-hosts',
  '/etc/booth/booth.conf': '/labs/a/n1/etc/booth/booth.conf',
  '/etc/corosync/corosync.conf': '/labs/a/corosync.conf',
  '/var/lib/pacemaker/cib': '/labs/a/n1/cib',
  '/var/lib/pacemaker/cib/cib.xml': '/labs/a/n1/cib/cib.xml',
  '/labs/a/corosync.conf': '/labs/a/corosync.conf',
  '/tmp/report': '/tmp/report',
  '/dev/watchdog': '/dev/watchdog',
};

t.test('files of a node', async (t) => {
  for (const [path, own] of Object.entries(FILES)) {
    t.equal(nodeFile(NODE, path), own, path);
    t.equal(nodeFile({}, path), path, 'a host has them where they are');
  }
  const { METRONOME_DIR } = NODE;
  t.equal(
    nodeFile({ METRONOME_DIR }, '/etc/corosync/corosync.conf'),
    '/labs/a/n1/corosync.conf',
    'never that of the host',
  );
  const below = { METRONOME_DIR: '/var/lib/labs/n1' };
  t.equal(nodeFile(below, '/var/lib/labs/n1/etc/x'), '/var/lib/labs/n1/etc/x', 'a lab may be there itself');
});

t.test('programs that work on the host', async (t) => {
  t.match(labRestriction(NODE, 'killall'), /killall is not available/);
  t.equal(labRestriction(NODE, 'corosync-cfgtool'), undefined);
  t.equal(labRestriction({}, 'killall'), undefined);
});
