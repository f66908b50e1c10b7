import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { REFUSALS_ATTRIBUTE, refusalsValue, WAIT_ATTRIBUTE, waitValue } from '../../../../cib/document/blocks.js';
import { updateNotices } from '../../../../cib/document/notices.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { openCib } from '../../../../lib/clients/cib/open.js';
import { queryBlocks } from '../../../../lib/status/blocks.js';
import { DaemonProcess } from '../../../daemon/cib/process.js';
import { MAIN } from '../../../harness/crm.js';

t.test('crm status and pcs status name what the DC holds back, and the command that ends it', async (t) => {
  const home = mkdtempSync(join(tmpdir(), 'metronome-refusal-'));
  t.teardown(() => rmSync(home, { recursive: true, force: true }));
  mkdirSync(join(home, 'daemon'));
  const daemon = await DaemonProcess.start(join(home, 'daemon'));
  t.teardown(() => daemon.kill('SIGTERM'));
  const env = { ...process.env, CIB_file: '', METRONOME_DIR: daemon.directory, HOME: home };
  const output = (...args: string[]) => spawnSync(process.execPath, [MAIN, ...args], { env, encoding: 'utf8' }).stdout;

  const piped = spawnSync(process.execPath, [MAIN, 'crm', 'status'], { env, encoding: 'utf8' });
  t.match(piped, { status: 0, stderr: 'Waiting for the election of a DC' });
  t.notMatch(piped.stdout, 'Waiting', 'scripts get the same text as before');

  const notice = { time: '2026-01-01T00:00:00Z', node: 'n1', action: 'promote', resource: 'db', target: 'far' };
  const refusals = `${REFUSALS_ATTRIBUTE}="${refusalsValue([{ ...notice, holders: ['n2', 'n3'] }])}"`;
  const wait = (node: string) => `${WAIT_ATTRIBUTE}="${waitValue({ phase: 'join', nodes: [node] })}"`;
  const states = [
    `<node_state id="1" uname="n1" crmd="1700000000" ${refusals} ${wait('n3')}/>`,
    `<node_state id="2" uname="n2" crmd="0" ${wait('n4')}/>`,
  ];
  const client = await daemon.connect();
  await client.call(updateNotices(states.map((state) => parseXml(state))));
  await client.close();

  for (const program of ['crm', 'pcs']) {
    const text = output(program, 'status');
    t.match(text, 'promote of db on far: the resource may still be promoted on n2, n3', program);
    t.match(text, 'crm_resource --refresh --resource db --node n2');
    t.match(text, 'The DC is waiting for n3 to join');
    t.notMatch(text, 'n4', 'the notice of a node that has left is void');
  }
  const { result } = JSON.parse(output('crm', '-o', 'json', 'status'));
  t.same(result.interlock_refusal, [{ ...notice, holders: 'n2 n3' }]);
  t.has(result.wait, [{ kind: 'peer', subject: 'an answer from n3' }]);
});

t.test('the status finds a fenced boot without reading the whole CIB first', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-fenced-'));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  const file = join(directory, 'cib.xml');
  const warningsFor = async (fencedBoot: string) => {
    writeFileSync(
      file,
      `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
        <configuration>
          <crm_config/>
          <nodes><node id="1" uname="n1"/></nodes>
          <resources><primitive id="disk" class="stonith" type="fence_scsi">
            <meta_attributes id="meta"><nvpair id="provides" name="provides" value="unfencing"/></meta_attributes>
          </primitive></resources>
          <constraints/>
        </configuration>
        <status>
          <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" boot-id="a" dc-term="t"/>
          <fenced_boot id="1" boot-id="${fencedBoot}"/>
        </status>
      </cib>`,
    );
    return (await queryBlocks(await openCib({ CIB_file: file }, 'crm'), Date.UTC(2026, 0, 1))).warnings;
  };
  t.match(await warningsFor('a'), [/^n1 stays fenced/]);
  t.same(await warningsFor('b'), []);
});
