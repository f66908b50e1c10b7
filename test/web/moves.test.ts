/** Why a move would not happen. */
import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { blockedMoves } from '../../web/change/moves.js';
import { meta, primitive } from '../harness/cib.js';
import { type Case, clusterOf, location, NOW } from '../harness/histories.js';

function reasonsFor(id: string, given: Case): Promise<string[]> {
  const constraints = (given.constraints ?? '') + location(`cli-prefer-${id}`, id, 'n2', 'INFINITY');
  const edits = { base: parseXml(clusterOf(given)), cib: parseXml(clusterOf({ ...given, constraints })) };
  return blockedMoves({ backend: 'file' } as CibClient, edits, NOW);
}

t.test('an infinite stickiness is named', async (t) => {
  const resources = primitive('a', meta('a', { 'resource-stickiness': 'INFINITY' }));
  t.match(await reasonsFor('a', { resources, history: ['n1 a start'] }), [
    /^a would not move to n2: n1 .*stickiness.*\nSuggested change: set resource-stickiness of a to 0/,
  ]);
});

t.test('a pinned member is named', async (t) => {
  const group = {
    resources: `<group id="g">${primitive('a')}${primitive('b')}</group>`,
    constraints: location('cli-prefer-b', 'b', 'n1', 'INFINITY'),
    history: ['n1 a start', 'n1 b start'],
  };
  t.match(await reasonsFor('g', group), [
    /^g would not move to n2: n1 .* b\b.*\nSuggested change: clear the moves and bans of b/,
  ]);
});
