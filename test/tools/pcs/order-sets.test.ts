import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { removeFromSets } from '../../../tools/pcs/constraint/order.js';

t.test('removing a resource from the sets of an order keeps a set that refers to another', async (t) => {
  const order = parseXml(
    '<rsc_order id="o"><resource_set id-ref="shared"/><resource_set id="own"><resource_ref id="a"/></resource_set></rsc_order>',
  );
  t.notOk(removeFromSets(order, ['other']));
  t.equal(order.elements('resource_set').length, 2);
  t.ok(removeFromSets(order, ['a']));
  t.same(
    order.elements('resource_set').map((set) => set.get('id-ref')),
    ['shared'],
  );
});
