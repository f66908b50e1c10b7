/** The tools protect an unfinished copy, and warn of side effects. */
import t from 'tap';
import { cibadmin } from '../../../tools/cibadmin/main.js';
import { crmAttribute } from '../../../tools/crm_attribute.js';
import { crmResource } from '../../../tools/crm_resource/main.js';
import { invoke } from '../../harness/invoke.js';
import { startSite } from '../lib/editing/shadow/site.js';

const { env, crm, show } = await startSite(t);
for (const line of [
  'property stonith-enabled=false',
  'node 1: n1 attributes $id=site rack=1',
  'node 2: n2 attributes $id-ref=site',
  'rsc_template t ocf:heartbeat:Dummy meta $id=shared priority=1',
  'primitive web @t',
  'primitive db ocf:heartbeat:Dummy',
  'location only db resource-discovery=exclusive 1: n1',
  'copy web web2',
  'copy db db2',
])
  await crm(`configure ${line}`);

const EXCLUSIVE = '<rsc_location id="l" rsc="web2" node="n1" score="1" resource-discovery="exclusive"/>';

t.test('a request that gets an unfinished copy probed or stopped needs --force', async (t) => {
  const before = await show();
  const refused = { code: 1, stderr: /\w+2 is an unfinished copy.*--(?:force|override copy-unfinished)/ };
  t.match(await invoke(cibadmin, ['-C', '-o', 'constraints', '-X', EXCLUSIVE], { env }), refused);
  t.match(await invoke(crmResource, '-r db2 --meta -p is-managed -v true'.split(' '), { env }), refused);
  t.equal(await show(), before);
  const forced = await invoke(cibadmin, ['-C', '-o', 'constraints', '-X', EXCLUSIVE, '--force'], { env });
  t.match(forced, { code: 0, stderr: /warning: web2 is an unfinished copy/ });
  const other = await invoke(crmResource, '-r web2 --meta -p priority -v 5'.split(' '), { env });
  t.has(other, { code: 0, stderr: '' });
});

t.test('side effects are reported, those of a node attribute on a terminal only', async (t) => {
  for (const terminal of [true, false]) {
    const value = terminal ? '7' : '8';
    const pair = `<meta_attributes id="shared"><nvpair id="shared-priority" value="${value}"/></meta_attributes>`;
    const modified = await invoke(cibadmin, ['-M', '-X', pair], { env, terminal });
    t.match(modified, { code: 0, stderr: /^cibadmin: warning: side effect on web: priority/ });
    const updated = await invoke(crmAttribute, ['-N', 'n1', '-n', 'rack', '-v', value], { env, terminal });
    t.match(updated, { code: 0, stderr: terminal ? /^crm_attribute: warning: side effect on n2: / : /^$/ });
  }
});
