/** The pairs of a constraint with sets are those that the scheduler applies. */
import t from 'tap';
import { roleName } from '../../../cib/cluster/model/role.js';
import { colocatedPairs, constraintsIn, orderedPairs } from '../../../cib/view/view.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { unpackWithConstraints } from '../../../lib/scheduler/dependencies/dependencies.js';
import { cibWith, primitive } from '../../harness/cib.js';
import { fc } from '../../harness/property.js';

const IDS = [...'abcdefghi'];

const attribute = (name: string, ...values: string[]) =>
  fc.constantFrom('', ...values.map((value) => `${name}="${value}"`));

/** Up to three sets of up to three members. */
const setsWith = (...attributes: fc.Arbitrary<string>[]) =>
  fc
    .array(fc.tuple(fc.integer({ min: 1, max: 3 }), fc.tuple(...attributes)), { minLength: 1, maxLength: 3 })
    .map((sets) =>
      sets
        .map(([size, words], at) => {
          const members = IDS.slice(3 * at, 3 * at + size).map((id) => `<resource_ref id="${id}"/>`);
          return `<resource_set id="s${at}" ${words.join(' ')}>${members.join('')}</resource_set>`;
        })
        .join(''),
    );

function read(constraints: string) {
  const cib = parseXml(cibWith({ resources: IDS.map((id) => primitive(id)).join(''), constraints }));
  return { constraint: constraintsIn(cib)[0] as never, cluster: unpackWithConstraints(cib, 0) };
}

/** All pairs that follow from these. */
function closure(pairs: readonly (readonly string[])[]): string[] {
  const found = new Map(pairs.map((pair) => [pair.join(' < '), pair]));
  for (const [first = '', middle] of found.values())
    for (const [from, last = ''] of pairs) if (from === middle) found.set(`${first} < ${last}`, [first, last]);
  return [...found.keys()].sort();
}

const SEQUENTIAL = attribute('sequential', 'true', 'false');

t.test('orders', async (t) => {
  const sets = setsWith(SEQUENTIAL, attribute('action', 'start', 'stop', 'promote'), attribute('kind', 'Serialize'));
  for (const xml of fc.sample(sets, 200)) {
    const { constraint, cluster } = read(`<rsc_order id="o" symmetrical="false">${xml}</rsc_order>`);
    const applied = cluster.orderings
      .filter((each) => each.constraint === 'o')
      .map((each) => [`${each.firstResource?.id} ${each.firstTask}`, `${each.thenResource?.id} ${each.thenTask}`]);
    const shown = orderedPairs(constraint, (id) => [id]).map((each) => [
      `${each.first} ${each.firstAction}`,
      `${each.next} ${each.nextAction}`,
    ]);
    t.same(closure(shown), closure(applied), xml);
  }
});

t.test('colocations', async (t) => {
  const sets = setsWith(
    SEQUENTIAL,
    attribute('role', 'Promoted'),
    attribute('score', '0', '7', '-7'),
    attribute('ordering', 'listed'),
  );
  for (const [xml, score] of fc.sample(fc.tuple(sets, fc.constantFrom(5, -5, 0)), 200)) {
    const { constraint, cluster } = read(`<rsc_colocation id="c" score="${score}">${xml}</rsc_colocation>`);
    const applied = cluster.colocations.map((each) =>
      [each.dependent.id, roleName(each.dependentRole), each.primary.id, roleName(each.primaryRole), each.score].join(),
    );
    const shown = colocatedPairs(constraint, (id) => [id]).map(({ dependentRole, primaryRole, ...each }) =>
      [each.dependent, dependentRole ?? 'Unknown', each.primary, primaryRole ?? 'Unknown', each.score].join(),
    );
    t.same(shown.sort(), applied.sort(), `${score} ${xml}`);
  }
});
