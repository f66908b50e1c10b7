import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { updateNotices } from '../../../cib/document/notices.js';
import { REFUSAL_ATTRIBUTE, refusalValue } from '../../../cib/document/refusals.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { MAIN } from '../../harness/crm.js';

t.test("crm status and pcs status show the interlock's last refusal", async (t) => {
  const home = mkdtempSync(join(tmpdir(), 'metronome-refusal-'));
  t.teardown(() => rmSync(home, { recursive: true, force: true }));
  mkdirSync(join(home, 'daemon'));
  const daemon = await DaemonProcess.start(join(home, 'daemon'));
  t.teardown(() => daemon.kill('SIGTERM'));
  const env = { ...process.env, CIB_file: '', METRONOME_DIR: daemon.directory, HOME: home };
  const output = (...args: string[]) => spawnSync(process.execPath, [MAIN, ...args], { env, encoding: 'utf8' }).stdout;

  const notice = { time: '2026-01-01T00:00:00Z', node: 'n1', action: 'promote', resource: 'db', target: 'far' };
  const value = refusalValue({ ...notice, holders: ['n2', 'n3'] });
  const pair = `<instance_attributes id="s"><nvpair id="p" name="${REFUSAL_ATTRIBUTE}" value="${value}"/></instance_attributes>`;
  const state = `<node_state id="1" uname="n1"><transient_attributes id="1">${pair}</transient_attributes></node_state>`;
  const client = await daemon.connect();
  await client.call(updateNotices([parseXml(state)]));
  await client.close();

  for (const program of ['crm', 'pcs'])
    t.match(output(program, 'status'), 'promote of db on far: the resource may still be promoted on n2, n3', program);
  const { result } = JSON.parse(output('crm', '-o', 'json', 'status'));
  t.same(result.interlock_refusal, [{ ...notice, holders: 'n2 n3' }]);
});
