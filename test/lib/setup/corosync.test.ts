import t from 'tap';
import { parseDocument, valuesAt } from '../../../lib/corosync/document.js';
import { updateLink } from '../../../lib/hosts/corosync/links.js';
import { addNode } from '../../../lib/hosts/corosync/nodes.js';

const parse = (text: string) => parseDocument(text.replaceAll(';', '\n'));

t.test('a new node gets the link numbers in use, and auto_tie_breaker excludes two_node', async (t) => {
  const root = parse('nodelist {;node {;nodeid: 2;ring1_addr: 10.0.0.1;};};quorum {;auto_tie_breaker: 1;}');
  addNode(root, ['10.0.0.2'], 'b');
  t.same(valuesAt(root, 'nodelist.node.ring1_addr'), ['10.0.0.1', '10.0.0.2']);
  t.same(valuesAt(root, 'nodelist.node.nodeid'), ['2', '1']);
  t.same(valuesAt(root, 'quorum.two_node'), ['0']);
});

t.test('an interface without a number is link 0', async (t) => {
  const root = parse('totem {;interface {;mcastport: 1;};};nodelist {;node {;ring0_addr: 10.0.0.1;};}');
  updateLink(root, 0, {}, { mcastport: '2' });
  t.same(valuesAt(root, 'totem.interface.mcastport'), ['2']);
});
