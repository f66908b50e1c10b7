/** The step limit stands in for time: an expression within it takes about a second at most on these CIBs. */
import t from 'tap';
import { readable } from '../../../cib/acl/filter.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import { loadEngine, select } from '../../../cib/xpath/select.js';

await loadEngine();

/** Every second resource has a location. Each of three nodes has the history of all, and of one orphan. */
function cibOf(resources: number, permissions = ''): Element {
  const each = (count: number, text: (i: number) => string): string =>
    Array.from({ length: count }, (_, i) => text(i)).join('');
  const primitive = (i: number): string =>
    `<primitive id="r${i}"><instance_attributes><nvpair name="ip" value="${i % (resources - 1)}"/></instance_attributes>
     <operations><op name="monitor"/></operations></primitive>`;
  const history = each(resources + 1, (i) => `<lrm_resource id="r${i}"><lrm_rsc_op id="last"/></lrm_resource>`);
  return parseDocument(`<cib><configuration><resources>${each(resources, primitive)}</resources>
    <constraints>${each(resources / 2, (i) => `<rsc_location rsc="r${2 * i + 1}"/>`)}</constraints>
    <acls><acl_role id="role">${permissions}</acl_role><acl_target id="ann"><role id="role"/></acl_target></acls>
    </configuration><status>${each(3, () => `<node_state>${history}</node_state>`)}</status></cib>`);
}

const JOINS: readonly (readonly [expression: string, name: string, count: number])[] = [
  ['//lrm_resource[not(@id=//primitive/@id)]', 'lrm_resource', 3],
  ['//op/ancestor::resources//nvpair', 'nvpair', 3000],
  ['//primitive[@id=//rsc_location/@rsc]', 'primitive', 1500],
  ["//*[@rsc='r1' or @first='r1' or @then='r1' or @with-rsc='r1']", 'rsc_location', 1],
  ['//primitive[@id=../../constraints/rsc_location/@rsc]', 'primitive', 1500],
  ['//primitive[@id=following::rsc_location/@rsc]', 'primitive', 1500],
  ["//nvpair[@value=preceding::nvpair[@name='ip']/@value]", 'nvpair', 1],
  ["//primitive[following-sibling::*[1]/@id='r7']", 'primitive', 1],
];

t.test('joins on 3,000 resources are within the limit, also in an ACL', async (t) => {
  const cib = cibOf(3000, '<acl_permission id="p" kind="read"/>');
  const permission = [...cib.walk()].find(({ name }) => name === 'acl_permission') as Element;
  for (const [expression, name, count] of JOINS) {
    t.equal(select(cib, expression).length, count, expression);
    permission.set('xpath', expression);
    const visible = [...(readable(cib, 'ann')?.walk() ?? [])];
    t.equal(visible.filter((element) => element.name === name).length, count, `read ${expression}`);
  }
});

const nest = (depth: number, wrap: (inner: string) => string, core: string): string =>
  depth === 0 ? core : wrap(nest(depth - 1, wrap, core));

const STEPS = /exceeds the limit of 2000000 evaluation steps, plus 50 for each element and attribute/;
const EXPONENTIAL = `//*[${nest(10, (inner) => `count((. | //*)[${inner}])`, '1')}]`;

t.test('a hostile expression is refused with the limit that it exceeds', async (t) => {
  const cib = cibOf(100);
  cib.set('long', 'a'.repeat(200_000));
  const cases: [expression: string, limit: RegExp][] = [
    [EXPONENTIAL, STEPS],
    ['//*[preceding::*[preceding::*[following::*]]]', STEPS],
    [`//*[${Array(2000).fill('-.').join('+')}]`, STEPS],
    ["//*[translate(/cib/@long, name(), 'b')]", STEPS],
    [`concat(${Array(900).fill('/cib/@long').join(',')})`, STEPS],
    ["contains(/cib/@long, concat(substring(/cib/@long, 100000), 'b'))", STEPS],
    [`${'('.repeat(4000)}1${')'.repeat(4000)}`, /limit of 200 levels of nesting/],
    [`${'-'.repeat(9000)}1`, /limit of 200 levels of nesting/],
    [nest(1500, (inner) => `not(${inner})`, '1'), /limit of 200 levels of nesting/],
    [`//*[${'1+'.repeat(10_000)}1]`, /limit of 10000 characters/],
  ];
  for (const [text, message] of cases) t.throws(() => select(cib, text), { code: 'E2BIG', message }, text.slice(0, 60));
  const alternatives = Array.from({ length: 600 }, (_, i) => `@id='r${i}'`).join(' or ');
  t.equal(select(cib, `//primitive[${alternatives}]`).length, 100, 'a long list is not nested');
});

t.test('the refusal blames a permission that exceeds the limit', async (t) => {
  const cib = cibOf(10, `<acl_permission id="p" kind="deny" xpath="${EXPONENTIAL}"/>`);
  t.throws(() => readable(cib, 'ann'), { code: 'E2BIG', message: /ACL permission of user ann: XPath .* limit of/ });
});
