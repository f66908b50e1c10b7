import t from 'tap';
import { startSite } from './site.js';

const { crm, show, refused } = await startSite(t);
for (const line of [
  'property stonith-enabled=false',
  ...[...'abc'].map((id) => `primitive ${id} ocf:heartbeat:Dummy`),
  'group g a b',
  'order o g c',
])
  await crm(`configure ${line}`);
const revision = /\d+\.\d+\.\d+/.exec(await crm('cib log 1'))?.[0];
await crm('configure set a.meta.priority 7', { SUDO_USER: 'alice' });
await crm('configure set c.meta.priority 3');
await crm('configure rename g h');

t.test('the log covers members, and filters before it counts', async (t) => {
  t.match(await crm('cib log h'), /^(?!.*~c).*\+g.*~a.*~g->h/s);
  for (const words of ['user alice', '1 user alice', 'h user alice since 2001-01-01 10:00 UTC'])
    t.match(await crm(`cib log ${words}`), /^.*~a {2}\(sudo by alice, unverified\)\n$/);
  for (const words of ['user bob', 'c user alice', 'since 2999-01-01', 'until 2001-01-01'])
    t.equal(await crm(`cib log ${words}`), '');
  t.match(await refused('cib log since soon'), "invalid time 'soon'");
});

t.test('a restore of some objects keeps the other changes', async (t) => {
  await crm(`cib restore ${revision} h`);
  t.match(await show(), /^(?!.*priority=7).*priority=3.*group g a b.*order o .*g c/s);
  t.match(await crm(`cib restore ${revision} g`), 'of g is already');
  await crm('configure delete c');
  t.match(await refused(`cib restore ${revision} o`), 'order o would refer to the missing c');
  await crm(`cib restore ${revision} o c`);
  t.match(await show(), 'order o');
});
