/** Empty and malformed arguments, and configurations that pcs did not write itself. */
import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { CibFile } from '../../../harness/cib-file.js';
import { pcs } from '../../../harness/pcs.js';

const directory = t.testdir({ uidgid: { subdirectory: {}, a: 'uidgid {\nuid: a\n}\n' } });
const file = `${directory}/corosync.conf`;
const CONF = 'uidgid {\nuid: a\nuid: b\n}\nnodelist {\nnode {\nname: n1\nnodeid: 1\nring0_addr: 127.0.0.1\n}\n}\n';
const words = (line: string): string[] => line.split(' ').map((word) => (word === "''" ? '' : word));

function onFile(line: string) {
  writeFileSync(file, CONF);
  return pcs(words(`${line} --corosync_conf ${file}`));
}

t.test('invalid input leaves corosync.conf unchanged', async (t) => {
  for (const [line, stderr] of Object.entries({
    'cluster setup --overwrite c totem token=3000': /No nodes have been specified/,
    'cluster setup --overwrite c a}b addr=127.0.0.1': /node name cannot contain/,
    "cluster setup --overwrite c '' addr=127.0.0.1": /node name cannot be empty/,
    'cluster setup --overwrite c a addr= --force': /Empty address set for node 'a'/,
    'cluster link add n1=a} --force': /node address cannot contain/,
    'quorum update last_man_standing= last_man_standing_window=5': /must be enabled as well/,
  })) {
    t.match(await onFile(line), { code: 1, stderr }, line);
    t.equal(readFileSync(file, 'utf8'), CONF);
  }
});

t.test('edits of corosync.conf', async (t) => {
  for (const [line, expected] of Object.entries({
    'cluster config update totem token=5000': /uid: a\n +uid: b/,
    'quorum update last_man_standing=0 last_man_standing_window=': /last_man_standing: 0/,
    'cluster setup --overwrite c n2 addr=127.0.0.2': /name: n2/,
  })) {
    t.match(await onFile(line), { code: 0 }, line);
    t.match(readFileSync(file, 'utf8'), expected);
  }
});

t.test('fencing in the CIB', async (t) => {
  const map = (id: string): string =>
    `<instance_attributes id="${id}"><nvpair id="${id}-map" name="pcmk_host_map" value="n1:1"/></instance_attributes>`;
  const cib = new CibFile({
    nodes: '<node id="1" uname="n1"/>',
    resources: `<template id="t" class="stonith" type="fence_x">${map('a')}</template>
      <primitive id="f" template="t">${map('b')}</primitive><primitive id="g" class="stonith" type="fence_x"/>`,
    status: '<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>',
  });
  t.teardown(() => cib.remove());
  await cib.pcs('stonith level add 1 regexp%n(1|2) g');
  t.match(await cib.pcs('stonith level config --output-format=cmd'), { stdout: " 1 'regexp%n(1|2)' g " });
  t.match(await cib.pcs('stonith level add 2 n1 f'), { code: 0 }, 'a device may inherit its class');
  t.match(await cib.pcs('cluster verify'), { code: 0 });
  const before = cib.text;
  for (const line of ["stonith level delete ''", "cluster node rename-cib n1 ''"])
    t.match(await cib.pcs(words(line)), { code: 1, stderr: /cannot be empty/ }, line);
  t.equal(cib.text, before);
  await cib.pcs('cluster node rename-cib n1 n9');
  t.same(cib.text.match(/n\d:1/g), ['n9:1', 'n9:1']);
  t.match(await cib.pcs('cluster verify'), { code: 1, stderr: /Node 'n9' does not appear to exist/ });
});

t.test('a ban and a permission follow a renamed node', async (t) => {
  const cib = new CibFile({
    nodes: '<node id="1" uname="n1"/>',
    resources: '<primitive id="r" class="lsb" type="x"/>',
    acls: `<acl_role id="a"><acl_permission id="p" kind="deny" xpath="//node[@uname='n1']"/></acl_role>`,
  });
  t.teardown(() => cib.remove());
  await cib.pcs('resource ban r n1 lifetime=P1D');
  t.match(await cib.pcs('cluster node rename-cib n1 n9'), { code: 0, stderr: /ACL permission 'p': xpath updated/ });
  t.match(cib.text, /"cli-ban-r-on-n9".*"cli-ban-r-on-n9-rule"/s);
  t.same(cib.text.match(/\S*n1\b/g), ['uname="n1']);
});

t.test('local failures are reported', async (t) => {
  const uidgid = (line: string, path: string) =>
    pcs(`cluster uidgid ${line}`, { env: { PCS_SETTINGS_corosync_uidgid_dir: path } });
  t.match(await uidgid('', `${directory}/uidgid`), { code: 0, stdout: 'uid=a' });
  t.match(await uidgid('add uid=b', `${directory}/uidgid/a/b`), { code: 1, stderr: /Not a directory/ });
});

t.test('a program that fails or is missing fails the command', async (t) => {
  const cib = new CibFile({});
  t.teardown(() => cib.remove());
  const env = {
    PATH: directory,
    CIB_file: cib.path,
    PCS_SETTINGS_corosync_conf_file: file,
    PCS_SETTINGS_crm_node_exec: '/bin/false',
  };
  t.match(await pcs('cluster node clear gone', { env }), { code: 1, stderr: /Unable to remove node/ });
  t.match(await pcs('cluster kill', { env }), { code: 1, stderr: /killall/ });
});
