import t from 'tap';
import { Interests } from '../../../daemon/cib/interests.js';

t.test('notifications are filtered by interest', async (t) => {
  const interests = new Interests();
  const all = 1;
  const status = 2;
  const both = 3;
  const silent = 4;
  interests.add(all, undefined);
  interests.add(status, { parts: ['status'] });
  interests.add(both, { parts: ['status'] });
  interests.add(both, { parts: [], options: ['maintenance-mode'] });
  interests.add(silent, { parts: [] });
  const clients = [all, status, both, silent];
  const heard = (content: string) => interests.concerned(clients, `<diff format="2">${content}</diff>`);
  const option = (name: string) =>
    `<change operation="create" path="/cib/configuration/crm_config/cluster_property_set[@id='o']"><nvpair id="p" name="${name}" value="1"/></change>`;
  t.same(heard('<change operation="create" path="/cib/status"><node_state id="1"/></change>'), [all, status, both]);
  t.same(heard(option('maintenance-mode')), [all, both]);
  t.same(heard(option('other')), [all]);
  t.same(heard(`<!--${' '.repeat(100_000)}-->`), clients, 'what is large is not looked into');
  interests.add(status, undefined);
  t.same(heard(option('other')), [all, status]);
});
