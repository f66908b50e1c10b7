/** Colocations with exponentially many paths. Without the bound, none of these tests would end. */
import t from 'tap';
import { primitive } from '../../../harness/cib.js';
import { placesOf } from '../placed.js';

const ids = Array.from({ length: 36 }, (_, at) => `r${at}`);
const resources = ids.map((id) => primitive(id)).join('');
const colocation = (dependant: string, primary: string, score: string): string =>
  `<rsc_colocation id="${dependant}-${primary}" rsc="${dependant}" with-rsc="${primary}" score="${score}"/>`;
const ban = (id: string, node: string): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY"/>`;
/** Each resource is colocated with the two before it. */
const ladder = (score: string): string =>
  ids.flatMap((id, at) => ids.slice(Math.max(0, at - 2), at).map((other) => colocation(id, other, score))).join('');

t.test('a set with a negative score spreads its resources', async (t) => {
  const members = ids.map((id) => `<resource_ref id="${id}"/>`).join('');
  const constraints = `<rsc_colocation id="c" score="-100"><resource_set id="s">${members}</resource_set></rsc_colocation>`;
  const nodes = ids.slice(0, 18).map((id) => `n${id}`);
  const places = Object.values(placesOf({ nodes, resources, constraints }));
  t.ok(places.every(Boolean), 'all run');
  t.equal(new Set(places).size, nodes.length, 'every node is used');
});

t.test('the bans of a mandatory dependant count, wherever it is', async (t) => {
  for (const score of ['INFINITY', '100'])
    for (const primary of ['r0', 'r1', 'r35']) {
      const chain = ids.slice(1).map((id, at) => colocation(id, `r${at}`, 'INFINITY').replace('id="', 'id="chain-'));
      const last = colocation('z', primary, 'INFINITY') + ban('z', 'n1') + ban('z', 'n2');
      const places = placesOf({
        resources: resources + primitive('z'),
        constraints: ladder(score) + chain.join('') + last,
      });
      t.same(new Set(Object.values(places)), new Set(['n3']), `${score}, with ${primary}`);
    }
});
