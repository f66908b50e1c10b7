import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { mergeOffers } from '../../../daemon/cib/secrets/import.js';
import { cibWith, pairs, primitive, type Sections } from '../../harness/cib.js';

const resources = `<group id="g">${primitive('db', pairs('instance_attributes', 'p', { key: 'lrm://' }))}</group>`;
const RECORD = { status: '<outdated_secret id="db:n1" resource="db" node="n1"/>' };
const BAN = { constraints: '<rsc_location id="cibsecret-outdated-g-on-n1" rsc="g" node="n1" score="-INFINITY"/>' };

/** The values of n1, n2 and n3, where `-` is none and `?` an absent node; the CIB; `--from`; and the result. */
const CASES: readonly (readonly [string, Sections, string | undefined, string])[] = [
  ['aaa', {}, undefined, 'a'],
  ['-a-', {}, undefined, 'a'],
  ['baa', {}, undefined, 'EEXIST'],
  ['baa', {}, 'n1', 'b'],
  ['-ab', {}, 'n1', 'EEXIST'],
  ['baa', RECORD, undefined, 'a'],
  ['ba-', BAN, undefined, 'a'],
  ['b--', RECORD, undefined, ''],
  ['aa?', {}, undefined, 'EBUSY'],
  ['aa?', {}, 'n2', 'a'],
  ['aa?', {}, 'n3', 'ENXIO'],
  ['aa?', { resources: '' }, undefined, 'a'],
  ['--?', {}, undefined, ''],
];

t.test("the import of the nodes' files", async (t) => {
  for (const [values, sections, from, expected] of CASES) {
    const nodes = [...values].map((value, index) => ({ node: `n${index + 1}`, value }));
    const secretsOf = (value: string) => (value === '-' ? [] : [{ resource: 'db', name: 'key', value, time: 0 }]);
    const offers = new Map(
      nodes.filter(({ value }) => value !== '?').map(({ node, value }) => [node, secretsOf(value)]),
    );
    const absent = nodes.filter(({ value }) => value === '?').map(({ node }) => node);
    const result = mergeOffers(offers, absent, parseXml(cibWith({ resources, ...sections })), { from });
    const found = result instanceof CibError ? result.code : result.map(({ value }) => value).join();
    t.equal(found, expected, `${values} ${Object.keys(sections)} ${from}`);
  }
});
