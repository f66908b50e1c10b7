import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { expiryRequests } from '../../../lib/editing/locations/lifetime.js';
import { cibWith } from '../../harness/cib.js';

const END = Date.UTC(2026, 0, 1);
const ban = (resource: string, node: string, role: string, end = '2026-01-01 00:00:00Z') => {
  const id = `cli-ban-${resource}-on-${node}`;
  return `<rsc_location id="${id}" rsc="${resource}" role="${role}"><rule id="${id}-rule" score="-INFINITY" boolean-op="and">
    <expression id="${id}-expr" attribute="#uname" operation="eq" value="${node}"/>
    <date_expression id="${id}-lifetime" operation="lt" end="${end}"/></rule></rsc_location>`;
};
const CIB = parseXml(
  cibWith({ constraints: ban('a', 'n1', 'Started') + ban('b', 'n2', 'Promoted') + ban('c', 'n1', 'Started', 'never') }),
);

t.test('a ban is removed after its end, if it matches the filter', async (t) => {
  const removed = (filter: object, now = END + 1000) =>
    expiryRequests(CIB, { resource: undefined, node: undefined, promoted: false, ...filter }, new Date(now))
      .map(({ input }) => input?.child('rsc_location')?.id?.replace('cli-ban-', ''))
      .join();
  t.same([removed({}, END), removed({})], ['', 'a-on-n1,b-on-n2']);
  t.same(
    [removed({ resource: 'a' }), removed({ node: 'n2' }), removed({ promoted: true })],
    ['a-on-n1', 'b-on-n2', 'b-on-n2'],
  );
});
