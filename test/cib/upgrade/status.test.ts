import t from 'tap';
import { upgrade } from '../../../cib/upgrade/upgrade.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { cibWith } from '../../harness/cib.js';

t.test('no reference leads into the status', async (t) => {
  const resources = `<primitive id="db" class="lsb" type="db"><instance_attributes id="db-parameters">
    <nvpair id="program" name="start" value="/bin/db"/><nvpair id-ref="program" name="stop"/>
    </instance_attributes></primitive>`;
  const cib = parseXml(cibWith({ resources, status: '<nvpair id="program" value="/bin/other"/>' }));
  const { root } = await upgrade(cib.set('validate-with', 'pacemaker-3.10'), {});
  t.match(serialize(root), 'name="stop" value="/bin/db"');
});
