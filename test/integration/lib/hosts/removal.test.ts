/** A node is not removed while its resources would keep running. */

import t from 'tap';
import { meta, primitive } from '../../../harness/cib.js';
import { install } from '../../../lib/hosts/fake.js';
import { NAMES } from '../../../lib/hosts/site.js';
import { CIB } from '../../../shell/levels/cluster/nodes.js';
import { PcsdSite } from './pcsd-site.js';

const directory = t.testdir();
/** `in_ccm="true"` stands for the present time, which is 0 on the simulated clock. */
const ONLINE = 'in_ccm="1000" crmd="online" join="member" expected="member"';
const LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"';

/** The resource `delta` is a remote connection. */
function nodeState(id: string, name: string, attributes: string, running: readonly string[]): string {
  const history = running.map(
    (
      each,
    ) => `<lrm_resource id="${each}" class="ocf" provider="pacemaker" type="${each === 'delta' ? 'remote' : 'Dummy'}">
      <lrm_rsc_op id="${each}_last_0" operation="start" interval="0" call-id="1" op-status="0" rc-code="0"
        transition-key="1:1:0:00000000-0000-0000-0000-000000000000"/></lrm_resource>`,
  );
  return `<node_state id="${id}" uname="${name}" ${attributes}><lrm><lrm_resources>${history.join('')}</lrm_resources></lrm></node_state>`;
}

function siteWith(status: string, resources = '', stopped: readonly string[] = []): PcsdSite {
  const configured = CIB.replace('<resources/>', `<resources>${primitive('web')}${resources}</resources>`);
  const cib = configured.replace('<status/>', `<status>${status}</status>`);
  return new PcsdSite(directory, { members: NAMES, hosts: [...NAMES, 'delta'], stopped }, { cib });
}

function remoteSite(kind: 'remote' | 'guest', running = ['web']): PcsdSite {
  const status =
    nodeState('1', 'host', ONLINE, kind === 'guest' ? ['vm', 'delta'] : ['delta']) +
    nodeState('delta', 'delta', 'remote_node="true" in_ccm="true"', running);
  const connection = '<primitive id="delta" class="ocf" provider="pacemaker" type="remote"/>';
  const site = siteWith(
    status,
    kind === 'guest' ? primitive('vm', meta('vm', { 'remote-node': 'delta' })) : connection,
  );
  install(site.shell.node('delta'), 'pacemaker_remote');
  return site;
}

t.test('a cluster node with unmanaged resources', async (t) => {
  for (const [line, undo] of [
    ['maintenance on', 'maintenance off'],
    ['node maintenance gamma', 'node ready gamma'],
    ['resource unmanage web', 'resource manage web'],
  ] as const) {
    const site = siteWith(nodeState('3', 'gamma', ONLINE, ['web']));
    const { step } = site.shell;
    t.match(await step(line), { ok: true });
    t.match(await step('cluster remove -y gamma'), { ok: false, said: /web on gamma/ });
    t.match(await site.pcs('cluster node remove gamma'), { code: 1, stderr: /web on gamma/ });
    for (const each of [undo, 'cluster remove -y gamma']) t.match(await step(each), { ok: true }, each);
  }
});

t.test('a node whose daemons have failed, and that is not fenced yet', async (t) => {
  for (const running of [['web'], []]) {
    const site = siteWith(nodeState('3', 'gamma', LOST, running), '', ['gamma']);
    const { step } = site.shell;
    await step('configure property stonith-enabled=true');
    const [code, text] = running.length > 0 ? [1, /not fenced.*web on gamma/] : [0, /Removing the node/];
    t.match(await site.pcs('cluster node remove gamma --dry-run'), { code });
    t.match(await step('cluster remove -y gamma'), { ok: code === 0, said: text });
  }
});

t.test('a remote or guest node with unmanaged resources', async (t) => {
  const { step } = remoteSite('remote').shell;
  for (const line of ['cluster remove --dry-run delta', 'resource unmanage web'])
    t.match(await step(line), { ok: true });
  t.match(await step('cluster remove -y delta'), { ok: false, said: /web on delta/ });
  for (const kind of ['remote', 'guest'] as const) {
    const site = remoteSite(kind);
    await site.shell.step('resource unmanage web');
    const line = `cluster node remove-${kind} delta`;
    t.match(await site.pcs(`${line} --force`), { code: 1, stderr: /web on delta/ });
    t.equal(site.timeouts.size, 0, 'the host gets no request');
    t.match(await site.pcs(`${line} --override second-copy`), { code: 0, stderr: /Warning: .*web on delta/ });
  }
  t.match(await remoteSite('guest').pcs('cluster node remove-guest delta'), { code: 0 });
});

t.test('crm does not wait for an unmanaged connection to stop', async (t) => {
  const { step } = remoteSite('remote', []).shell;
  await step('maintenance on');
  const { said, log } = await step('cluster remove -y delta');
  t.match(said, /connection to delta is unmanaged/);
  t.notMatch(log.join(), 'target-role');
});

t.test('pcs removes a remote node that is in standby', async (t) => {
  const site = remoteSite('remote', []);
  t.match(await site.shell.step('node standby delta'), { ok: true });
  t.match(await site.pcs('cluster node remove-remote delta --dry-run'), { code: 0 });
  t.match(await site.pcs('resource disable delta'), { code: 0 });
  t.match(await site.pcs('cluster node remove-remote delta --no-stop --force'), { code: 0 });
  t.notMatch(site.shell.saved(), /<primitive[^>]* id="delta"/);
});
