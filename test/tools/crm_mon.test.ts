import t from 'tap';
import { installedApi } from '../../lib/status/xml/older.js';
import { crmMon } from '../../tools/crm_mon/main.js';
import { CibFile } from '../harness/cib-file.js';

const cib = new CibFile({ nodes: '<node id="1" uname="n1"/>' });
t.teardown(() => cib.remove());
const run = (line: string) => cib.run(crmMon, line);

t.test('usage errors follow the output format', async (t) => {
  const sections = /crm_mon: --include options: all, attributes, /;
  const text = await run('-1 -I nosuch');
  t.match(text, { code: 64, stdout: '', stderr: /^Usage:\n[\s\S]*\ncrm_mon: --include options: / });
  const html = await run('-1 -I nosuch --output-as=html');
  t.match(html, { code: 64, stdout: /^<!DOCTYPE html>\n/, stderr: '' });
  t.match(html.stdout, sections);
  const xml = await run('-1 -I nosuch --output-as=xml');
  t.match(xml, { code: 64, stdout: /<status code="64".*>\n {4}<errors>\n/, stderr: '' });
  t.same(await run('-1 -m 7'), { code: 64, stdout: '', stderr: 'crm_mon: Fence history must be 0-3\n' });
});

t.test('a value attached to its option gets a warning', async (t) => {
  const { code, stderr } = await run('-1m3');
  t.equal(code, 0);
  t.equal(
    stderr,
    "Deprecated argument format '-m3' used.\nPlease use '-m 3' instead.  Support will be removed in a future release.\n",
  );
  t.equal((await run('-1 -m 3')).stderr, '');
});

t.test('a name from the CIB cannot inject a line', async (t) => {
  const ticket = '<ticket_state id="t&#10;  * node9: OFFLINE&#13;&#x85;x" granted="true"/>';
  const other = new CibFile({ nodes: '<node id="1" uname="n1"/>', status: `<tickets>${ticket}</tickets>` });
  t.teardown(() => other.remove());
  const { stdout } = await other.run(crmMon, '-1 --include=tickets');
  t.match(stdout, /^ {2}\* t {3}\* node9: OFFLINE {2}x\tgranted$/m);
});

const skip = (installedApi() ?? 42) >= 42 && 'needs the API schemas of an older Pacemaker';
t.test('XML for pcs omits attributes that the installed schema rejects', { skip }, async (t) => {
  const caller = ['/usr/bin/python3', '/usr/sbin/pcs', 'status'];
  t.match((await run('--output-as=xml')).stdout, 'fencing-enabled=');
  const { stdout } = await cib.run(crmMon, '--output-as=xml', { caller });
  t.match(stdout, 'stonith-enabled=');
  t.notMatch(stdout, 'fencing-enabled=');
});

t.test('an empty list of sections changes nothing', async (t) => {
  t.same(await run('-1 -Q --include= --exclude='), await run('-1 -Q'));
});

t.test('an empty CIB_file or CIB_shadow does not hide a failed connection', async (t) => {
  const env = { CIB_file: '', CIB_shadow: '', METRONOME_DIR: cib.directory };
  t.match(await cib.run(crmMon, '-1', { env }), { code: 102, stderr: /Connection to cluster failed/ });
});
