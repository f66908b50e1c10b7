import t from 'tap';
import type { JournalEntry } from '../../../lib/clients/cib/client.js';
import { changedIds } from '../../../lib/editing/journal/changed-ids.js';

t.test('resource history does not count as a change to the resource', async (t) => {
  const history = "/cib/status/node_state[@id='1']/lrm[@id='1']/lrm_resources";
  const patch = `<diff format="2">
    <change operation="delete" path="${history}/lrm_resource[@id='db']"/>
    <change operation="create" path="${history}" position="0"><lrm_resource id="vip"/></change>
    <change operation="create" path="/cib" position="1"><status><node_state id="2"/></status></change>
    <change operation="create" path="/cib/configuration/resources" position="0"><primitive id="web"/></change>
  </diff>`;
  t.same([...changedIds({ patch } as JournalEntry)], ['web']);
});
